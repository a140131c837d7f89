@echo off
rem Shows how much lies below each znode of a snapshot.
setlocal EnableExtensions DisableDelayedExpansion
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
"%PADDOCK_JAVA%" %PADDOCK_LAUNCHER% zkSnapshotRecursiveSummaryToolkit %*
exit /b %ERRORLEVEL%
