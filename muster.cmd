@echo off
rem The muster command for Windows: builds the project if its sources have changed, then runs a command.
rem No variable is expanded inside parentheses, since a path may contain some.
setlocal DisableDelayedExpansion
for %%d in ("%~dp0.") do set "root=%%~fd"

set "java=%JAVA_HOME%\bin\java.exe"
if defined JAVA_HOME goto check_java
set "java="
for %%j in (java.exe) do set "java=%%~$PATH:j"
:check_java
if not exist "%java%" goto no_java
set "version=0"
set "text=%TEMP%\muster-java-%RANDOM%%RANDOM%.txt"
"%java%" -version > "%text%" 2>&1
for /f "usebackq tokens=2,3" %%a in ("%text%") do if "%%a"=="version" set "version=%%~b"
del "%text%"
for /f "delims=.-+" %%v in ("%version%") do set "version=%%v"
if %version% lss 25 goto no_java

rem An unpacked archive has no sources.
set "properties=%root%\lib\jvm.properties"
set "class_path=%root%\lib\*"
if exist "%properties%" goto run
set "properties=%root%\operations\target\classes\io\muster\operations\local\jvm.properties"
set "target=%root%\console\target"
set "class_path=%target%\lib\*;%root%\benchmarks\target\lib\*;%root%\failover-tests\target\classes"
if not exist "%target%\muster.stamp" goto build
"%java%" -XX:TieredStopAtLevel=1 -cp "%class_path%" io.muster.console.BuildStamp "%root%" && goto run

:build
echo muster: building (about a minute, and longer while Maven downloads libraries) 1>&2
if not exist "%target%" mkdir "%target%"
rem The class path would have the former version of a library beside the new one.
del /q "%target%\lib\*.jar" "%root%\benchmarks\target\lib\*.jar" 2> nul
type nul > "%target%\muster.started"
pushd "%root%"
call .\mvnw.cmd -q -pl failover-tests -am package -Dmaven.test.skip=true -Dcheckstyle.skip=true -Dsdk.docs.skip=true 1>&2
set "status=%ERRORLEVEL%"
popd
if not "%status%"=="0" goto no_build
move /y "%target%\muster.started" "%target%\muster.stamp" > nul

:run
for /f "usebackq tokens=1,* delims==" %%a in ("%properties%") do set "muster.%%a=%%b"
set "options=%muster.jvm.options% %muster.jvm.options.quick%"
"%java%" %options% "-Dmuster.root=%root%" -cp "%class_path%" io.muster.console.Muster %*
exit /b %ERRORLEVEL%

:no_java
echo muster: M0211 there is no Java 25 or later in JAVA_HOME or on the PATH; install a JDK 1>&2
exit /b 3

:no_build
echo muster: M0212 the build failed, for the reason above 1>&2
exit /b 3
