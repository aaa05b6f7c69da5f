package node

import (
	"bytes"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/portable"
	"tertulia/ordering"
)

func (r *rig) untilPinned(ids ...string) {
	r.t.Helper()
	r.until("the pins are as they should be", func() bool {
		return slices.EqualFunc(must(r.Pins(r.t.Context(), lobby))(r.t), ids, func(m chat.Message, id string) bool { return m.ID == id })
	})
}

func (r *rig) untilFinalLine(id string) {
	r.t.Helper()
	r.until("it is final", func() bool {
		info, err := r.Info(r.t.Context(), lobby, id)
		return err == nil && info.Message.Index > 0 && r.state(lobby).FinalIndex >= info.Message.Index
	})
}

// exportHas reports whether an export of the lobby has some bytes.
func (r *rig) exportHas(what string) (has bool) {
	must(0, r.Export(r.t.Context(), lobby, true, func(object []byte) error {
		has = has || bytes.Contains(object, []byte(what))
		return nil
	}))(r.t)
	return has
}

func TestClassRoomCountsOnlyAdministratorsPins(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		teacher, pupil := nodes[0], nodes[1]
		homework, joke := teacher.say("homework").ID, teacher.say("joke").ID
		teacher.does(chat.KindPinned, homework, "")
		pupil.untilPinned(homework)
		pupil.does(chat.KindPinned, joke, "")
		teacher.untilPinned(homework, joke)
		if by := teacher.shown(joke).PinnedBy; by.Name != "n2" {
			t.Errorf("it is pinned by %+v", by)
		}
		pupil.does(chat.KindUnpinned, homework, "")
		teacher.untilPinned(joke)
		must(0, teacher.SetRule(t.Context(), lobby, chat.RuleClass, true))(t)
		for _, r := range nodes {
			if r.untilPinned(homework); !r.shown(homework).Pinned || r.shown(joke).Pinned {
				t.Errorf("%s marks other messages than it lists", r.NodeID())
			}
		}
		_, err := pupil.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindUnpinned, ReplyTo: homework})
		wantCode(t, err, chat.CodeForbidden)
	})
}

func TestDeletingPinnedMessageFreesPinSlot(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		ids := a.sayMany("note", chat.MaxPins+1)
		for _, id := range ids[1:] {
			a.does(chat.KindPinned, id, "")
		}
		_, err := a.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindPinned, ReplyTo: ids[0]})
		wantCode(t, err, chat.CodeInvalid)
		a.does(chat.KindDeleted, ids[1], "")
		a.does(chat.KindPinned, ids[0], "")
	})
}

func TestForwardedFileSurvivesDeletionOfOriginalMessage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		club, data := a.create("club").ID, randomBytes(100_000)
		file := must(a.AddFile(t.Context(), "plan.pdf", bytes.NewReader(data), chat.FileOptions{}))(t)
		first := must(a.Send(t.Context(), chat.Draft{Room: club, Username: "Eva", Text: "our plan", File: file}))(t).ID
		d := chat.Draft{Room: lobby, Forward: chat.Source{Room: club, ID: first}}
		id := must(a.Send(t.Context(), d))(t).ID
		must(a.Send(t.Context(), chat.Draft{Room: club, Username: "Eva", Kind: chat.KindDeleted, ReplyTo: first}))(t)
		a.until("the first is erased", func() bool {
			return must(a.Node.history.Row(t.Context(), must(a.rooms.Find(t.Context(), club))(t), first))(t).Line.File == nil
		})
		_, err := a.Send(t.Context(), d)
		wantCode(t, err, chat.CodeNotFound)
		b := start(t, loopback(t, "n2"))
		b.join(a.invite(chat.InviteOptions{}))
		if m := b.untilShown(id); m.Forwarded != "Eva" || m.Sender != "n1" || m.Text != "our plan" {
			t.Errorf("it came as %+v", m)
		}
		b.receives(id, data)
	})
}

func TestLocallyHiddenMessageStillSyncsToOtherMembers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		kept, data := a.say("kept").ID, randomBytes(1000)
		file := must(a.AddFile(t.Context(), "a.bin", bytes.NewReader(data), chat.FileOptions{}))(t)
		id := must(a.Send(t.Context(), chat.Draft{Room: lobby, Text: "rude", File: file, Bot: true}))(t).ID // a bot's message counts as unread
		a.does(chat.KindPinned, id, "")
		a.untilFinalLine(must(a.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: id, Text: "very rude"}))(t).ID)
		before := a.state(lobby)
		must(0, a.Hide(t.Context(), lobby, []string{id}))(t)
		a.stop()
		a = a.again()
		a.untilPinned()
		if now := a.state(lobby); now.Last.ID != kept || now.Unread != before.Unread-1 || len(a.history()) != 1 {
			t.Errorf("before %+v, now %+v", before, now)
		}
		if found := must(a.Search(t.Context(), chat.SearchQuery{Text: "rude"}))(t); len(found) > 0 || a.exportHas(`rude"`) || !a.exportHas(`kept"`) {
			t.Errorf("it is exported, or found: %+v", found)
		}
		_, err := a.Page(t.Context(), chat.PageQuery{Room: lobby, Around: id, Limit: 1}) // as for a quote
		wantCode(t, err, chat.CodeNotFound)
		finals := must(a.Finals(t.Context(), lobby, 0, 0))(t)
		if uint64(len(finals)) != before.FinalIndex || slices.ContainsFunc(finals, func(m chat.Message) bool { return m.ID != kept && m.Text != "" }) {
			t.Errorf("the final list is %+v", finals)
		}
		b := start(t, loopback(t, "n2"))
		b.join(a.invite(chat.InviteOptions{}))
		b.until("it reads the message", func() bool { return b.untilShown(id).Text == "very rude" })
		b.receives(id, data)
	})
}

func TestADeletedMessageIsNotUnread(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		gone, kept := a.say("gone").ID, a.say("kept").ID
		b.untilFinal(kept)
		before := b.state(lobby).Unread
		a.does(chat.KindDeleted, gone, "")
		b.until("one less is unread", func() bool { return b.state(lobby).Unread == before-1 })
	})
}

func TestErasedMessageLeavesNoFileKeyInExportAndNoUnknownLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		id := a.sends("a.bin", randomBytes(1000), "").ID
		a.does(chat.KindReacted, id, "👍")
		a.does(chat.KindDeleted, id, "")
		a.until("it is erased", func() bool { return must(a.Node.history.Row(t.Context(), a.inner(), id))(t).Line.File == nil })
		r := a.inner()
		v := r.View()
		line := must(portable.NewExporter(a.host.Store, v.Meta, &r.Probe().Keys.Ring, v.NameOf).Line(t.Context(), must(a.Node.history.Row(t.Context(), r, id))(t)))(t)
		if p, _ := ordering.DecodePayload(line.Signed); p.File != nil {
			t.Errorf("an export has %+v", p.File)
		}
		if finals := must(a.Finals(t.Context(), lobby, 0, 0))(t); slices.ContainsFunc(finals, func(m chat.Message) bool { return m.Kind == chat.KindUnknown }) {
			t.Errorf("the final list is %+v", finals)
		}
	})
}

func TestPinNamesItsAuthorByTheCurrentName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "Ana")[0]
		ana.says(chat.Draft{Kind: chat.KindPinned, ReplyTo: ana.says(chat.Draft{Text: "Keys are under the pot"})})
		ana.succeeds(ana.SetUsername(t.Context(), "Anabela"))
		ana.says(chat.Draft{Text: "That is me"})
		if by := must(ana.Pins(t.Context(), lobby))(t)[0].PinnedBy.Name; by != "Anabela" {
			t.Errorf("the message is pinned by %q", by)
		}
	})
}
