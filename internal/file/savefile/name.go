// Package savefile saves received files safely. It sanitizes their names, marks them as downloaded so that
// the operating system treats them as untrusted, and detects executable files.
package savefile

import (
	"path"
	"regexp"
	"strings"
	"unicode"
)

const maxNameBytes = 200

var (
	// Windows treats these names as devices, even if spaces or an extension follow.
	device = regexp.MustCompile(`(?i)^(CON|PRN|AUX|NUL|(COM|LPT)[0-9¹²³]|CONIN\$|CONOUT\$|CLOCK\$) *(\.|$)`)
	// Windows processes these files when it displays their folder, which can make it authenticate to a remote
	// host.
	folderSettings = regexp.MustCompile(`(?i)^(desktop\.ini|autorun\.inf)$`)
	shortcut       = regexp.MustCompile(`(?i)\.(lnk|url|scf|library-ms|searchConnector-ms|\{[^.]*\})$`)
)

// Name sanitizes a file name so that it is valid on all systems and cannot disguise its extension. The result
// is never interpreted as a path, a device or a command-line option. A safe name is returned unchanged.
func Name(name string) string {
	name = strings.ToValidUTF8(name, "")
	name = strings.ReplaceAll(name, `\`, "/")
	name = path.Base(name)
	name = strings.Map(sanitizeRune, name)
	name = strings.Trim(name, " .")
	switch {
	case name == "":
		return "file"
	case len(name) > maxNameBytes:
		extension := path.Ext(name)
		extension = extension[:min(len(extension), maxNameBytes/2)]
		stem := name[:maxNameBytes-len(extension)]
		return Name(stem + extension) // the recursive call drops a split UTF-8 sequence
	case name[0] == '-', device.MatchString(name), folderSettings.MatchString(name):
		return Name("_" + name)
	case shortcut.MatchString(name):
		return Name(name + ".download")
	}
	return name
}

// sanitizeRune is a mapping for [strings.Map]. It drops control characters and line separators, and replaces the
// characters that Windows forbids in a file name.
func sanitizeRune(r rune) rune {
	switch {
	case unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
		return -1
	case strings.ContainsRune(`<>:"/|?*`, r):
		return '_'
	}
	return r
}
