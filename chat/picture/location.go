package picture

import (
	"bytes"
	"slices"
)

// uncleanableMagic lists the magic numbers of formats that can contain location metadata and that package photo cannot
// clean.
var uncleanableMagic = map[int][]string{ // by file offset
	0: {
		"II*\x00", "MM\x00*", "II+\x00", "MM\x00+", // TIFF, and most raw photos
		"IIRO", "IIRS", "MMOR", "IIU\x00", "II\x1a\x00", "FUJIFILM", "FOVb", "\x00MRM", // other raw photos
		"8BPS", "\x1a\x45\xdf\xa3", "\x30\x26\xb2\x75", // Photoshop, Matroska and WebM, WMV
		"II\xbc", "\x76\x2f\x31\x01", "FLV\x01", "\x00\x00\x01\xba", "\x06\x0e\x2b\x34", // JPEG XR, OpenEXR, Flash video, MPEG, MXF
	},
	4: {"JXL ", "jP  ", "ftypcrx ", "moov", "mdat", "wide\x00"}, // JPEG XL and 2000, Canon's raw, early MOV
	8: {"AVI "},
}

// KeepsPlace reports whether head is the start of a picture or video whose location and camera metadata
// cannot be removed.
func KeepsPlace(head []byte) bool {
	for at, marks := range uncleanableMagic {
		rest := head[min(at, len(head)):]
		if slices.ContainsFunc(marks, func(mark string) bool { return bytes.HasPrefix(rest, []byte(mark)) }) {
			return true
		}
	}
	return isTransportStream(head, 0, 188) || isTransportStream(head, 4, 192)
}

// isTransportStream reports whether head starts with three packets of an MPEG transport stream, as camcorders write.
// It also requires a zero byte, to rule out text that has the sync byte ('G') at the same offsets.
func isTransportStream(head []byte, at, size int) bool {
	const sync = 0x47
	if len(head) <= at+2*size {
		return false
	}
	hasSyncBytes := head[at] == sync && head[at+size] == sync && head[at+2*size] == sync
	return hasSyncBytes && bytes.IndexByte(head, 0) >= 0
}
