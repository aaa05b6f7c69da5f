package use

import (
	"context"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

type boxes = apitest.Mailboxes // as a field, it must not hide the method of that name

// withRooms is a node whose rooms are all changed, or left out if change returns false.
type withRooms struct {
	boxes
	change func(*chat.Room) bool
}

func (n withRooms) Rooms(ctx context.Context) (kept []chat.Room, err error) {
	rooms, err := n.boxes.Rooms(ctx)
	for _, r := range rooms {
		if n.change(&r) {
			kept = append(kept, r)
		}
	}
	return kept, err
}

func (n withRooms) Room(ctx context.Context, ref string) (chat.Room, error) {
	r, err := n.boxes.Room(ctx, ref)
	n.change(&r)
	return r, err
}

func (n withRooms) says(t *testing.T, args, want, unwanted string) {
	t.Helper()
	if _, out, told := commands.Ask(t, n, strings.Fields(args)...); !strings.Contains(out+told, want) || strings.Contains(out+told, unwanted) {
		t.Errorf("%s: %s%s", args, out, told)
	}
}

func changedLobby(t *testing.T, change func(*chat.Room)) (n withRooms, lobby string) {
	t.Helper()
	r, err := apitest.New().Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	return withRooms{usingMailboxes(r.ID), func(r *chat.Room) bool { change(r); return true }}, r.ID
}

func TestTheSecondSettlerIsNotWaitedForAndAMemberThatSettlesIsListed(t *testing.T) {
	n, _ := changedLobby(t, func(r *chat.Room) { r.Settlers = []string{"pi", "new"} })
	n.says(t, "mailbox settle new --room lobby --wait 1h", "only one votes", "rooms recover")
	n, _ = changedLobby(t, func(r *chat.Room) { r.Settlers = []string{"pi", "Server"} })
	n.says(t, "mailbox list", "The member Server settles the order of lobby.", "member pi")
}

func TestOneCommandLeavesAPersonsLostMailboxBehind(t *testing.T) {
	n, lobby := changedLobby(t, func(r *chat.Room) { r.Kind = chat.Notes })
	n.Personal = n.OfRooms[:1]
	n.says(t, "mailbox remove pi", " pi --lost", "goes on")
	n.says(t, "mailbox remove pi --lost", "goes on without pi", "--room")
	if calls := n.Calls(); calls[len(calls)-1] != "recover "+lobby {
		t.Error(calls)
	}
	n.says(t, "mailbox remove srv --lost", "no such mailbox", "goes on")
}

func TestWarningsOfMailboxesNameTheCommandThatHelps(t *testing.T) {
	n, lobby := changedLobby(t, func(*chat.Room) {})
	n.Answers.Status.Warnings = []chat.Warning{{Kind: chat.WarnMailboxAway, RoomID: lobby, Members: []string{"srv"}, Admin: true, Member: true}}
	n.says(t, "status", " srv --room "+lobby[:12]+" --off --lost", "mailbox remove")
	n.Answers.Status.Warnings = []chat.Warning{{Kind: chat.WarnMailboxDropped, RoomID: lobby, Members: []string{"pi"}}}
	n.says(t, "status", "mailbox pi, online, does not keep the room any more", "pi, away")
}

func TestAMailboxGetsTheHintsOfAMailbox(t *testing.T) {
	n := withRooms{apitest.Mailboxes{Node: apitest.New()}, func(*chat.Room) bool { return false }}
	n.Answers.Status = chat.Status{Mailbox: &chat.MailboxStatus{Rooms: []chat.KeptRoom{{ID: "ab"}}}, Warnings: []chat.Warning{{Kind: chat.WarnMailboxFull, RoomID: "ab"}}}
	n.says(t, "invite", "tertulia mailbox rooms", "rooms join")
	n.says(t, "mailbox list", "tertulia mailbox rooms", "mailbox add")
	n.says(t, "status", "--room ab --quota SIZE", "other computer")
}
