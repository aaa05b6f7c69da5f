package node

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/gif"
	"image/jpeg"
	"image/png"
	"math"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/ordering"
)

func pngOf(t *testing.T, width, height int) []byte {
	var b bytes.Buffer
	must(0, png.Encode(&b, image.NewGray(image.Rect(0, 0, width, height))))(t)
	return b.Bytes()
}

// sendsIn sends a file as a part of an album.
func (r *rig) sendsIn(album string, data []byte) string {
	r.t.Helper()
	file := must(r.AddFile(r.t.Context(), "f", bytes.NewReader(data), chat.FileOptions{}))(r.t)
	return must(r.Send(r.t.Context(), chat.Draft{Room: lobby, File: file, Album: album}))(r.t).ID
}

func TestPicturesArriveWithTheirSizeBlurAndAlbum(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		var photo, film bytes.Buffer
		must(0, jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 40, 30)), nil))(t)
		must(0, gif.Encode(&film, image.NewGray(image.Rect(0, 0, 5, 6)), nil))(t)
		const turned = "\xff\xe1\x00\x22Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x00\x00\x00\x00"
		album := b.untilShown(a.sendsIn("trip", pngOf(t, 1, 1))).Album
		if other := b.untilShown(a.sendsIn("party", pngOf(t, 1, 1))).Album; album == "" || other == album {
			t.Fatalf("two albums are %q and %q", album, other)
		}
		for name, c := range map[string]struct {
			file  []byte
			size  image.Point
			blur  bool
			album string
		}{
			"a PNG":                 {pngOf(t, 300, 100), image.Pt(300, 100), true, album},
			"a GIF":                 {film.Bytes(), image.Pt(5, 6), true, album},
			"a photo on its side":   {slices.Concat(photo.Bytes()[:2], []byte(turned), photo.Bytes()[2:]), image.Pt(30, 40), true, album},
			"a PNG without pixels":  {pngOf(t, 7, 8)[:45], image.Pt(7, 8), false, album},
			"a PNG without a head":  {pngOf(t, 7, 8)[:12], image.Point{}, false, album},
			"a file that is no PNG": {[]byte("%PDF-1.7"), image.Point{}, false, ""},
		} {
			m := b.untilShown(a.sendsIn("trip", c.file))
			if f := m.File; image.Pt(f.Width, f.Height) != c.size || picture.IsBlur(f.Blur) != c.blur || m.Album != c.album {
				t.Errorf("%s came as %+v in %q", name, f, m.Album)
			}
		}
	})
}

func TestForwardedPicturesKeepSizeAndBlurAndShareANewAlbum(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		var albums []string
		for _, album := range []string{"trip", "trip", ""} {
			first := a.shown(a.sendsIn(album, pngOf(t, 3, 4)))
			again := a.shown(must(a.Send(t.Context(), chat.Draft{Room: lobby, Forward: chat.Source{Room: lobby, ID: first.ID}}))(t).ID)
			if *again.File != *first.File || album != "" && again.Album == first.Album {
				t.Errorf("%+v in %q was forwarded as %+v in %q", first.File, first.Album, again.File, again.Album)
			}
			albums = append(albums, again.Album)
		}
		if albums[0] == "" || albums[1] != albums[0] || albums[2] != "" {
			t.Errorf("the copies are in %q", albums)
		}
	})
}

func TestInvalidPictureDimensionsAndBlurAreDropped(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		added := must(a.AddFile(t.Context(), "f", bytes.NewReader(pngOf(t, 3, 4)), chat.FileOptions{}))(t)
		for _, c := range []struct {
			claimed ordering.Picture
			width   int
		}{
			{ordering.Picture{Width: math.MaxUint32, Height: math.MaxUint32, Blur: "00TI:j"}, 0},
			{ordering.Picture{Width: 9000, Height: 9000, Blur: "00TI:j"}, 0},
			{ordering.Picture{Width: 3, Blur: "00TI:j"}, 0},
			{ordering.Picture{Width: 3, Height: 4, Blur: "<b>\x1b[2J\xff"}, 3},
		} {
			f := must(ordering.DecodeFile(must(base64.RawURLEncoding.DecodeString(added))(t)))(t)
			f.Picture = c.claimed
			id := must(a.Send(t.Context(), chat.Draft{Room: lobby, File: base64.RawURLEncoding.EncodeToString(f.Encode())}))(t).ID
			if got := b.untilShown(id).File; got.Width != c.width || got.Blur != "" {
				t.Errorf("%+v is shown as %+v", c.claimed, got)
			}
		}
	})
}

func TestADeletedPictureLeavesNoBlur(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		deleted, hidden := a.sendsIn("trip", pngOf(t, 3, 4)), a.sendsIn("trip", pngOf(t, 3, 4))
		a.does(chat.KindDeleted, deleted, "")
		must(0, a.Hide(t.Context(), lobby, []string{hidden}))(t)
		a.until("it is erased", func() bool { return must(a.Node.history.Row(t.Context(), a.inner(), deleted))(t).Line.File == nil })
		if a.untilFinalLine(hidden); a.shown(deleted).File != nil {
			t.Error("the sealed entry gave the file back")
		}
		for _, m := range must(a.Finals(t.Context(), lobby, 0, 0))(t) {
			if m.File != nil || m.Album != "" {
				t.Errorf("%s has %+v in %q", m.ID, m.File, m.Album)
			}
		}
	})
}

func TestImportedPictureKeepsExportedMetadataOrIsMeasured(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := party(t, "n1")[0], start(t, loopback(t, "n2"))
		id := a.sendsIn("trip", pngOf(t, 3, 4))
		a.untilFinalLine(id)
		room, _, err := b.Import(t.Context(), "copy", bytes.NewReader(bytes.Join(a.exported(lobby), []byte("\n"))))
		lines, want := b.archived(must(room, err)(t).ID), a.shown(id)
		if got := lines[len(lines)-1]; got.File.Width != 3 || got.File.Blur != want.File.Blur || got.Album != want.Album {
			t.Errorf("the archive has %+v in %q", got.File, got.Album)
		}
		must(b.bring(nil, carrying(told(1, "Ana", ""), "sea.png", pngOf(t, 5, 2))))(t)
		if f := b.archived("Family")[0].File; f.Width != 5 || f.Height != 2 {
			t.Errorf("the picture of another program is %+v", f)
		}
	})
}

func TestRoomsLastMessageCarriesItsAlbumsCaption(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		file := must(a.AddFile(t.Context(), "f.png", bytes.NewReader(pngOf(t, 3, 4)), chat.FileOptions{}))(t)
		must(a.Send(t.Context(), chat.Draft{Room: lobby, File: file, Album: "trip", Text: "The venue"}))(t)
		for _, c := range []struct{ album, want string }{{"trip", "The venue"}, {"party", ""}} {
			id := a.sendsIn(c.album, pngOf(t, 4, 3))
			if last := a.state(lobby).Last; last.ID != id || last.Text != c.want {
				t.Errorf("the last of %s is %+v", c.album, last)
			}
		}
	})
}
