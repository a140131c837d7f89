@echo off
rem Runs the server in this window, until Ctrl+C. zkServer.cmd --help lists the other actions.
setlocal EnableExtensions DisableDelayedExpansion
call "%~dp0zkEnv.cmd"
if errorlevel 1 exit /b 1

rem These options are for the server, and may claim its ports. The launcher passes them on.
setlocal EnableDelayedExpansion
if defined JAVA_TOOL_OPTIONS set "SERVER_JAVA_TOOL_OPTIONS=!JAVA_TOOL_OPTIONS!"
if defined JDK_JAVA_OPTIONS set "SERVER_JDK_JAVA_OPTIONS=!JDK_JAVA_OPTIONS!"
if defined _JAVA_OPTIONS set "SERVER__JAVA_OPTIONS=!_JAVA_OPTIONS!"
for %%V in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set "%%V="
setlocal DisableDelayedExpansion

"%PADDOCK_JAVA%" %PADDOCK_LAUNCHER% zkServer %*
exit /b %ERRORLEVEL%
