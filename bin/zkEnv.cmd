@echo off
rem Finds Java and the installation for the other scripts. Users' scripts call it too, for the variables that ZooKeeper's sets:
rem JAVA, which includes its quotes, CLASSPATH, ZOOCFGDIR, ZOOCFG and ZOO_LOG_DIR.
rem A path may contain ampersands and parentheses, so expand it only between quotes.

for %%D in ("%~dp0..") do set "ZOOKEEPER_PREFIX=%%~fD"
if not defined ZOOCFGDIR set "ZOOCFGDIR=%ZOOKEEPER_PREFIX%\conf"
set "ZOOCFGDIR=%ZOOCFGDIR:"=%"
if not defined ZOOCFG set "ZOOCFG=%ZOOCFGDIR%\zoo.cfg"
set "ZOOCFG=%ZOOCFG:"=%"
if not defined ZOO_LOG_DIR set "ZOO_LOG_DIR=%ZOOKEEPER_PREFIX%\logs"
set "ZOO_LOG_DIR=%ZOO_LOG_DIR:"=%"

if defined JAVA_HOME goto use_java_home
for %%J in (java.exe) do set "PADDOCK_JAVA=%%~$PATH:J"
if defined PADDOCK_JAVA goto check_java
>&2 echo Error: JAVA_HOME is not set and java could not be found in PATH.
exit /b 1

:use_java_home
set "JAVA_HOME=%JAVA_HOME:"=%"
set "PADDOCK_JAVA=%JAVA_HOME%\bin\java.exe"
if exist "%PADDOCK_JAVA%" goto check_java
>&2 echo Error: there is no "%PADDOCK_JAVA%". Set JAVA_HOME to the directory of Java 25 or newer.
exit /b 1

:check_java
set JAVA="%PADDOCK_JAVA%"
set "PADDOCK_JAVA_VERSION=25"
for %%R in ("%PADDOCK_JAVA%\..\..\release") do set "PADDOCK_JAVA_RELEASE=%%~fR"
if not exist "%PADDOCK_JAVA_RELEASE%" goto find_jars
for /f "usebackq tokens=1,2 delims==" %%A in ("%PADDOCK_JAVA_RELEASE%") do if "%%A"=="JAVA_VERSION" set "PADDOCK_JAVA_VERSION=%%B"
set "PADDOCK_JAVA_VERSION=%PADDOCK_JAVA_VERSION:"=%"
for /f "delims=.-" %%A in ("%PADDOCK_JAVA_VERSION%") do set "PADDOCK_JAVA_VERSION=%%A"
if %PADDOCK_JAVA_VERSION% geq 25 goto find_jars
>&2 echo Error: Paddock needs Java 25 or newer, and "%PADDOCK_JAVA%" is older. Set JAVA_HOME to a newer one.
exit /b 1

:find_jars
set "ZOO_LIB_DIR=%ZOOKEEPER_PREFIX%\lib"
if not exist "%ZOOKEEPER_PREFIX%\pom.xml" goto check_jars
set "ZOO_LIB_DIR=%ZOOKEEPER_PREFIX%\server\target\paddock\lib"
if exist "%ZOO_LIB_DIR%" goto check_jars
>&2 echo This clone has not been built yet: building the server, once.
pushd "%ZOOKEEPER_PREFIX%"
call .\mvnw.cmd -B -q -Dpaddock.firstStart -P-lint -Dmaven.test.skip -pl server -am package <nul >&2
popd

:check_jars
if exist "%ZOO_LIB_DIR%" goto set_launcher
>&2 echo Error: there is no directory "%ZOO_LIB_DIR%" with the jars of the server.
exit /b 1

:set_launcher
set "CLASSPATH=%ZOO_LIB_DIR%\*;%ZOOKEEPER_PREFIX%\*;%ZOOKEEPER_PREFIX%\conf"
set "PADDOCK_LAUNCHER=-XX:-UsePerfData --enable-native-access=ALL-UNNAMED"
if defined ZK_CLIENT_HEAP set "PADDOCK_LAUNCHER=%PADDOCK_LAUNCHER% -Xmx%ZK_CLIENT_HEAP%m"
set PADDOCK_LAUNCHER=%PADDOCK_LAUNCHER% %CLIENT_JVMFLAGS% io.paddock.server.command.windows.WindowsMain
exit /b 0
