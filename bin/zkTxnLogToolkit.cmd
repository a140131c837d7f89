@echo off
rem Prints, repairs or truncates a transaction log.
setlocal EnableExtensions DisableDelayedExpansion
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
"%PADDOCK_JAVA%" %PADDOCK_LAUNCHER% zkTxnLogToolkit %*
exit /b %ERRORLEVEL%
