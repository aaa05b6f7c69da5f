package conversation

import (
	"testing"

	"tertulia/internal/locale"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/finder"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
	"tertulia/ui/internal/sheetstest"
)

func TestComposerTextBecomesCaptionAndIsClearedAfterFileIsSent(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	editor := composer.New(s.Host, s.Node, &s.Shown, s.Session.Send, &composer.UnsentWork{})
	editor.OnChange = func() {}
	search := finder.New(s.Host, &s.Shown, s.Node, kit.NewPicker("", 1))
	c := New(s.Session, &s.Shown, editor, search, &files.Downloads{}, &messages.Dialogs{Host: s.Host}, cards.New(s.Host, s.Node, &s.Shown, s.Session.Send), s.Node)

	editor.StartReply(s.Shown.Message("m/0"))
	editor.Field.SetText("look")
	d, sent := c.Caption()
	if d.Room != "a" || d.Text != "look" || d.ReplyTo != "m/0" || editor.Field.Text != "look" {
		t.Fatalf("the file goes with %+v, and the editor has %q", d, editor.Field.Text)
	}
	sent()
	if d, _ = c.Caption(); d.Text != "" || d.ReplyTo != "" {
		t.Errorf("the next file goes with %+v", d)
	}
}
