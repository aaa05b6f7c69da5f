package photo

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"io"
	"slices"
	"strings"
	"testing"
)

func sample() image.Image {
	p := image.NewRGBA(image.Rect(0, 0, 320, 200))
	for x := range 320 {
		for y := range 200 {
			p.Set(x, y, color.RGBA{uint8(x * y), uint8(x), uint8(y), 255})
		}
	}
	return p
}

// exif has the orientation 6, a camera and a place, in the order of bytes of telephones.
func exif() []byte {
	b := []byte("Exif\x00\x00II\x2a\x00\x08\x00\x00\x00\x02\x00")
	b = append(b, 0x0f, 0x01, 2, 0, 9, 0, 0, 0, 60, 0, 0, 0)
	b = append(b, 0x12, 0x01, 3, 0, 1, 0, 0, 0, 6, 0, 0, 0)
	return append(b, []byte("...........CAMERA-X GPS 12.34 56.78")...)
}

func segment(marker byte, data []byte) []byte {
	return slices.Concat([]byte{0xff, marker}, binary.BigEndian.AppendUint16(nil, uint16(len(data)+2)), data)
}

func box(name string, content ...[]byte) []byte {
	b := slices.Concat(content...)
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(len(b)+8)), []byte(name), b)
}

func TestAFilmKeepsItsPicturesAndNotItsPlace(t *testing.T) {
	moov := func(times, place string) []byte {
		return box("moov", box("mvhd", []byte("\x00\x00\x00\x00"+times+"scale, length")), box("trak", box("mdia", box("mdhd", []byte("\x01\x00\x00\x00"+times+times+"rest")))), []byte(place))
	}
	frames := box("mdat", bytes.Repeat([]byte("udta frames "), 9000))
	film := slices.Concat(box("ftyp", []byte("isom")), moov("time1234", string(box("udta", []byte("+48.1+11.5/")))), frames)
	want := slices.Concat(box("ftyp", []byte("isom")), moov("\x00\x00\x00\x00\x00\x00\x00\x00", string(box("free", make([]byte, 11)))), frames)
	if got := clean(t, film, "video/mp4"); !bytes.Equal(got, want) {
		t.Errorf("it became %q", got[:200])
	}
	for _, end := range []int{3, 9, 20, 60, len(film) - 5} {
		if got := clean(t, film[:end], "video/mp4"); len(got) != end {
			t.Errorf("of %d bytes there are %d", end, len(got))
		}
	}
}

func TestAPictureOfATelephoneLosesWhatIsWrittenAboutIt(t *testing.T) {
	infe := func(id byte, kind string) []byte { return box("infe", []byte{2, 0, 0, 0, 0, id, 0, 0}, []byte(kind)) }
	const before = 12 + 114 // bytes of what stands before the points
	iloc := box("iloc", []byte{1, 0, 0, 0, 0x44, 0, 0, 2}, []byte{0, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, before + 8, 0, 0, 0, 6}, []byte{0, 2, 0, 0, 0, 0, 0, 1, 0, 0, 0, before + 14, 0, 0, 0, 4})
	meta := box("meta", make([]byte, 4), iloc, box("iinf", []byte{0, 0, 0, 0, 0, 2}, infe(1, "hvc1"), infe(2, "Exif")))
	if len(meta) != before-12 {
		t.Fatalf("it has %d bytes", len(meta))
	}
	head := slices.Concat(box("ftyp", []byte("heic")), meta)
	got := clean(t, slices.Concat(head, box("mdat", []byte("pointsGPS!more"))), "application/octet-stream")
	if want := slices.Concat(head, box("mdat", []byte("points\x00\x00\x00\x00more"))); !bytes.Equal(got, want) {
		t.Errorf("it became %q", got)
	}
}

func chunk(name string, data string) []byte {
	b := binary.BigEndian.AppendUint32(nil, uint32(len(data)))
	b = append(b, name+data...)
	return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE([]byte(name+data)))
}

func clean(t *testing.T, b []byte, mediaType string) []byte {
	t.Helper()
	got, err := io.ReadAll(Clean(bytes.NewReader(b), mediaType))
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func TestAPhotoKeepsItsPointsAndWhichSideIsUpAndNothingElse(t *testing.T) {
	var b bytes.Buffer
	if err := jpeg.Encode(&b, sample(), nil); err != nil {
		t.Fatal(err)
	}
	plain := b.Bytes()
	secret := slices.Concat(plain[:2], segment(0xe1, exif()), segment(0xe1, []byte("http://ns.adobe.com/xap/1.0/\x00CAMERA-X")),
		segment(0xfe, []byte("CAMERA-X")), segment(0xe2, []byte("MPF\x00CAMERA-X")), segment(0xe2, []byte("ICC_PROFILE\x00colours")), plain[2:], []byte("CAMERA-X behind the end"))
	got := clean(t, secret, "image/jpeg")
	if bytes.Contains(got, []byte("CAMERA-X")) || bytes.Contains(got, []byte("GPS")) {
		t.Error("it still tells of its author")
	}
	if !bytes.Contains(got, []byte("colours")) || !bytes.Contains(got, []byte("\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06")) {
		t.Error("it lost its colours, or which side is up")
	}
	was, err := jpeg.Decode(bytes.NewReader(plain))
	if err != nil {
		t.Fatal(err)
	}
	now, err := jpeg.Decode(bytes.NewReader(got))
	if err != nil || !slices.Equal(was.(*image.YCbCr).Y, now.(*image.YCbCr).Y) {
		t.Errorf("the picture is another: %v", err)
	}
	if again := clean(t, got, "image/jpeg"); !bytes.Equal(again, got) {
		t.Error("it changes once more")
	}
}

func TestAPNGLosesItsTexts(t *testing.T) {
	var b bytes.Buffer
	if err := png.Encode(&b, sample()); err != nil {
		t.Fatal(err)
	}
	plain := b.Bytes()
	const head = 8 + 25 // the signature and IHDR
	secret := slices.Concat(plain[:head], chunk("tEXt", "Author\x00CAMERA-X"), chunk("eXIf", "CAMERA-X"), plain[head:], []byte("CAMERA-X"))
	if got := clean(t, secret, "image/png"); !bytes.Equal(got, plain) {
		t.Errorf("%d bytes, want %d", len(got), len(plain))
	}
}

func TestAWebPAndAPhotoWithStrayBytesLoseTheirPlace(t *testing.T) {
	webp := "RIFF\x32\x00\x00\x00WEBPVP8X\x02\x00\x00\x00ab" + "EXIF\x0b\x00\x00\x00GPS 12.34 5\x00" + "VP8 \x02\x00\x00\x00cd"
	if got := clean(t, []byte(webp), "image/webp"); len(got) != len(webp) || bytes.Contains(got, []byte("GPS")) || !bytes.HasSuffix(got, []byte("VP8 \x02\x00\x00\x00cd")) {
		t.Errorf("it became %q", got)
	}
	var b bytes.Buffer
	if err := jpeg.Encode(&b, sample(), nil); err != nil {
		t.Fatal(err)
	}
	stray := slices.Concat(b.Bytes()[:2], []byte("ab"), segment(0xe1, exif()), b.Bytes()[2:])
	if got := clean(t, stray, "image/jpeg"); bytes.Contains(got, []byte("GPS")) {
		t.Error("stray bytes keep the place")
	}
}

func TestWhatIsNoPictureStaysAsItIs(t *testing.T) {
	for _, text := range []string{"", "\xff", "\xff\xd8", "\xff\xd8\xff\xe1\xff\xff cut", "\x89PNG\r\n\x1a\n", "hello", strings.Repeat("\xff\xd8\xff\xda\x00\x02abc", 9)} {
		for _, mediaType := range []string{"image/jpeg", "image/png", "text/plain"} {
			got := clean(t, []byte(text), mediaType)
			if mediaType == "text/plain" && string(got) != text || len(got) > len(text) {
				t.Errorf("%q as %s came as %q", text, mediaType, got)
			}
		}
	}
}

func FuzzClean(f *testing.F) {
	f.Add([]byte("\xff\xd8\xff\xe1\x00\x08Exif\x00\x00"), true)
	f.Fuzz(func(t *testing.T, b []byte, isJPEG bool) {
		mediaType := "image/png"
		if isJPEG {
			mediaType = "image/jpeg"
		}
		if got, err := io.ReadAll(Clean(bytes.NewReader(b), mediaType)); err == nil && len(got) > len(b)+40 {
			t.Errorf("%d bytes of %d", len(got), len(b))
		}
	})
}
