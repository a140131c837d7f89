@echo off
rem mvnw for Windows: runs the Maven in PATH if it is recent enough, and otherwise the one in .mvn\wrapper.
setlocal EnableExtensions DisableDelayedExpansion
set "MVNW_NAME=apache-maven-3.10.3"

set "MVNW_JAVA=java.exe"
if not defined JAVA_HOME goto choose
set "JAVA_HOME=%JAVA_HOME:"=%"
set "MVNW_JAVA=%JAVA_HOME%\bin\java.exe"

:choose
if not defined MAVEN_USER_HOME set "MAVEN_USER_HOME=%USERPROFILE%\.m2"
set "MVNW_HOME=%MAVEN_USER_HOME:"=%\wrapper\dists\%MVNW_NAME%"
for %%M in (mvn.cmd) do set "MVNW_MAVEN=%%~$PATH:M"
"%MVNW_JAVA%" "%~dp0.mvn\wrapper\ChooseMaven.java" "%~dp0.mvn\wrapper\%MVNW_NAME%-bin.zip" "%MVNW_HOME%" "%MVNW_MAVEN%"
rem ChooseMaven.java defines these exit codes.
if %ERRORLEVEL% equ 0 goto use_bundled
if %ERRORLEVEL% equ 10 goto run
if %ERRORLEVEL% equ 11 exit /b 1
>&2 echo mvnw: "%MVNW_JAVA%" is missing, or is not part of a JDK 25 or newer. Set JAVA_HOME to such a JDK.
exit /b 1

:use_bundled
set "MVNW_MAVEN=%MVNW_HOME%\bin\mvn.cmd"

:run
rem Maven's script replaces this one. With "call", cmd.exe would expand the arguments a second time.
"%MVNW_MAVEN%" %*
