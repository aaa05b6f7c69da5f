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

// programExtensions lists the extensions of files that run, install or change something when opened. It covers
// all operating systems, because a file may be passed on. The groups are Windows, macOS, Linux and Android, scripts,
// disk images, documents with macros, and web pages.
var programExtensions = strings.Fields(`
	ade adp appcontent-ms appinstaller application appref-ms appx appxbundle bas bat cab cdxml chm cmd cnt com cpl crt
	cer der deskthemepack diagcab diagcfg diagpkg dll drv exe fxp gadget grp hlp hta inf ins inx isp isu its job js
	jse library-ms lnk mad maf mag mam maq mar mas mat mau mav maw mcf mda mdb mde mdt mdw mdz msc msh msh1 msh2
	mshxml msi msix msixbundle msp mst msu ocx one ops osd paf pcd pif prf prg ps1 ps1xml ps2 ps2xml psc1 psc2 psd1
	psm1 pssc rdp reg rgs scf scr sct search-ms searchconnector-ms settingcontent-ms shb shs sys theme themepack url
	vb vbe vbp vbs vbscript vsto vxd website ws wsb wsc wsf wsh xbap xnk

	action app applescript command configprofile dylib fileloc inetloc kext mobileconfig mpkg osax pkg prefpane saver
	scpt scptd shortcut terminal tool webloc workflow

	apk appimage bin deb desktop elf flatpak flatpakref flatpakrepo ko rpm run service snap so

	ahk au3 awk bash cjs class crx csh fish jar jnlp ksh lua mjs phar php pl py pyc pyo pyw pyz pyzw rb sh tcl tcsh
	xpi zsh

	dmg img iso vhd vhdx

	accda accde accdb docm dotm iqy potm ppa ppam ppsm pptm sldm slk xla xlam xll xlm xlsb xlsm xltm

	htm html mht mhtml shtml svg svgz xht xhtml`)

// magicNumbers lists the bytes with which executable files begin.
var magicNumbers = []string{
	"MZ",                            // Windows PE
	"\x7fELF",                       // ELF
	"\xfe\xed\xfa\xce",              // Mach-O, 32 bits, big-endian
	"\xfe\xed\xfa\xcf",              // Mach-O, 64 bits, big-endian
	"\xce\xfa\xed\xfe",              // Mach-O, 32 bits, little-endian
	"\xcf\xfa\xed\xfe",              // Mach-O, 64 bits, little-endian
	"\xca\xfe\xba\xbe",              // Mach-O universal binary, or Java class
	"\xca\xfe\xba\xbf",              // Mach-O universal binary, 64 bits
	"#!",                            // script
	"L\x00\x00\x00\x01\x14\x02\x00", // Windows shortcut
}

const headBytes = 4096 // length of the prefix that IsProgram examines

// NamesProgram reports whether the extension of name indicates a file that may run code when opened: a
// program, script, installer, launcher, disk image, document with macros or web page.
func NamesProgram(name string) bool {
	name = strings.Map(foldRune, Name(name))
	name = strings.TrimRight(name, ".")
	name = strings.TrimSuffix(name, ".download") // Name appends this suffix to shortcuts
	extension := strings.TrimPrefix(path.Ext(name), ".")
	return slices.Contains(programExtensions, extension)
}

// foldRune is a mapping for [strings.Map]. It folds case, and drops invisible characters, which the operating system
// may ignore.
func foldRune(r rune) rune {
	if unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) {
		return -1
	}
	return unicode.ToLower(unicode.ToUpper(r))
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
	if err != nil || NamesProgram(file) {
		return true
	}
	head = bytes.TrimPrefix(head, []byte("\ufeff")) // the byte order mark
	if hasMagicNumber(head) || isLauncher(head) {
		return true
	}
	// Without an extension, the desktop chooses the application by the content, so a web page opens in the browser.
	hasExtension := path.Ext(Name(file)) != ""
	return !hasExtension && strings.HasPrefix(http.DetectContentType(head), "text/html")
}

// hasMagicNumber reports whether head is the beginning of an executable file.
func hasMagicNumber(head []byte) bool {
	return slices.ContainsFunc(magicNumbers, func(magic string) bool { return bytes.HasPrefix(head, []byte(magic)) })
}

// isLauncher reports whether head is the beginning of a Linux desktop entry or a Windows internet shortcut.
func isLauncher(head []byte) bool {
	return bytes.Contains(head, []byte("[Desktop Entry]")) || bytes.Contains(head, []byte("[InternetShortcut]"))
}
