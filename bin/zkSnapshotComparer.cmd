@echo off
rem Shows what has grown between two snapshots.
setlocal EnableExtensions DisableDelayedExpansion
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
"%PADDOCK_JAVA%" %PADDOCK_LAUNCHER% zkSnapshotComparer %*
exit /b %ERRORLEVEL%
