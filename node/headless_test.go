package node

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

// These tests are about nodes whose person has chosen no name, as is usual without a window.

func TestOwnMessagesAreNotUnreadWithoutAChosenName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		for _, d := range []chat.Draft{{Username: "Ana", Text: "mine"}, {Username: "Cron", Text: "done", Bot: true}} {
			d.Room = lobby
			must(0, a.JoinUser(t.Context(), lobby, d.Username))(t)
			a.untilFinal(must(a.Send(t.Context(), d))(t).ID)
		}
		if r := a.state(lobby); r.Unread != 1 || r.FirstUnread != r.Last.ID {
			t.Errorf("%d are unread from %s on, want only the message of the bot", r.Unread, r.FirstUnread)
		}
	})
}

func TestMemberTitleSkipsUserWhoLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		must(0, a.JoinUser(t.Context(), lobby, "root"))(t)
		must(0, a.JoinUser(t.Context(), lobby, "Ana"))(t)
		must(0, a.LeaveUser(t.Context(), lobby, "root"))(t)
		listed := func() bool {
			return slices.ContainsFunc(must(b.Members(t.Context(), lobby))(t), func(m chat.Member) bool { return m.Title == "Ana" })
		}
		b.until("n1 is listed as Ana", listed)
		b.stop()
		b = b.again()
		b.until("also after a restart", listed)
	})
}

func TestOpenDirectErrorExplainsThatMemberNodeHasNoUser(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1", "n2")[0]
		for _, room := range []string{lobby, ""} {
			if _, err := a.OpenDirect(t.Context(), room, "Ana", "n2"); chat.CodeOf(err) != chat.CodeNotFound || !strings.Contains(err.Error(), "n2 is a member of lobby") {
				t.Errorf("in %q: %v", room, err)
			}
		}
	})
}

func TestOrderingModeIsEmptyWhileRoomIsBeingJoined(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		must(a.CreateRoom(t.Context(), lobby, chat.Leader))(t)
		link := a.invite(chat.InviteOptions{})
		a.stop()
		room := must(b.JoinRoom(t.Context(), link))(t)
		if status := must(b.Status(t.Context()))(t).Rooms[0]; room.State != chat.Joining || room.Order != "" || status.Order != "" {
			t.Errorf("it is %s, with the order %q, and %q in the status", room.State, room.Order, status.Order)
		}
		_, err := b.Room(t.Context(), room.ID[:5])
		if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.Contains(e.Hint, "6 characters") {
			t.Errorf("five characters of its id: %#v", err)
		}
	})
}
