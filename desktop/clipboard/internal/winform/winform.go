// Package winform parses the Windows clipboard formats for pictures and files. It makes no system calls.
package winform

import (
	"bytes"
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

var le = binary.LittleEndian

// Paths returns the file paths in a DROPFILES structure (CF_HDROP), or nil if they are not encoded in UTF-16.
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

// TrimPNG removes any bytes after the end of a PNG. A clipboard memory block may be larger than its content.
func TrimPNG(block []byte) []byte {
	const last = "IEND\xae\x42\x60\x82"
	if at := bytes.LastIndex(block, []byte(last)); at >= 0 {
		return block[:at+len(last)]
	}
	return block
}
