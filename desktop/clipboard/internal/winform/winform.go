// Package winform reads the forms in which the clipboard of Windows has pictures and files. It calls no system.
package winform

import (
	"bytes"
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

var le = binary.LittleEndian

// Paths returns the files in a DROPFILES structure (CF_HDROP). One that is not in UTF-16 has none.
func Paths(drop []byte) (paths []string) {
	const headBytes, wideAt = 20, 16
	if len(drop) < headBytes || le.Uint32(drop[wideAt:]) == 0 || uint64(le.Uint32(drop)) > uint64(len(drop)) {
		return nil
	}
	var units []uint16
	for list := drop[le.Uint32(drop):]; len(list) >= 2; list = list[2:] {
		units = append(units, le.Uint16(list))
	}
	for rest := string(utf16.Decode(units)); ; {
		path, more, ended := strings.Cut(rest, "\x00")
		if path == "" || !ended {
			return paths
		}
		paths, rest = append(paths, path), more
	}
}

// TrimPNG cuts off what follows a PNG. A block of memory may be larger than its content.
func TrimPNG(block []byte) []byte {
	const last = "IEND\xae\x42\x60\x82"
	if at := bytes.LastIndex(block, []byte(last)); at >= 0 {
		return block[:at+len(last)]
	}
	return block
}
