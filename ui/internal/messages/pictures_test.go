package messages

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/gif"
	"image/png"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheetstest"
)

// shownPictures is a list whose pictures are all read from one file, or from a GIF if their ID begins with "gif".
type shownPictures struct {
	*List
	posts   chan func()
	watched bool
	still   []byte
	moving  []byte
}

func newShownPictures(t testing.TB, width, height int) *shownPictures {
	l, _ := newListWindow(t)
	s := &shownPictures{List: l, posts: make(chan func(), 1024), watched: true}
	frame := image.NewPaletted(image.Rect(0, 0, width, height), color.Palette{color.Black, color.White})
	var still, moving bytes.Buffer
	if png.Encode(&still, frame) != nil || gif.EncodeAll(&moving, &gif.GIF{Image: []*image.Paletted{frame, frame}, Delay: []int{4, 4}}) != nil {
		t.Fatal("no picture")
	}
	s.still, s.moving = still.Bytes(), moving.Bytes()
	session := present.Open(fakenode.New(), nil, locale.English, func(f func()) { s.posts <- f })
	session.OnSnapshot, session.OnFailure = func(*present.Snapshot) {}, func(error) {}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		session.Run(t.Context())
	}()
	t.Cleanup(func() {
		l.Players.Play()
		<-ended
	})
	l.ReadPicturesFrom(session.Calls, s, func() bool { return s.watched })
	return s
}

func (s *shownPictures) ReadFile(_ context.Context, _, id string, w io.Writer) error {
	file := s.still
	if strings.HasPrefix(id, "gif") {
		file = s.moving
	}
	_, err := w.Write(file)
	return err
}

func (s *shownPictures) until(t *testing.T, what string, ok func() bool) {
	t.Helper()
	(&sheetstest.Screen{T: t, Posts: s.posts}).Until(what, ok)
}

// makePictures makes pictures of messages, and an album of several.
func makePictures(ms []chat.Message, width, height int) {
	for i := range ms {
		m := &ms[i]
		m.Sender, m.SenderID, m.Mine, m.Time, m.RoomID, m.Text, m.Album = ms[0].Sender, ms[0].SenderID, ms[0].Mine, ms[0].Time, "r", "", ms[0].ID
		m.File = &chat.File{Name: "a.png", Type: "image/png", State: chat.FileHere, Width: width, Height: height, Blur: "LEHV6nWB2yk8pyo0adR*.7kCMdnj"}
	}
}

func makeGIF(m *chat.Message) {
	m.ID, m.RoomID, m.File = "gif/"+m.ID, "r", &chat.File{Type: "image/gif", State: chat.FileHere, Width: 480, Height: 270}
}

// onTile is the middle of a picture in view.
func onTile(l *List, id string) fyne.Position {
	s := l.Shape(l.Find(id))
	t := s.tiles[slices.IndexFunc(s.tiles, func(t tile) bool { return t.ID == id })]
	return s.FileCorner(l.Metrics).AddXY(t.X+t.Width/2, edges(l)[s.row.Key]-s.Height+t.Y+t.Height/2)
}

func TestPortraitPictureFillsBubbleAndShowsBlurUntilDownloaded(t *testing.T) {
	l := newShownPictures(t, 60, 80)
	ms := said("before", "")
	makePictures(ms[1:], 3000, 4000)
	ms[1].File.State = chat.FileElsewhere
	l.SetRows(rowsOf(ms), false, false)
	id, before := ms[1].ID, edges(l.List)
	p, bubble := l.Views[id].pictures[0], l.Shape(l.Find(id)).Bubble
	if want := fyne.NewSize(285, 380); p.Size() != want || bubble != want || p.Image.Image == nil || l.Views[id].Shown > 0 {
		t.Errorf("a picture of %v, in a bubble of %v, with the preview %T", p.Size(), bubble, p.Image.Image)
	}
	ms[1].File.State = chat.FileHere
	l.SetRows(rowsOf(ms), false, false)
	l.until(t, "the picture", func() bool { return l.Views[id].Shown == 1 })
	if now := edges(l.List); !maps.Equal(now, before) {
		t.Errorf("the rows were at %v, and are at %v", before, now)
	}
}

func TestPictureWithoutDimensionsResizesOnLoadWithoutShiftingRows(t *testing.T) {
	l := newShownPictures(t, 300, 600)
	ms := fakenode.Messages(60)
	makePictures(ms[20:21], 0, 0)
	l.SetRows(rowsOf(ms), false, false)
	id := ms[20].ID
	l.Jump(l.Find(id))
	l.ScrollBy(-100)
	before := edges(l.List)
	l.until(t, "the picture", func() bool { return l.Views[id].Shown == 1 })
	if size, now := l.Views[id].pictures[0].Size(), edges(l.List); size != fyne.NewSize(190, 380) || !maps.Equal(now, before) {
		t.Errorf("the picture has %v; the rows were at %v, and are at %v", size, before, now)
	}
}

func TestAlbumPicturesAreClickedAndSelectedAsSeparateMessages(t *testing.T) {
	l := newShownPictures(t, 40, 30)
	ms := fakenode.Messages(4)
	makePictures(ms, 400, 300)
	var got []string
	l.OnView = func(ids []string) { got = ids }
	l.SetRows(rowsOf(ms), false, false)
	ids := []string{ms[0].ID, ms[1].ID, ms[2].ID, ms[3].ID}
	if len(l.Rows) != 2 || !slices.Equal(got, ids) {
		t.Fatalf("%d rows, and in view are %q", len(l.Rows), got)
	}
	l.OnFile = func(id string) { got = append(got, id) }
	l.OnMenu = func(id, _ string, _ fyne.Position) { got = append(got, id) }
	hand := mouse{t, l.List}
	for _, id := range ids {
		got = nil
		hand.clicks(onTile(l.List, id), 1)
		if l.TappedSecondary(&fyne.PointEvent{Position: onTile(l.List, id)}); !slices.Equal(got, []string{id, id}) {
			t.Errorf("clicks on %s were about %q", id, got)
		}
	}
	if l.GoTo(present.ScrollTarget{Kind: present.ScrollToMessage, Key: ids[2]}); l.Lit != ids[2] || l.Step(-1) != ids[1] || l.Step(1) != ids[2] {
		t.Errorf("after a jump and two steps, %q is lit", l.Lit)
	}

	l.Several = NewMultiSelect(l.List)
	l.Several.OnTurn = func() {}
	l.Several.SetLoaded(ms)
	if hand.down(onTile(l.List, ids[1]), kit.Ctrl); len(l.Several.Messages) != 1 || !l.Several.Has(ids[1]) {
		t.Errorf("a click on a picture selects %d", len(l.Several.Messages))
	}
	if hand.down(fyne.NewPos(100, onTile(l.List, ids[1]).Y), 0); len(l.Several.Messages) != 4 {
		t.Errorf("a click beside the album selects %d", len(l.Several.Messages))
	}
}

func TestAGIFMovesOnlyWhileItCanBeSeen(t *testing.T) {
	l := newShownPictures(t, 48, 27)
	ms := fakenode.Messages(60)
	makeGIF(&ms[59])
	l.SetRows(rowsOf(ms), false, false)
	file := pictures.FileRef{Room: "r", ID: ms[59].ID}
	moves := func() bool {
		frame := l.Players.Frame(file)
		return frame != nil && l.Views[file.ID].pictures[0].Image.Image == frame
	}
	l.until(t, "a frame", moves)
	if l.ScrollBy(400); l.Players.Frame(file) != nil {
		t.Error("it moves out of view")
	}
	l.PinToEnd()
	l.until(t, "a frame after the return", moves)
	l.watched = false
	l.until(t, "a pause", func() bool { return !moves() })
	l.watched = true
	l.Animate()
	l.until(t, "a frame after the pause", moves)
	if l.Clear(true); l.Players.Frame(file) != nil {
		t.Error("it moves in another room")
	}
}

func TestThumbnailCacheKeepsOnlyVisiblePicturesPlusSpares(t *testing.T) {
	l := newShownPictures(t, 48, 27)
	ms := fakenode.Messages(3 * spareThumbnails)
	for i := range ms {
		makePictures(ms[i:i+1], 400, 300)
		ms[i].Album = ""
	}
	l.SetRows(rowsOf(ms), false, false)
	for l.Anchor > 0 {
		l.ScrollBy(200)
		l.until(t, "the thumbnails", func() bool { return l.Pictures.NextPending() == nil })
	}
	if kept, want := len(l.Pictures.Slots), len(l.VisibleEdges())+spareThumbnails; kept != want {
		t.Errorf("%d thumbnails are kept, want %d", kept, want)
	}
}

// A frame scrolls by a quarter of the view. The thumbnails and the frames of GIFs that come meanwhile count for it.
func BenchmarkAFrameAmong10000MessagesWithAlbumsAndGIFs(b *testing.B) {
	l := newShownPictures(b, 480, 270)
	ms := fakenode.Messages(10_000)
	for i := 0; i < len(ms); i += 25 {
		makePictures(ms[i:i+2+i/25%9], 400+i%3*200, 600)
		makeGIF(&ms[i+15])
	}
	l.SetRows(rowsOf(ms), false, false)
	var frames []time.Duration
	for b.Loop() {
		began := time.Now()
		if l.ScrollBy(l.Size().Height / 4); l.Anchor == 0 {
			l.PinToEnd()
		}
		for range len(l.posts) {
			(<-l.posts)()
		}
		frames = append(frames, time.Since(began))
	}
	slices.Sort(frames)
	b.ReportMetric(frames[len(frames)*99/100].Seconds()*1000, "ms/99th")
	b.ReportMetric(frames[len(frames)-1].Seconds()*1000, "ms/longest")
}
