@echo off
rem Starts Orrery on Windows. A prompt waits for a batch file, but not for a program with a window.
setlocal
set "program=%~dp0Orrery.exe"
if not exist "%program%" set "program=%LOCALAPPDATA%\Programs\Orrery\Orrery.exe"
if not exist "%program%" set "program=%ProgramFiles%\Orrery\Orrery.exe"

rem Unless two hyphens come first, Electron mistakes a fault such as stop:target=shop for a URL and exits.
set "marker=--command-line --"
rem The program itself interprets an option, a replay file, or no argument.
set "first=%~1-"
if "%first:~0,1%"=="-" set "marker="
if /i "%~x1"==".orrery" set "marker="

rem Electron writes UTF-8 without setting the code page of the console.
rem Without nul, chcp would consume piped input.
set "codepage="
for /f "tokens=2 delims=:." %%p in ('%SystemRoot%\System32\chcp.com ^<nul 2^>nul') do set "codepage=%%p"
if defined codepage %SystemRoot%\System32\chcp.com 65001 <nul >nul 2>&1
"%program%" %marker% %*
set "exitcode=%errorlevel%"
if defined codepage %SystemRoot%\System32\chcp.com %codepage% <nul >nul 2>&1
exit /b %exitcode%
