package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
	"tertulia/ui/internal/sheetstest"
)

func menuLabels(items []*fyne.MenuItem) (labels []string) {
	for _, item := range items {
		labels = append(labels, item.Label)
	}
	return labels
}

func TestClickOnOwnReactionRemovesIt(t *testing.T) {
	n, s := inRooms(t)
	l := s.win.room.List
	click := func(emoji string) {
		t.Helper()
		i := l.Find("m/2")
		l.Jump(i)
		shape := l.Shape(i)
		c := slices.IndexFunc(shape.Chips, func(c messages.Chip) bool { return c.Emoji == emoji })
		if c < 0 {
			t.Fatalf("no %s among %+v", emoji, shape.Chips)
		}
		y := l.Offset
		for j := l.Anchor; j < i; j++ {
			y += l.Height(j)
		}
		at := fyne.NewPos(shape.Top.X+kit.PadBubbleSide+shape.Chips[c].At.X+3, y+shape.ChipsTop(l.Metrics)+shape.Chips[c].At.Y+3)
		if what, found, _, _ := l.SpotAt(at); what != messages.SpotReaction || found != emoji {
			t.Fatalf("at %v: %v, %q", at, what, found)
		}
		l.Tapped(&fyne.PointEvent{Position: at})
	}
	s.win.room.Editor.React("m/2", "🎉")
	s.Until("it stands there", func() bool {
		return slices.Equal(slices.Collect(l.Rows[l.Find("m/2")].Reactions.All()), []rowview.Reaction{{Emoji: "🎉", Count: "1", Names: "Ana", Mine: true}})
	})
	click("🎉")
	s.Until("it is gone", func() bool { return l.Rows[l.Find("m/2")].Reactions == rowview.Reactions{} })
	if drafts := n.SentChanges(); len(drafts) != 2 || drafts[0].Kind != chat.KindReacted || drafts[1].Kind != chat.KindUnreacted {
		t.Errorf("sent %+v", drafts)
	}
}

func TestUpArrowEditsLastOwnMessage(t *testing.T) {
	n, s := inRooms(t)
	c := s.win.room.Editor.Field
	c.Fill("see you at eihgt")
	press(c, fyne.KeyReturn)
	s.Until("it is sent", func() bool { m := s.win.shown.Messages; return m[len(m)-1].Text == "see you at eihgt" })
	id := s.win.shown.Messages[len(s.win.shown.Messages)-1].ID
	press(c, fyne.KeyUp)
	if c.Text != "see you at eihgt" || s.win.room.Editor.Reply.To.ID != id || !s.win.room.Editor.Reply.To.Edits {
		t.Fatalf("the composer has %q, about %+v", c.Text, s.win.room.Editor.Reply.To)
	}
	s.win.escape()
	if c.Text != "" || s.win.room.Editor.Reply.To.ID != "" {
		t.Errorf("after Escape: %q, %+v", c.Text, s.win.room.Editor.Reply.To)
	}
	c.Fill("half a thought")
	s.win.room.Editor.StartEdit(s.win.shown.Message(id))
	c.Fill("see you at eight")
	press(c, fyne.KeyReturn)
	s.Until("it reads otherwise", func() bool { return s.win.shown.Message(id).Text == "see you at eight" })
	if c.Text != "half a thought" {
		t.Errorf("what was being written before is %q", c.Text)
	}
	if r := s.win.room.List.Rows[s.win.room.List.Find(id)]; r.Footer == locale.Clock(s.win.shown.Message(id).Time.Local()) {
		t.Errorf("the row does not say that it was edited: %+v", r)
	}
	if d := n.SentChanges(); len(d) != 1 || d[0].Kind != chat.KindEdited || d[0].ReplyTo != id {
		t.Errorf("sent %+v", d)
	}
}

func TestEditAndDeleteAreOfferedOnlyWithPermission(t *testing.T) {
	n, s := inRooms(t)
	s.win.room.Editor.Field.Fill("mine")
	press(s.win.room.Editor.Field, fyne.KeyReturn)
	s.Until("it is sent", func() bool { m := s.win.shown.Messages; return m[len(m)-1].Text == "mine" })
	mine := s.win.shown.Messages[len(s.win.shown.Messages)-1].ID
	others := slices.IndexFunc(s.win.shown.Messages, func(m chat.Message) bool { return !m.Mine && m.Kind.Said() })
	theirs := s.win.shown.Messages[others].ID
	for _, admin := range []bool{false, true} {
		s.change(n, func(r *chat.Room) { r.Admin = admin })
		s.Until("the rights", func() bool { return s.room(s.win.shown.Room).Admin == admin })
		own, other := menuLabels(s.win.room.ChangeItems(s.win.shown.Message(mine))), menuLabels(s.win.room.ChangeItems(s.win.shown.Message(theirs)))
		if !slices.Equal(own, []string{phrase.Edit, phrase.Pin}) {
			t.Errorf("admin %t: for an own message %q", admin, own)
		}
		s.win.room.List.Several.OnDelete([]chat.Message{*s.win.shown.Message(theirs)})
		if offered := len(sheetstest.OnTop[*kit.Toggle](s)) > 0; offered != admin || !s.Reads(phrase.DeleteForMe) {
			t.Errorf("admin %t: for everybody is offered %t, with %q", admin, offered, s.Words())
		}
		s.Press(phrase.Cancel)
		if !slices.Equal(other, []string{phrase.Pin}) {
			t.Errorf("admin %t: for another's message %q", admin, other)
		}
	}
	s.win.room.Editor.StartReply(s.win.shown.Message(mine))
	s.win.room.List.Several.OnDelete([]chat.Message{*s.win.shown.Message(mine)})
	s.Until("the question", s.SheetOpen)
	if !s.Reads("“You: mine”") || s.Reads(phrase.DeleteFiles) {
		t.Errorf("the question does not say which message is meant: %q", s.Words())
	}
	s.Press(phrase.Delete)
	s.Until("it is deleted", func() bool { m := s.win.shown.Message(mine); return m.Deleted() })
	if s.win.room.Editor.Reply.To.ID != "" {
		t.Error("what is being written still answers it")
	}
	if r := s.win.room.List.Rows[s.win.room.List.Find(mine)]; r.Note != phrase.Deleted || r.Body != "" || s.win.room.ChangeItems(s.win.shown.Message(mine)) != nil {
		t.Errorf("a deleted message is %+v", r)
	}
}
