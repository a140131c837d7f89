@echo off
rem Prints a snapshot.
setlocal EnableExtensions DisableDelayedExpansion
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
"%PADDOCK_JAVA%" %PADDOCK_LAUNCHER% zkSnapShotToolkit %*
exit /b %ERRORLEVEL%
