package picture

import (
	"encoding/binary"
	"net/http"
	"strings"
)

// HeadBytes is how many of the first bytes of a file say what it is.
const HeadBytes = 512

// brands has the media types of files of boxes, by the brands that they name.
var brands = map[string]string{
	"heic": "image/heic", "heix": "image/heic", "heim": "image/heic", "heis": "image/heic",
	"hevc": "image/heic-sequence", "hevx": "image/heic-sequence",
	"avif": "image/avif", "avis": "image/avif",
	"qt  ": "video/quicktime",
}

// HasBoxes reports whether a file that begins so is made of boxes, as MP4, MOV, HEIC and AVIF are.
func HasBoxes(head []byte) bool {
	return len(head) >= 12 && head[0] == 0 && string(head[4:8]) == "ftyp"
}

// MediaType returns the type of a file that begins so, as in "image/png".
func MediaType(head []byte) string {
	mediaType, _, _ := strings.Cut(http.DetectContentType(head), ";")
	if !HasBoxes(head) {
		return mediaType
	}
	for at := 8; at+4 <= min(len(head), int(binary.BigEndian.Uint32(head))); at += 4 {
		switch brand := string(head[at : at+4]); {
		case brands[brand] != "":
			return brands[brand]
		case brand == "mif1", brand == "msf1": // a later brand may say how it is coded
			mediaType = "image/heif"
		}
	}
	return mediaType
}
