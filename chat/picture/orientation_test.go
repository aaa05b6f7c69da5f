package picture

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/png"
	"slices"
	"testing"
)

func TestDecodeAppliesEXIFOrientationToPNGAndWebP(t *testing.T) {
	const exif = "MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 2, 1))); err != nil {
		t.Fatal(err)
	}
	chunk := binary.BigEndian.AppendUint32([]byte("\x00\x00\x00\x1aeXIf"+exif), crc32.ChecksumIEEE([]byte("eXIf"+exif)))
	const frame = "VP8 \x18\x00\x00\x00\x30\x01\x00\x9d\x01\x2a\x02\x00\x01\x00\x03\x00\x34\x25\xa4\x00\x03\x70\x00\xfe\xfb\x94\x00\x00" // of 2 by 1 pixels
	for name, file := range map[string][]byte{
		"PNG":  slices.Concat(b.Bytes()[:33], chunk, b.Bytes()[33:]),
		"WebP": []byte("RIFF\x46\x00\x00\x00WEBP" + frame + "EXIF\x1a\x00\x00\x00" + exif),
	} {
		if p, err := Decode(file, 9); err != nil || p.Rect.Dy() != 2 {
			t.Errorf("%s: %v, %v", name, p, err)
		}
	}
}
