package node

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
)

// servingApart returns Ana's and Bea's stopped nodes, and a code with which the phone user Kim can visit either.
func servingApart(t *testing.T) ([]*rig, chat.PhoneAddress) {
	t.Helper()
	nodes := hosts(t, "Ana", "Bea")
	code := nodes[0].openPhones()
	nodes[1].untilShown(nodes[0].visit(passOf(code, 1, "Kim")).say("hello").ID)
	nodes[1].openPhones()
	time.Sleep(meetingTime)
	switchOff(nodes...)
	return nodes, code
}

// resentApart returns the nodes of servingApart. Kim has handed the same texts to both while they were apart, and
// act has run at one of them, with the ids of its copies.
func resentApart(t *testing.T, actor int, texts []string, act func(at *rig, kim *phone, ids []string)) []*rig {
	t.Helper()
	nodes, code := servingApart(t)
	for i, r := range nodes {
		r.workAlone(func() {
			kim := r.visit(passOf(code, 1, ""))
			var ids []string
			for _, text := range texts {
				ids = append(ids, must(r.Send(kim.ctx, chat.Draft{Room: lobby, Text: text, ClientID: text}))(t).ID)
			}
			if i == actor {
				act(r, kim, ids)
			}
		})
	}
	return nodes
}

// onlyMessage returns the one message of r that has a client id.
func (r *rig) onlyMessage(clientID string) chat.Message {
	r.t.Helper()
	found := slices.DeleteFunc(r.history(), func(m chat.Message) bool { return m.ClientID != clientID })
	if len(found) != 1 {
		r.t.Fatalf("%s shows %q %d times: %q", r.NodeID(), clientID, len(found), r.list())
	}
	return found[0]
}

func TestChangesAndRepliesToEitherCopyOfAResentMessageCount(t *testing.T) {
	t.Parallel()
	for actor := range 2 { // one of the two has the copies that end up hidden
		inVirtualTime(t, func(t *testing.T) {
			var answered string
			texts := []string{"come at 3", "code 4711", "lunch?", "spam"}
			nodes := resentApart(t, actor, texts, func(at *rig, kim *phone, ids []string) {
				answered = ids[2]
				must(at.Send(kim.ctx, chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: ids[0], Text: "come at 8"}))(t)
				must(at.Send(kim.ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: ids[1]}))(t)
				for _, d := range []chat.Draft{
					{Text: "yes", ClientID: "answer"},
					{Kind: chat.KindReacted, Text: "👍"},
					{Kind: chat.KindPinned},
				} {
					d.Room, d.ReplyTo = lobby, answered
					must(at.Send(t.Context(), d))(t)
				}
				at.succeeds(at.Hide(t.Context(), lobby, ids[3:]))
			})
			switchOn(nodes...)
			caughtUp(nodes...)
			time.Sleep(meetingTime)
			for _, r := range nodes {
				if m := r.onlyMessage("come at 3"); m.Text != "come at 8" {
					t.Errorf("%s shows the edited message as %q", r.NodeID(), m.Text)
				}
				deleted := r.onlyMessage("code 4711")
				if stored := must(r.Node.history.Row(t.Context(), r.inner(), deleted.ID))(t); !deleted.Deleted() || !stored.Line.Empty() {
					t.Errorf("%s shows the deleted message as %q, and stores %q", r.NodeID(), deleted.Text, stored.Line.Text)
				}
				question := r.onlyMessage("lunch?")
				if to := r.onlyMessage("answer").ReplyTo; to != question.ID || question.Replies != 1 || len(question.Reactions) != 1 {
					t.Errorf("at %s, the answer refers to %s, and the question is %+v", r.NodeID(), to, question)
				}
				if pins := must(r.Pins(t.Context(), lobby))(t); len(pins) != 1 || pins[0].ID != question.ID {
					t.Errorf("%s has the pins %+v", r.NodeID(), pins)
				}
				around := must(r.Page(t.Context(), chat.PageQuery{Room: lobby, Around: answered, Limit: 1}))(t)
				if got := around.Messages[0]; got.ID != question.ID {
					t.Errorf("at %s, the id %s leads to %q", r.NodeID(), answered, got.Text)
				}
			}
			if slices.ContainsFunc(nodes[actor].history(), func(m chat.Message) bool { return m.Text == "spam" }) {
				t.Error("the message that was deleted on this computer is back")
			}
		})
	}
}

func TestImportAppliesChangesToEitherCopyOfAResentMessage(t *testing.T) {
	t.Parallel()
	for actor := range 2 {
		inVirtualTime(t, func(t *testing.T) {
			nodes := resentApart(t, actor, []string{"come at 3"}, func(at *rig, kim *phone, ids []string) {
				must(at.Send(kim.ctx, chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: ids[0], Text: "come at 8"}))(t)
			})
			switchOn(nodes...)
			caughtUp(nodes...)
			ana := nodes[0]
			archive, _, err := ana.Import(t.Context(), "copy", bytes.NewReader(bytes.Join(ana.exported(lobby), []byte("\n"))))
			ana.succeeds(err)
			var texts []string
			for _, m := range must(ana.Page(t.Context(), chat.PageQuery{Room: archive.ID, Limit: chat.MaxPage}))(t).Messages {
				texts = append(texts, m.Text)
			}
			if !slices.Contains(texts, "come at 8") || slices.Contains(texts, "come at 3") {
				t.Errorf("the archive shows %q", texts)
			}
		})
	}
}

func TestMinutesVerifyAfterEitherCopyOfAResentMessageWasDeleted(t *testing.T) {
	t.Parallel()
	for actor := range 2 {
		inVirtualTime(t, func(t *testing.T) {
			nodes := resentApart(t, actor, []string{"welcome", "code 4711"}, func(at *rig, kim *phone, ids []string) {
				must(at.Send(kim.ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: ids[1]}))(t)
			})
			switchOn(nodes...)
			caughtUp(nodes...)
			time.Sleep(meetingTime)
			ana := nodes[0]
			first := ana.onlyMessage("welcome").ID
			id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: first, Conversation: true})
			caughtUp(nodes...)
			nodes[1].succeeds(nodes[1].move(id, chat.Move{Do: chat.DoSign}))
			caughtUp(nodes...)
			if text := must(minutes.Verify(ana.minutesAs(id, chat.MinutesPage)))(t).Text(); strings.Contains(text, "4711") {
				t.Errorf("the minutes say:\n%s", text)
			}
		})
	}
}

func TestPhoneUsersRenameIsShownOnceAlthoughEachMemberWritesIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, code := servingApart(t)
		for _, r := range nodes {
			r.workAlone(func() { r.visit(passOf(code, 1, "Kimberly")) })
		}
		switchOn(nodes...)
		caughtUp(nodes...)
		ana := nodes[0]
		if renames := ana.phoneLines(chat.KindRenamed); len(renames) != 1 {
			t.Errorf("the lines are %q", ana.list())
		}
		for _, name := range []string{"Kim", "Kimberly"} {
			ana.visit(passOf(code, 1, name))
		}
		if got := ana.phonesAt(ana); !slices.Equal(got, []string{"Kimberly"}) {
			t.Errorf("after the same rename was made again, the phone users are %q", got)
		}
	})
}
