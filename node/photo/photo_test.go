package photo

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"image/color/palette"
	"image/gif"
	"image/jpeg"
	"image/png"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"tertulia/chat"
)

// secret stands wherever a file may tell of its author.
const secret = "CAMERA-X at 12.5N 45.5E"

// sample is a file as a camera makes it, and as it must be when it is clean.
type sample struct{ taken, clean string }

func samples() map[string]sample {
	return map[string]sample{
		"JPEG": jpegSample(), "PNG": pngSample(), "WebP": webpSample(), "GIF": gifSample(),
		"HEIC": both(heic), "film": both(film{}.file), "film with plain sound": both(film{plainSound: true}.file), "fragments": both(fragments),
	}
}

func clean(t testing.TB, file string) (string, chat.Uncleaned) {
	t.Helper()
	p, err := Examine(strings.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	got, err := io.ReadAll(p.Reader())
	if err != nil || !p.Changes() && string(got) != file {
		t.Fatalf("%q became %q: %v", file, got, err)
	}
	return string(got), p.Uncleaned
}

func be16(n int) string  { return string(binary.BigEndian.AppendUint16(nil, uint16(n))) }
func be32(n int) string  { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }
func le32(n int) string  { return string(binary.LittleEndian.AppendUint32(nil, uint32(n))) }
func zeros(n int) string { return strings.Repeat("\x00", n) }

// exifs returns Exif data of a picture that lies on its side and has the colours of Adobe RGB. As it was taken,
// it has a camera, a place and a thumbnail, too.
func exifs() sample {
	field := func(tag, kind, count int, value string) string { return be16(tag) + be16(kind) + be32(count) + value }
	directory := func(next int, fields ...string) string {
		return be16(len(fields)) + strings.Join(fields, "") + be32(next)
	}
	turned, gamma := field(0x0112, 3, 1, "\x00\x06\x00\x00"), be32(22)+be32(10)
	colours := func(at int) string {
		return directory(0, field(0xa001, 3, 1, "\xff\xff\x00\x00"), field(0xa005, 4, 1, be32(at+42)), field(0xa500, 5, 1, be32(at+60))) +
			directory(0, field(1, 2, 4, "R03\x00")) + gamma
	}
	const head = "MM\x00*\x00\x00\x00\x08"
	return sample{
		head + directory(130, field(0x010f, 2, len(secret), be32(130)), turned, field(0x8769, 4, 1, be32(62)), field(0x8825, 4, 1, be32(130))) + colours(62) + secret,
		head + directory(0, turned, field(0x8769, 4, 1, be32(38))) + colours(38),
	}
}

func drawing() *image.Paletted {
	p := image.NewPaletted(image.Rect(0, 0, 16, 8), palette.Plan9[:4])
	for i := range p.Pix {
		p.Pix[i] = uint8(i * i % 3)
	}
	return p
}

func encoded(encode func(io.Writer) error) string {
	var b strings.Builder
	if err := encode(&b); err != nil {
		panic(err)
	}
	return b.String()
}

func app(marker byte, data string) string {
	return "\xff" + string([]byte{marker}) + be16(len(data)+2) + data
}

func jpegSample() sample {
	plain := encoded(func(w io.Writer) error { return jpeg.Encode(w, drawing(), nil) })
	const jfif, adobe = "JFIF\x00\x01\x01\x00\x00\x01\x00\x02", "Adobe\x00\x64\x00\x00\x00\x00\x01"
	icc, body := app(0xe2, "ICC_PROFILE\x00\x01\x01colours"), plain[2:len(plain)-2]
	return sample{
		"\xff\xd8" + app(0xe0, jfif+"\x01\x01"+secret) + app(0xe0, "JFXX\x00"+secret) + app(0xe1, exifHead+exifs().taken) + secret +
			app(0xe1, "http://ns.adobe.com/xap/1.0/\x00"+secret) + app(0xe2, "MPF\x00"+secret) + icc + app(0xeb, secret) + app(0xee, adobe+secret) +
			body + app(0xfe, secret) + "\xff\xd9" + plain + film{}.file(false),
		"\xff\xd8" + app(0xe0, jfif+"\x00\x00") + app(0xe1, exifHead+exifs().clean) + icc + app(0xee, adobe) + body + "\xff\xd9",
	}
}

func pngSample() sample {
	plain := encoded(func(w io.Writer) error { return png.Encode(w, drawing()) })
	chunk := func(name, data string) string { return string(pngChunk(name, []byte(data))) }
	head, body, end := plain[:33], plain[33:len(plain)-12], plain[len(plain)-12:]
	looks, frame := chunk("iCCP", "colours")+chunk("acTL", "two"), chunk("fcTL", "second")+chunk("fdAT", "frame")
	return sample{
		head + chunk("tEXt", secret) + looks + chunk("eXIf", exifs().taken) + chunk("caBX", secret) + body + chunk("iTXt", secret) + frame + end + secret,
		head + looks + chunk("eXIf", exifs().clean) + body + frame + end,
	}
}

func webpSample() sample {
	chunk := func(name, data string) string { return name + le32(len(data)) + data + zeros(len(data)%2) }
	file := func(flags, inFrame, rest string) string {
		return chunk("RIFF", "WEBP"+chunk("VP8X", flags+zeros(9))+chunk("ICCP", "colours")+chunk("ANIM", "looped")+
			chunk("ANMF", zeros(16)+chunk("ALPH", "clear")+chunk("VP8 ", "frame")+inFrame)+rest)
	}
	return sample{
		file("\x3e", chunk("NOTE", secret), chunk("EXIF", exifHead+exifs().taken)+chunk("XMP ", secret)+chunk("C2PA", secret)) + secret,
		file("\x3a", "", chunk("EXIF", exifs().clean)),
	}
}

func gifSample() sample {
	two := &gif.GIF{Image: []*image.Paletted{drawing(), drawing()}, Delay: []int{5, 9}, LoopCount: 3, Config: image.Config{Width: 16, Height: 8, ColorModel: color.Palette(palette.Plan9[:4])}}
	plain := encoded(func(w io.Writer) error { return gif.EncodeAll(w, two) })
	blocks := string([]byte{byte(len(secret))}) + secret + "\x00"
	head, body := plain[:13+4*3]+"!\xff\x0bICCRGBG1012\x07colours\x00", plain[13+4*3:len(plain)-1]
	return sample{head + "!\xff\x0bXMP DataXMP" + blocks + body + "!\xfe" + blocks + ";" + secret, head + body + ";"}
}

func TestCleanStripsMetadataAndIsIdempotent(t *testing.T) {
	for name, s := range samples() {
		got, uncleaned := clean(t, s.taken)
		if got != s.clean || uncleaned != "" || strings.Contains(got, secret) {
			t.Errorf("%s, %q:\n got %q\nwant %q", name, uncleaned, got, s.clean)
		}
		if p, _ := Examine(strings.NewReader(s.clean), int64(len(s.clean))); p.Changes() || p.Uncleaned != "" {
			t.Errorf("%s: a clean one gets the edits %v, %q", name, p.edits, p.Uncleaned)
		}
		p, _ := Examine(strings.NewReader(s.taken), int64(len(s.taken)))
		if err := iotest.TestReader(p.Reader(), []byte(got)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if old, _ := io.ReadAll(Clean(strings.NewReader(s.taken), "")); string(old) != got {
			t.Errorf("%s: Clean returns %q", name, old)
		}
	}
}

func TestCleanedExifKeepsByteOrderAndOrientation(t *testing.T) {
	const head, turned = "II*\x00\x08\x00\x00\x00", "\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00"
	data := head + "\x02\x00" + "\x0f\x01\x02\x00\x04\x00\x00\x00CAM\x00" + turned + zeros(4)
	s := source{file: strings.NewReader(data), size: int64(len(data))}
	if got := s.exif(span{0, s.size}); string(got) != head+"\x01\x00"+turned+zeros(4) {
		t.Errorf("it became %q", got)
	}
}

func TestTruncatedFileIsCleanedOrReportedUncleaned(t *testing.T) {
	for name, s := range samples() {
		for end := 16; end < len(s.taken); end += 3 {
			got, uncleaned := clean(t, s.taken[:end])
			if uncleaned == "" && !strings.HasPrefix(s.clean, got) || uncleaned == "" && got != s.clean && name != "fragments" {
				t.Fatalf("%s: %d bytes pass for clean as %q", name, end, got)
			}
		}
	}
}

func TestDamagedJPEGKeepsImageDataAndLosesRecognizedMetadata(t *testing.T) {
	s := jpegSample()
	end := strings.Index(s.taken, app(0xfe, secret)) - 5
	if got, uncleaned := clean(t, s.taken[:end]); got != s.clean[:len(s.clean)-7] || uncleaned != chat.UncleanedDamaged {
		t.Errorf("%q: %q", uncleaned, got)
	}
}

func TestUnrecognizedOrUnparsableFileIsLeftUnchanged(t *testing.T) {
	plain := pngSample().clean
	for file, want := range map[string]chat.Uncleaned{
		"": "", "\xff": "", secret: "", "BM" + secret: "", "the ftype of a text": "",
		"II*\x00" + secret:                        chat.UncleanedFormat,
		strings.Repeat("G\x40\x00"+zeros(185), 3): chat.UncleanedFormat,
		"GIF89a is a format of 1989, with which this text has nothing to do.": chat.UncleanedDamaged,
		"\xff\xd8" + app(0xe1, secret) + secret + "\xff\xd9" + secret:         chat.UncleanedDamaged,
		"RIFF" + le32(99) + "WEBPVP8 " + le32(2) + "ab":                       chat.UncleanedDamaged,
		boxOf("ftyp", "isom") + boxOf("uuid", secret) + boxOf("mdat", secret): chat.UncleanedDamaged,
		boxOf("ftyp", "isom") + boxOf("moov", boxOf("cmov", secret)):          chat.UncleanedPart,
		plain[:33] + string(pngChunk("NEWs", []byte(secret))) + plain[33:]:    chat.UncleanedPart,
	} {
		if got, uncleaned := clean(t, file); got != file || uncleaned != want {
			t.Errorf("%q became %q, %q; want %q", file, got, uncleaned, want)
		}
	}
}

// failingAt is a file of which the bytes from a place on cannot be read.
type failingAt struct {
	*strings.Reader
	from int64
}

var errSector = errors.New("bad sector")

func (f failingAt) ReadAt(b []byte, at int64) (int, error) {
	if at+int64(len(b)) > f.from {
		return 0, errSector
	}
	return f.Reader.ReadAt(b, at)
}

func TestAFileThatCannotBeReadIsAnError(t *testing.T) {
	file := "\xff\xd8" + strings.Repeat(app(0xfe, zeros(60_000)), 3) + jpegSample().clean[2:]
	if _, err := Examine(failingAt{strings.NewReader(file), 150_000}, int64(len(file))); !errors.Is(err, errSector) {
		t.Errorf("it ended with %v", err)
	}
}

// checkAny checks what holds for every file.
func checkAny(t *testing.T, file string) {
	got, uncleaned := clean(t, file)
	if len(got) > len(file)+500 { // new Exif data is shorter than that
		t.Errorf("%d bytes became %d", len(file), len(got))
	}
	if was, _, err := image.DecodeConfig(strings.NewReader(file)); err == nil && was.Width*was.Height < 1<<16 {
		if before, _, err := image.Decode(strings.NewReader(file)); err == nil {
			if after, _, err := image.Decode(strings.NewReader(got)); err != nil || !samePixels(before, after) {
				t.Errorf("%q became another picture, %q: %v", file, got, err)
			}
		}
	}
	if again, still := clean(t, got); uncleaned == "" && (again != got || still != "") {
		t.Errorf("%q passed for clean as %q, and then became %q, %q", file, got, again, still)
	}
}

func samePixels(a, b image.Image) bool {
	pixels := func(p image.Image) (all []color.Color) {
		for y := p.Bounds().Min.Y; y < p.Bounds().Max.Y; y++ {
			for x := p.Bounds().Min.X; x < p.Bounds().Max.X; x++ {
				all = append(all, p.At(x, y))
			}
		}
		return all
	}
	return slices.Equal(pixels(a), pixels(b))
}

func TestCleanPreservesPixelsOfPicturesWithOneCorruptByte(t *testing.T) {
	random, all := rand.New(rand.NewPCG(1, 2)), samples()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		for range 200 {
			file := bytes.Clone([]byte(all[name].taken))
			file[random.IntN(len(file))] = byte(random.Uint32())
			checkAny(t, string(file))
		}
	}
}

func FuzzClean(f *testing.F) {
	for _, s := range samples() {
		f.Add([]byte(s.taken))
	}
	f.Fuzz(func(t *testing.T, file []byte) { checkAny(t, string(file)) })
}
