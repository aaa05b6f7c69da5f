package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

func menuLabels(items []*fyne.MenuItem) (labels []string) {
	for _, item := range items {
		labels = append(labels, item.Label)
	}
	return labels
}

func TestAClickOnAReactionPutsOnesOwnThereAndTakesItAway(t *testing.T) {
	n, s := inRooms(t)
	l := s.win.list
	click := func(emoji string) {
		t.Helper()
		i := l.find("m/2")
		l.jump(i)
		shape := l.shape(i)
		c := slices.IndexFunc(shape.chips, func(c chip) bool { return c.emoji == emoji })
		if c < 0 {
			t.Fatalf("no %s among %+v", emoji, shape.chips)
		}
		y := l.offset
		for j := l.anchor; j < i; j++ {
			y += l.height(j)
		}
		at := fyne.NewPos(shape.top.X+padBubbleSide+shape.chips[c].at.X+3, y+shape.chipsTop(l.metrics)+shape.chips[c].at.Y+3)
		if what, found, _, _ := l.spotAt(at); what != spotReaction || found != emoji {
			t.Fatalf("at %v: %v, %q", at, what, found)
		}
		l.Tapped(&fyne.PointEvent{Position: at})
	}
	s.win.react("m/2", "🎉")
	s.until("it stands there", func() bool { return l.rows[l.find("m/2")].reactions == "🎉\t1\tmine\tAna" })
	click("🎉")
	s.until("it is gone", func() bool { return l.rows[l.find("m/2")].reactions == "" })
	if drafts := n.changes(); len(drafts) != 2 || drafts[0].Kind != chat.KindReacted || drafts[1].Kind != chat.KindUnreacted {
		t.Errorf("sent %+v", drafts)
	}
}

func TestTheKeyUpCorrectsTheLastMessage(t *testing.T) {
	n, s := inRooms(t)
	c := s.win.composer
	c.fill("see you at eihgt")
	press(c, fyne.KeyReturn)
	s.until("it is sent", func() bool { m := s.win.shown.messages; return m[len(m)-1].Text == "see you at eihgt" })
	id := s.win.shown.messages[len(s.win.shown.messages)-1].ID
	press(c, fyne.KeyUp)
	if c.Text != "see you at eihgt" || s.win.reply.to.id != id || !s.win.reply.to.edits {
		t.Fatalf("the composer has %q, about %+v", c.Text, s.win.reply.to)
	}
	s.win.escape()
	if c.Text != "" || s.win.reply.to.id != "" {
		t.Errorf("after Escape: %q, %+v", c.Text, s.win.reply.to)
	}
	c.fill("half a thought")
	s.win.startEdit(s.win.shown.message(id))
	c.fill("see you at eight")
	press(c, fyne.KeyReturn)
	s.until("it reads otherwise", func() bool { return s.win.shown.message(id).Text == "see you at eight" })
	if c.Text != "half a thought" {
		t.Errorf("what was being written before is %q", c.Text)
	}
	if r := s.win.list.rows[s.win.list.find(id)]; r.clock == textOfClock(s.win.shown.message(id).Time.Local()) {
		t.Errorf("the row does not say that it was edited: %+v", r)
	}
	if d := n.changes(); len(d) != 1 || d[0].Kind != chat.KindEdited || d[0].ReplyTo != id {
		t.Errorf("sent %+v", d)
	}
}

func TestOnlyWhoMayIsOfferedToEditAndToDelete(t *testing.T) {
	n, s := inRooms(t)
	s.win.composer.fill("mine")
	press(s.win.composer, fyne.KeyReturn)
	s.until("it is sent", func() bool { m := s.win.shown.messages; return m[len(m)-1].Text == "mine" })
	mine := s.win.shown.messages[len(s.win.shown.messages)-1].ID
	others := slices.IndexFunc(s.win.shown.messages, func(m chat.Message) bool { return !m.Mine && m.Kind.Said() })
	theirs := s.win.shown.messages[others].ID
	for _, admin := range []bool{false, true} {
		s.change(n, func(r *chat.Room) { r.Admin = admin })
		s.until("the rights", func() bool { return s.room(s.win.shown.room).Admin == admin })
		own, other := menuLabels(s.win.changeItems(s.win.shown.message(mine))), menuLabels(s.win.changeItems(s.win.shown.message(theirs)))
		if !slices.Equal(own, []string{textReact, textEdit, textPin}) {
			t.Errorf("admin %t: for an own message %q", admin, own)
		}
		s.win.list.several.OnDelete([]chat.Message{*s.win.shown.message(theirs)})
		if offered := len(onTop[*toggle](s)) > 0; offered != admin || !s.reads(textDeleteForMe) {
			t.Errorf("admin %t: for everybody is offered %t, with %q", admin, offered, s.words())
		}
		s.press(textCancel)
		if !slices.Equal(other, []string{textReact, textPin}) {
			t.Errorf("admin %t: for another's message %q", admin, other)
		}
	}
	s.win.startReply(s.win.shown.message(mine))
	s.win.list.several.OnDelete([]chat.Message{*s.win.shown.message(mine)})
	s.until("the question", s.sheetOpen)
	if !s.reads("“You: mine”") || s.reads(textDeleteFiles) {
		t.Errorf("the question does not say which message is meant: %q", s.words())
	}
	s.press(textDelete)
	s.until("it is deleted", func() bool { m := s.win.shown.message(mine); return m.Deleted() })
	if s.win.reply.to.id != "" {
		t.Error("what is being written still answers it")
	}
	if r := s.win.list.rows[s.win.list.find(mine)]; r.note != textDeleted || r.body != "" || s.win.changeItems(s.win.shown.message(mine)) != nil {
		t.Errorf("a deleted message is %+v", r)
	}
}
