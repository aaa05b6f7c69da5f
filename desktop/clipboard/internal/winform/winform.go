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
	const (
		headerBytes = 20
		wideOffset  = 16 // of the field fWide, which is set if the paths are in UTF-16
	)
	if len(drop) < headerBytes {
		return nil
	}
	listOffset := le.Uint32(drop)
	isUTF16 := le.Uint32(drop[wideOffset:]) != 0
	if !isUTF16 || uint64(listOffset) > uint64(len(drop)) {
		return nil
	}
	var units []uint16
	for list := drop[listOffset:]; len(list) >= 2; list = list[2:] {
		units = append(units, le.Uint16(list))
	}
	// Each path ends with a NUL, and an empty path ends the list.
	rest := string(utf16.Decode(units))
	for {
		path, after, isTerminated := strings.Cut(rest, "\x00")
		if path == "" || !isTerminated {
			return paths
		}
		paths = append(paths, path)
		rest = after
	}
}

// TrimPNG removes any bytes after the end of a PNG. A clipboard memory block may be larger than its content.
func TrimPNG(block []byte) []byte {
	const endChunk = "IEND\xae\x42\x60\x82"
	if at := bytes.LastIndex(block, []byte(endChunk)); at >= 0 {
		return block[:at+len(endChunk)]
	}
	return block
}
