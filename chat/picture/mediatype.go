package picture

import (
	"encoding/binary"
	"net/http"
	"strings"
)

// HeadBytes is the number of leading bytes needed to detect a file's type.
const HeadBytes = 512

// brands maps the "ftyp" brands of ISO base media files to media types.
var brands = map[string]string{
	"heic": "image/heic", "heix": "image/heic", "heim": "image/heic", "heis": "image/heic",
	"hevc": "image/heic-sequence", "hevx": "image/heic-sequence",
	"avif": "image/avif", "avis": "image/avif",
	"qt  ": "video/quicktime",
}

// HasBoxes reports whether head is the start of an ISO base media file, such as MP4, MOV, HEIC or AVIF.
func HasBoxes(head []byte) bool {
	return len(head) >= 12 && head[0] == 0 && string(head[4:8]) == "ftyp"
}

// MediaType detects a file's media type, such as "image/png", from its first bytes.
func MediaType(head []byte) string {
	mediaType, _, _ := strings.Cut(http.DetectContentType(head), ";")
	if !HasBoxes(head) {
		return mediaType
	}
	for at := 8; at+4 <= min(len(head), int(binary.BigEndian.Uint32(head))); at += 4 {
		switch brand := string(head[at : at+4]); {
		case brands[brand] != "":
			return brands[brand]
		case brand == "mif1", brand == "msf1": // generic HEIF; a later brand may name the codec
			mediaType = "image/heif"
		}
	}
	return mediaType
}
