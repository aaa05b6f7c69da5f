; The installer for Windows. It installs for one person, so it needs no administrator.
; Only its rules for the firewall need one. For them, it starts itself again with /RULES.
; packaging/windows/build defines VERSION, FILES, KILOBYTES, REMOVALS, ICON and OUTPUT.
;
;   tertulia-…-setup.exe /S [/FIREWALL] [/D=FOLDER]    installs without a question
;   uninstall.exe /S [/FIREWALL] [/DELETEDATA]         removes the program; the rules and the data only if asked to

Target amd64-unicode
ManifestDPIAware true
RequestExecutionLevel user
SetCompressor /SOLID lzma

!include FileFunc.nsh
!include LogicLib.nsh
!include MUI2.nsh
!include WinVer.nsh

!define WINDOWS_KEY "Software\Microsoft\Windows\CurrentVersion"
!define UNINSTALL_KEY "${WINDOWS_KEY}\Uninstall\Tertulia"
!define LINK_KEY "Software\Classes\tertulia"
!define FIREWALL '"$SYSDIR\netsh.exe" advfirewall firewall'
!define RULE 'name="Tertulia on all networks"'
!define DATA "$LOCALAPPDATA\tertulia"

Name Tertulia
OutFile "${OUTPUT}"
BrandingText "Tertulia ${VERSION}"
InstallDir "$LOCALAPPDATA\Programs\Tertulia"
InstallDirRegKey HKCU "${UNINSTALL_KEY}" InstallLocation

VIProductVersion "${VERSION}.0"
VIAddVersionKey /LANG=0 ProductName Tertulia
VIAddVersionKey /LANG=0 ProductVersion "${VERSION}"
VIAddVersionKey /LANG=0 FileVersion "${VERSION}"
VIAddVersionKey /LANG=0 FileDescription "Tertulia installer"
VIAddVersionKey /LANG=0 LegalCopyright "The Tertulia authors, MIT licence"

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_FINISHPAGE_RUN "$INSTDIR\tertulia.exe"
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE PortugueseBR

LangString TooOld ${LANG_ENGLISH} "Tertulia needs Windows 10 or later."
LangString TooOld ${LANG_PORTUGUESEBR} "O Tertulia precisa do Windows 10 ou mais recente."
LangString Running ${LANG_ENGLISH} "Tertulia is running. Open its window and press Ctrl+Q to quit it, then try again."
LangString Running ${LANG_PORTUGUESEBR} "O Tertulia está aberto. Abra a janela dele, saia com Ctrl+Q e tente de novo."
LangString AskData ${LANG_ENGLISH} "Also delete your conversations and your key from this computer?$\n$\nThis cannot be undone. If you keep them, they are there again when you install Tertulia.$\n$\n${DATA}"
LangString AskData ${LANG_PORTUGUESEBR} "Apagar também suas conversas e sua chave deste computador?$\n$\nIsso não pode ser desfeito. Se você as mantiver, elas voltam quando instalar o Tertulia.$\n$\n${DATA}"
LangString AskFirewall ${LANG_ENGLISH} "Let Tertulia through the firewall on all networks?$\n$\nWindows takes a new Wi-Fi for public. Without this, people on the same Wi-Fi may not reach you. It needs the permission of an administrator."
LangString AskFirewall ${LANG_PORTUGUESEBR} "Liberar o Tertulia no firewall em todas as redes?$\n$\nO Windows trata um Wi-Fi novo como público. Sem isso, quem está no mesmo Wi-Fi pode não alcançar você. É preciso a permissão de um administrador."
LangString NoRules ${LANG_ENGLISH} "The firewall was not changed. When Windows asks about Tertulia, allow it on private and public networks."
LangString NoRules ${LANG_PORTUGUESEBR} "O firewall não foi alterado. Quando o Windows perguntar sobre o Tertulia, permita-o em redes privadas e públicas."
LangString RulesStay ${LANG_ENGLISH} "The firewall still has its rules for Tertulia. An administrator can delete them in Windows Security."
LangString RulesStay ${LANG_PORTUGUESEBR} "O firewall ainda tem as regras do Tertulia. Um administrador pode apagá-las na Segurança do Windows."

; Sets the error flag unless the command line has the option.
!macro Option NAME
	${GetParameters} $0
	ClearErrors
	${GetOptions} $0 ${NAME} $1
!macroend

; Runs a command of the firewall, without a shell. $0 is 0 if it succeeds.
!macro Firewall COMMAND
	nsExec::Exec `${FIREWALL} ${COMMAND}`
	Pop $0
!macroend

; A rule that blocks wins over one that allows, and Windows makes such rules when its question is declined. So all go.
!macro DeleteRules
	!insertmacro Firewall 'delete rule name=all dir=in program="$INSTDIR\tertulia.exe"'
	!insertmacro Firewall 'delete rule name=all dir=in program="$INSTDIR\tertulia-headless.exe"'
!macroend

; Windows lets nobody write to a program that runs. A silent run ends here with status 2 and has changed nothing.
!macro AwaitEnd PROGRAM
	${DoWhile} ${FileExists} "$INSTDIR\${PROGRAM}"
		ClearErrors
		FileOpen $0 "$INSTDIR\${PROGRAM}" a
		${IfNot} ${Errors}
			FileClose $0
			${Break}
		${EndIf}
		${IfNot} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "$(Running)" /SD IDCANCEL IDRETRY`
			SetErrorLevel 2
			Quit
		${EndIf}
	${Loop}
!macroend

Function .onInit
	${IfNot} ${AtLeastWin10}
		MessageBox MB_ICONSTOP "$(TooOld)" /SD IDOK
		Abort
	${EndIf}
	!insertmacro Option /RULES
	${IfNot} ${Errors}
		!insertmacro DeleteRules
		!insertmacro Firewall 'add rule ${RULE} dir=in action=allow profile=any program="$INSTDIR\tertulia.exe"'
		!insertmacro Firewall 'add rule ${RULE} dir=in action=allow profile=any program="$INSTDIR\tertulia-headless.exe"'
		Quit
	${EndIf}
FunctionEnd

Function un.onInit
	!insertmacro Option /RULES
	${IfNot} ${Errors}
		!insertmacro DeleteRules
		Quit
	${EndIf}
FunctionEnd

Section
	!insertmacro AwaitEnd tertulia.exe
	!insertmacro AwaitEnd tertulia-headless.exe
	SetOutPath "$INSTDIR"
	File /r "${FILES}/*"
	WriteUninstaller "$INSTDIR\uninstall.exe"
	CreateShortcut "$SMPROGRAMS\Tertulia.lnk" "$INSTDIR\tertulia.exe"

	; A link comes from a web page. Behind "--", no part of it can be a flag.
	WriteRegStr HKCU "${LINK_KEY}" "" "URL:Tertulia invite"
	WriteRegStr HKCU "${LINK_KEY}" "URL Protocol" ""
	WriteRegStr HKCU "${LINK_KEY}\DefaultIcon" "" "$INSTDIR\tertulia.exe,0"
	WriteRegStr HKCU "${LINK_KEY}\shell\open\command" "" '"$INSTDIR\tertulia.exe" -- "%1"'

	WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayName Tertulia
	WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayVersion "${VERSION}"
	WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayIcon "$INSTDIR\tertulia.exe,0"
	WriteRegStr HKCU "${UNINSTALL_KEY}" Publisher "The Tertulia authors"
	WriteRegStr HKCU "${UNINSTALL_KEY}" InstallLocation "$INSTDIR"
	WriteRegStr HKCU "${UNINSTALL_KEY}" UninstallString '"$INSTDIR\uninstall.exe"'
	WriteRegStr HKCU "${UNINSTALL_KEY}" QuietUninstallString '"$INSTDIR\uninstall.exe" /S'
	WriteRegDWORD HKCU "${UNINSTALL_KEY}" EstimatedSize ${KILOBYTES}
	WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoModify 1
	WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoRepair 1
SectionEnd

; An upgrade does not ask again for rules that are there. If they cannot be made, the status is 3.
Section
	!insertmacro Option /FIREWALL
	${If} ${Errors}
		ReadRegStr $0 HKCU "${UNINSTALL_KEY}" FirewallFolder
		${If} $0 == $INSTDIR
		${OrIf} ${Cmd} `MessageBox MB_YESNO|MB_ICONQUESTION "$(AskFirewall)" /SD IDNO IDNO`
			Return
		${EndIf}
	${EndIf}
	ClearErrors
	ExecShellWait runas "$EXEPATH" "/S /RULES /D=$INSTDIR"
	${IfNot} ${Errors}
		!insertmacro Firewall 'show rule ${RULE}'
		${If} $0 == 0
			WriteRegStr HKCU "${UNINSTALL_KEY}" FirewallFolder $INSTDIR
			Return
		${EndIf}
	${EndIf}
	MessageBox MB_ICONEXCLAMATION "$(NoRules)" /SD IDOK
	SetErrorLevel 3
SectionEnd

Function un.AskToDeleteRules
	ClearErrors
	ExecShellWait runas "$EXEPATH" "/S /RULES _?=$INSTDIR"
	${If} ${Errors}
		MessageBox MB_ICONEXCLAMATION "$(RulesStay)" /SD IDOK
	${EndIf}
FunctionEnd

Section Uninstall
	!insertmacro AwaitEnd tertulia.exe
	!insertmacro AwaitEnd tertulia-headless.exe
	ReadRegStr $2 HKCU "${UNINSTALL_KEY}" FirewallFolder
	!insertmacro Option /FIREWALL
	${IfNot} ${Errors}
		Call un.AskToDeleteRules
	${ElseIfNot} ${Silent}
	${AndIf} $2 != ""
		Call un.AskToDeleteRules
	${EndIf}
	; People may have chosen a folder that has other files, so only ours go.
	!include "${REMOVALS}"
	Delete "$INSTDIR\uninstall.exe"
	RMDir "$INSTDIR"
	Delete "$SMPROGRAMS\Tertulia.lnk"
	RMDir /r "$APPDATA\fyne\io.tertulia.Tertulia" ; the toolkit makes these two
	RMDir /r "$LOCALAPPDATA\fyne\io.tertulia.Tertulia"
	DeleteRegKey HKCU "${LINK_KEY}"
	DeleteRegKey HKCU "${UNINSTALL_KEY}"
	DeleteRegValue HKCU "${WINDOWS_KEY}\Run" Tertulia
	DeleteRegValue HKCU "${WINDOWS_KEY}\Explorer\StartupApproved\Run" Tertulia

	${If} ${FileExists} "${DATA}\*.*"
		!insertmacro Option /DELETEDATA
		${IfNot} ${Errors}
		${OrIf} ${Cmd} `MessageBox MB_YESNO|MB_ICONQUESTION|MB_DEFBUTTON2 "$(AskData)" /SD IDNO IDYES`
			RMDir /r "${DATA}"
		${EndIf}
	${EndIf}
SectionEnd
