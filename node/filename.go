package node

import (
	"path"
	"strings"
	"unicode/utf8"
)

// safeName returns a name under which a file can be saved everywhere, and which reads as what it is.
func safeName(name string) string {
	const most = 200 // bytes
	name = path.Base(strings.ReplaceAll(strings.ToValidUTF8(name, ""), `\`, "/"))
	name = strings.Map(func(r rune) rune {
		switch {
		case invisible(r):
			return -1
		case strings.ContainsRune(`<>:"/|?*`, r):
			return '_'
		}
		return r
	}, name)
	name = strings.Trim(name, " .")
	if len(name) > most {
		end := path.Ext(name)
		end = end[max(0, len(end)-most/2):]
		name = name[:most-len(end)]
		for !utf8.ValidString(name) {
			name = name[:len(name)-1]
		}
		name += end
	}
	switch stem, _, _ := strings.Cut(strings.ToUpper(name), "."); stem {
	case "":
		return "file"
	case "CON", "PRN", "AUX", "NUL", "COM1", "COM2", "COM3", "COM4", "LPT1", "LPT2", "LPT3": // devices of Windows
		return "_" + name
	}
	return name
}
