package ui

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/png"
	"strings"
	"sync/atomic"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

// previewStage is a window whose previews come from a script. A link with "slow" is never answered, and one with "dead" fails.
type previewStage struct {
	*stage
	fetched atomic.Int32
}

func newPreviewStage(t *testing.T, setting string) *previewStage {
	t.Helper()
	var file bytes.Buffer
	png.Encode(&file, image.NewGray(image.Rect(0, 0, 64, 64)))
	jpeg, _ := picture.Portrait(&file)
	n, s := fakenode.New(), &previewStage{}
	fakenode.Lobby(n, 3)
	config := Config{Settings: stageSettings(), FetchPreview: func(ctx context.Context, link string) (*chat.LinkPreview, error) {
		if s.fetched.Add(1); strings.Contains(link, "slow") {
			<-ctx.Done()
		}
		if ctx.Err() != nil || strings.Contains(link, "dead") {
			return nil, errors.New("no answer")
		}
		return &chat.LinkPreview{URL: link, Title: "Seed swap", Description: strings.Repeat("Bring what you have. ", 20), Picture: jpeg}, nil
	}}
	config.Settings.LinkPreviews = setting
	s.stage = newStageWith(t, n, config)
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 3 })
	return s
}

func (s *previewStage) enter(text string) {
	field := s.win.room.Editor.Field
	test.Type(field, text)
	field.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
}

// sent waits for the last message to be text, and reports whether it has a preview.
func (s *previewStage) sent(text string) bool {
	s.t.Helper()
	last := func() *chat.Message { return &s.win.shown.Messages[len(s.win.shown.Messages)-1] }
	s.Until("the message "+text, func() bool { return last().Text == text })
	return last().LinkPreview != nil
}

func (s *previewStage) tapInComposer(label string) {
	drawtest.Each(s.win.room.Editor.Root, func(o fyne.CanvasObject) {
		if b, ok := o.(*kit.Button); ok && b.Text == label {
			test.Tap(b)
		}
	})
}

func TestNoLinkIsFetchedBeforeTheUserHasAgreed(t *testing.T) {
	s := newPreviewStage(t, "")
	previews, field := s.win.room.Editor.Previews, s.win.room.Editor.Field
	s.enter("https://example.org/one")
	if s.sent("https://example.org/one") || s.fetched.Load() > 0 {
		t.Error("a link was fetched without consent")
	}
	test.Type(field, "https://www.example.org/two")
	s.picture("link-question")
	s.tapInComposer(phrase.LinkPreviewsYes)
	s.Until("the preview", func() bool { return previews.Bar.To.Name == "Seed swap" })
	s.picture("link-bar")
	if s.enter(""); !s.sent("https://www.example.org/two") || previews.Root.Visible() || s.win.settings.LinkPreviews != previewsOn {
		t.Error("the message lacks its preview, or the bar or the question stays")
	}
	if words := drawtest.WordsIn(s.win.room.List); !strings.Contains(words, "Seed swap") {
		t.Errorf("the list draws %q", words)
	}
	s.picture("link-sent")

	s = newPreviewStage(t, "")
	test.Type(s.win.room.Editor.Field, "https://example.org/")
	s.tapInComposer(phrase.LinkPreviewsNo)
	if s.enter("x"); s.sent("https://example.org/x") || s.fetched.Load() > 0 || s.win.settings.LinkPreviews != previewsOff {
		t.Error("the refusal is not obeyed")
	}
}

func TestSendWaitsBrieflyForLinkPreviewAndKeepsMessageOrder(t *testing.T) {
	s := newPreviewStage(t, previewsOn)
	if s.enter("https://example.org/"); !s.sent("https://example.org/") || s.fetched.Load() != 1 {
		t.Errorf("no preview after %d fetches", s.fetched.Load())
	}
	for _, text := range []string{"https://dead.example/", "https://slow.example/", "||https://example.org/||", "`https://example.org/`"} {
		if s.enter(text); s.sent(text) {
			t.Errorf("%s has a preview", text)
		}
	}
	s.enter("https://slow.example/2")
	if draft := s.stateNow().Rooms[s.win.shown.Room].Draft; draft != "https://slow.example/2" {
		t.Errorf("a crash would leave the draft %q", draft)
	}
	s.enter("next")
	s.sent("next")
	if all := s.win.shown.Messages; all[len(all)-2].Text != "https://slow.example/2" || s.stateNow().Rooms[s.win.shown.Room].Draft != "" {
		t.Errorf("the message before is %q, or a draft stays", all[len(all)-2].Text)
	}

	e := s.win.room.Editor
	test.Type(e.Field, "https://example.org/plain")
	s.Until("the preview", func() bool { return e.Previews.Bar.To.Name == "Seed swap" })
	e.Previews.Bar.OnCancel()
	if s.enter(" please"); s.sent("https://example.org/plain please") {
		t.Error("a removed preview was sent")
	}
}

func TestFileDoesNotOvertakeATextThatWaitsForItsLinkPreview(t *testing.T) {
	s := newPreviewStage(t, previewsOn)
	s.enter("https://slow.example/")
	s.win.uploads.AttachPaths([]string{tempFile(t, "a.txt")})
	s.Until("the dialog", s.SheetOpen)
	s.typeKeys("caption\n")
	s.Until("both messages", func() bool {
		all := s.win.shown.Messages
		return len(all) == 5 && strings.HasPrefix(all[4].ID, "sent/")
	})
	if last := s.win.shown.Messages[4].Text; last != "caption" {
		t.Errorf("the last message is %q", last)
	}
}
