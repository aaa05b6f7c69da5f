package picture

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"image"
	"image/draw"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
)

// photo returns a JPEG as a camera writes it: little-endian, with the orientation behind another field.
func photo(t *testing.T, p image.Image, orientation byte) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := jpeg.Encode(&file, p, nil); err != nil {
		t.Fatal(err)
	}
	exif := "Exif\x00\x00II\x2a\x00\x08\x00\x00\x00\x02\x00" + "\x0f\x01\x02\x00\x04\x00\x00\x00ACME" +
		"\x12\x01\x03\x00\x01\x00\x00\x00" + string([]byte{orientation, 0, 0, 0, 0, 0, 0, 0})
	return slices.Concat([]byte{0xff, 0xd8, 0xff, markerExif, 0, byte(len(exif) + 2)}, []byte(exif), file.Bytes()[2:])
}

func TestDecodeAppliesEveryEXIFOrientation(t *testing.T) {
	stored := image.NewGray(image.Rect(0, 0, 400, 200))
	draw.Draw(stored, image.Rect(0, 0, 80, 80), image.White, image.Point{}, draw.Src)
	for orientation, corner := range map[byte]image.Point{1: {0, 0}, 2: {39, 0}, 3: {39, 19}, 4: {0, 19}, 5: {0, 0}, 6: {19, 0}, 7: {19, 39}, 8: {0, 39}} {
		p, err := Decode(photo(t, stored, orientation), 40)
		if err != nil {
			t.Fatal(err)
		}
		if high := p.Rect.Dy() == 40; high != (orientation > 4) || p.RGBAAt(corner.X, corner.Y).R < 200 {
			t.Errorf("orientation %d: %v, and %v in the white corner", orientation, p.Rect, p.At(corner.X, corner.Y))
		}
	}
}

func TestOversizedOrCorruptPicturesAreRejectedWithoutLargeAllocation(t *testing.T) {
	var small bytes.Buffer
	if err := png.Encode(&small, image.NewGray(image.Rect(0, 0, 1, 1))); err != nil {
		t.Fatal(err)
	}
	hugePNG := small.Bytes()
	binary.BigEndian.PutUint64(hugePNG[16:], 50_000<<32|50_000)
	binary.BigEndian.PutUint32(hugePNG[29:], crc32.ChecksumIEEE(hugePNG[12:29]))
	good := photo(t, image.NewGray(image.Rect(0, 0, 99, 99)), 1)
	hugeJPEG := bytes.Replace(good, []byte{0, 99, 0, 99}, []byte{0xc3, 0x50, 0xc3, 0x50}, 1)
	if !IsPortrait(good) || IsPortrait(hugeJPEG) {
		t.Error("the size does not decide what is a profile picture")
	}
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"PNG of 50,000 × 50,000":  {hugePNG, ErrTooLarge},
		"JPEG of 50,000 × 50,000": {hugeJPEG, ErrTooLarge},
		"GIF of 50,000 × 50,000":  {[]byte("GIF89a\x50\xc3\x50\xc3\x00\x00\x00"), ErrTooLarge},
		"endless scans":           {slices.Concat(good, bytes.Repeat([]byte{0xff, markerScan, 0, 8}, 1000)), ErrTooLarge},
		"cut in the head":         {good[:99], ErrBroken},
		"cut in the pixels":       {good[:len(good)-40], ErrBroken},
		"empty":                   {nil, ErrBroken},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := Decode(c.file, 500)
		runtime.ReadMemStats(&after)
		if took := after.TotalAlloc - before.TotalAlloc; !errors.Is(err, c.want) || took > 1<<20 {
			t.Errorf("%s: %v, after %d bytes", name, err, took)
		}
	}
}

func TestPortraitIsValidAndStripsCameraMetadata(t *testing.T) {
	noise := image.NewGray(image.Rect(0, 0, 300, 170))
	rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	got, err := Portrait(bytes.NewReader(photo(t, noise, 6)))
	if err != nil || !IsPortrait(got) || bytes.Contains(got, []byte("ACME")) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
}
