; The installer for one user. formats.py defines VERSION, STAGED, KIBIBYTES, DELETIONS
; and OUTPUT.

Target amd64-unicode
RequestExecutionLevel user
ManifestDPIAware true
AllowSkipFiles off

!include FileFunc.nsh
!include LogicLib.nsh
!include MUI2.nsh
!include WinVer.nsh

!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Fractality"
!define RUN_KEY "Software\Microsoft\Windows\CurrentVersion\Run"
!define PYTHON '"$INSTDIR\pythonw.exe"'
!define PROGRAM '${PYTHON} -m fractality'

Name "Fractality"
BrandingText "Fractality ${VERSION}"
OutFile "${OUTPUT}"
InstallDir "$LOCALAPPDATA\Programs\Fractality"
InstallDirRegKey HKCU "${UNINSTALL_KEY}" "InstallLocation"

!define MUI_ICON "${STAGED}/fractality.ico"
!define MUI_UNICON "${STAGED}/fractality.ico"
!define MUI_WELCOMEPAGE_TEXT "This installs Fractality ${VERSION} for your account. \
    You need no administrator rights.$\n$\nIf Fractality is running, it is stopped, \
    replaced and started again. Your notes and settings stay."
!define MUI_FINISHPAGE_TEXT "Fractality is now in your Start menu. It opens in your browser."
!define MUI_FINISHPAGE_RUN
!define MUI_FINISHPAGE_RUN_TEXT "Open Fractality"
!define MUI_FINISHPAGE_RUN_FUNCTION OpenApp
!define MUI_UNCONFIRMPAGE_TEXT_TOP "This removes the program. Your notes and settings stay."
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English

Var QuitStatus ; 0 if a daemon was stopped

!macro RestartDaemon
    ${If} $QuitStatus == 0
        DetailPrint "Starting Fractality"
        ExecWait '${PROGRAM} open --start --no-browser'
    ${EndIf}
!macroend

; Stops the daemon. Aborts, with all files unchanged, if the program stays in use.
!macro StopDaemon
    DetailPrint "Stopping Fractality"
    ExecWait '${PROGRAM} quit' $QuitStatus
    StrCpy $1 0
    ; Windows lets nobody write to a running program.
    ${DoWhile} ${FileExists} "$INSTDIR\python.exe"
        ClearErrors
        FileOpen $0 "$INSTDIR\python.exe" a
        FileClose $0
        FileOpen $0 "$INSTDIR\pythonw.exe" a
        FileClose $0
        ${IfNot} ${Errors}
            ${Break}
        ${EndIf}
        IntOp $1 $1 + 1
        ${If} $1 < 20
            Sleep 500 ; worker processes end a moment after the daemon
        ${ElseIf} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "Fractality is \
            still in use. Close the AI assistants and terminals that use it, and choose \
            Retry." /SD IDCANCEL IDCANCEL`
            !insertmacro RestartDaemon
            Abort "Fractality is still in use. Nothing was changed."
        ${EndIf}
    ${Loop}
!macroend

!macro EditPath ACTION
    ExecWait '${PYTHON} "$INSTDIR\user_path.py" ${ACTION}'
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=1000
!macroend

Function .onInit
    ${IfNot} ${AtLeastWin10}
        MessageBox MB_ICONSTOP "Fractality needs Windows 10 or newer." /SD IDOK
        Abort
    ${EndIf}
FunctionEnd

Function OpenApp
    Exec '${PROGRAM} open --start'
FunctionEnd

Section
    ${If} ${FileExists} "$INSTDIR\uninstall-fractality.exe"
        !insertmacro StopDaemon
        ; Only the installed version knows its files. `_?=` makes it run in place.
        DetailPrint "Removing the installed version"
        ExecWait '"$INSTDIR\uninstall-fractality.exe" /S /UPGRADE _?=$INSTDIR'
    ${EndIf}

    ; The uninstaller comes first, so that an interrupted installation can be removed.
    SetOutPath "$INSTDIR"
    WriteUninstaller "$INSTDIR\uninstall-fractality.exe"
    WriteRegStr HKCU "${UNINSTALL_KEY}" "DisplayName" "Fractality"
    WriteRegStr HKCU "${UNINSTALL_KEY}" "DisplayVersion" "${VERSION}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" "DisplayIcon" "$INSTDIR\fractality.ico"
    WriteRegStr HKCU "${UNINSTALL_KEY}" "InstallLocation" "$INSTDIR"
    WriteRegStr HKCU "${UNINSTALL_KEY}" "UninstallString" '"$INSTDIR\uninstall-fractality.exe"'
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" "EstimatedSize" ${KIBIBYTES}
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" "NoModify" 1
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" "NoRepair" 1
    DetailPrint "Copying files"
    SetDetailsPrint none
    File /r "${STAGED}/*"

    ; A browser inherits the current folder, and would keep ours from being deleted.
    SetOutPath "$PROFILE"
    SetDetailsPrint both
    CreateShortcut "$SMPROGRAMS\Fractality.lnk" "$INSTDIR\pythonw.exe" \
        "-m fractality open --start" "$INSTDIR\fractality.ico"
    !insertmacro EditPath add
    !insertmacro RestartDaemon
SectionEnd

Section Uninstall
    SetOutPath "$PROFILE"
    ${GetParameters} $0
    ClearErrors
    ${GetOptions} $0 "/UPGRADE" $1
    ${If} ${Errors}
        !insertmacro StopDaemon
        ; The start at login may belong to another installation.
        ReadRegStr $0 HKCU "${RUN_KEY}" "Fractality"
        StrLen $1 '${PYTHON}'
        StrCpy $0 $0 $1
        ${If} $0 == '${PYTHON}'
            DeleteRegValue HKCU "${RUN_KEY}" "Fractality"
        ${EndIf}
        !insertmacro EditPath remove
        Delete "$SMPROGRAMS\Fractality.lnk"
        DeleteRegKey HKCU "${UNINSTALL_KEY}"
    ${EndIf}
    DetailPrint "Deleting the program's files"
    SetDetailsPrint none
    !include "${DELETIONS}"
    Delete "$INSTDIR\uninstall-fractality.exe"
    RMDir "$INSTDIR"
    SetDetailsPrint both
SectionEnd
