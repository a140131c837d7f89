@echo off
rem The shell: zkCli.cmd --help lists its options.
setlocal EnableExtensions DisableDelayedExpansion
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1
"%PADDOCK_JAVA%" %PADDOCK_LAUNCHER% zkCli %*
exit /b %ERRORLEVEL%
