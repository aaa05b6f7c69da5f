package savefile

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"
	"unicode"
)

// programEndings lists the extensions of files that run, install or change something when opened. It covers
// all operating systems, because a file may be passed on.
var programEndings = strings.Fields(`
	ade adp appcontent-ms appinstaller application appref-ms appx appxbundle bas bat cab cdxml chm cmd cnt com cpl crt cer
	der deskthemepack diagcab diagcfg diagpkg dll drv exe fxp gadget grp hlp hta inf ins inx isp isu its job js jse
	library-ms lnk mad maf mag mam maq mar mas mat mau mav maw mcf mda mdb mde mdt mdw mdz msc msh msh1 msh2 mshxml msi
	msix msixbundle msp mst msu ocx one ops osd paf pcd pif prf prg ps1 ps1xml ps2 ps2xml psc1 psc2 psd1 psm1 pssc rdp reg
	rgs scf scr sct search-ms searchconnector-ms settingcontent-ms shb shs sys theme themepack url vb vbe vbp vbs vbscript
	vsto vxd website ws wsb wsc wsf wsh xbap xnk

	action app applescript command configprofile dylib fileloc inetloc kext mobileconfig mpkg osax pkg prefpane saver scpt
	scptd shortcut terminal tool webloc workflow

	apk appimage bin deb desktop elf flatpak flatpakref flatpakrepo ko rpm run service snap so

	ahk au3 awk bash cjs class crx csh fish jar jnlp ksh lua mjs phar php pl py pyc pyo pyw pyz pyzw rb sh tcl tcsh xpi zsh

	dmg img iso vhd vhdx

	accda accde accdb docm dotm iqy potm ppa ppam ppsm pptm sldm slk xla xlam xll xlm xlsb xlsm xltm

	htm html mht mhtml shtml svg svgz xht xhtml`)

// programHeads lists the magic numbers of executables: Windows PE, ELF, Mach-O (whose universal binaries
// share theirs with Java classes), scripts and Windows shortcuts.
var programHeads = []string{
	"MZ", "\x7fELF", "\xfe\xed\xfa\xce", "\xfe\xed\xfa\xcf", "\xce\xfa\xed\xfe", "\xcf\xfa\xed\xfe", "\xca\xfe\xba\xbe", "\xca\xfe\xba\xbf",
	"#!", "L\x00\x00\x00\x01\x14\x02\x00",
}

const headBytes = 4096 // length of the prefix that IsProgram examines

// NamesProgram reports whether the extension of name indicates a file that may run code when opened: a
// program, script, installer, launcher, disk image, document with macros or web page.
func NamesProgram(name string) bool {
	name = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) { // invisible, and possibly ignored by the system
			return -1
		}
		return unicode.ToLower(unicode.ToUpper(r))
	}, Name(name))
	name = strings.TrimSuffix(strings.TrimRight(name, "."), ".download") // Name appends this suffix to shortcuts
	return slices.Contains(programEndings, strings.TrimPrefix(path.Ext(name), "."))
}

// IsProgram is like [NamesProgram] for a saved file, but also examines its first bytes. It returns true if
// the file cannot be read.
func IsProgram(file string) bool {
	f, err := os.Open(file)
	if err != nil {
		return true
	}
	defer f.Close()
	head, err := io.ReadAll(io.LimitReader(f, headBytes))
	head = bytes.TrimPrefix(head, []byte("\ufeff"))
	return err != nil || NamesProgram(file) ||
		slices.ContainsFunc(programHeads, func(h string) bool { return bytes.HasPrefix(head, []byte(h)) }) ||
		bytes.Contains(head, []byte("[Desktop Entry]")) || bytes.Contains(head, []byte("[InternetShortcut]")) ||
		path.Ext(Name(file)) == "" && strings.HasPrefix(http.DetectContentType(head), "text/html")
}
