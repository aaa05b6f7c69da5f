package picture

import "testing"

func TestMediaTypeIsDetectedFromFtypHeader(t *testing.T) {
	for head, want := range map[string]string{
		"\x00\x00\x00\x14ftypheic\x00\x00\x00\x00mif1":         "image/heic",
		"\x00\x00\x00\x18ftypmif1\x00\x00\x00\x00mif1heic":     "image/heic",
		"\x00\x00\x00\x14ftypmif1\x00\x00\x00\x00mif1....heic": "image/heif",
		"\x00\x00\x00\x14ftypavif\x00\x00\x00\x00mif1":         "image/avif",
		"\x00\x00\x00\x14ftypqt  \x00\x00\x00\x00qt  ":         "video/quicktime",
		"\x00\x00\x00\x14ftypisom\x00\x00\x00\x00mp41":         "video/mp4",
		"the ftypheic of a text":                               "text/plain",
	} {
		if got := MediaType([]byte(head)); got != want {
			t.Errorf("%q is %s, want %s", head, got, want)
		}
	}
}
