// Package savefile saves the files that others send: under a name that does no harm, and with
// the mark by which the system knows that they come from elsewhere.
package savefile

import (
	"path"
	"regexp"
	"strings"
	"unicode"
)

const maxNameBytes = 200

var (
	// Windows takes these for devices, with any ending and with spaces before the ending.
	device = regexp.MustCompile(`(?i)^(CON|PRN|AUX|NUL|(COM|LPT)[0-9¹²³]|CONIN\$|CONOUT\$|CLOCK\$) *(\.|$)`)
	// Windows obeys these files when it shows their folder, which can make it log in at another computer.
	folderSettings = regexp.MustCompile(`(?i)^(desktop\.ini|autorun\.inf)$`)
	shortcut       = regexp.MustCompile(`(?i)\.(lnk|url|scf|library-ms|searchConnector-ms|\{[^.]*\})$`)
)

// Name returns a name under which a file can be saved everywhere, and which reads as what it is.
// No system takes it for a path, a device or an option. A safe name stays as it is.
func Name(name string) string {
	name = path.Base(strings.ReplaceAll(strings.ToValidUTF8(name, ""), `\`, "/"))
	name = strings.Map(func(r rune) rune {
		switch {
		case unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
			return -1
		case strings.ContainsRune(`<>:"/|?*`, r):
			return '_'
		}
		return r
	}, name)
	switch name = strings.Trim(name, " ."); {
	case name == "":
		return "file"
	case len(name) > maxNameBytes:
		end := path.Ext(name)
		end = end[:min(len(end), maxNameBytes/2)]
		return Name(name[:maxNameBytes-len(end)] + end) // this drops a character that was split
	case name[0] == '-', device.MatchString(name), folderSettings.MatchString(name):
		return Name("_" + name)
	case shortcut.MatchString(name):
		return Name(name + ".download")
	}
	return name
}
