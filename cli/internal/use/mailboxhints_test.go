package use

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/node/invite"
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

func TestMailboxSettleDoesNotWaitForSecondSettlerAndListShowsSettlingMember(t *testing.T) {
	n, _ := changedLobby(t, func(r *chat.Room) { r.Settlers = []string{"pi", "new"} })
	n.says(t, "mailbox settle new --room lobby --wait 1h", "only one of them is a voter", "rooms recover")
	n, _ = changedLobby(t, func(r *chat.Room) { r.Settlers = []string{"pi", "Server"} })
	n.says(t, "mailbox list", "The member Server settles the order of lobby.", "member pi")
}

func TestMailboxRemoveLostRecoversPrivateRooms(t *testing.T) {
	n, lobby := changedLobby(t, func(r *chat.Room) { r.Kind = chat.Notes })
	n.Personal = n.OfRooms[:1]
	n.says(t, "mailbox remove pi", " pi --lost", "continues without")
	n.says(t, "mailbox remove pi --lost", "continues without pi", "--room")
	if calls := n.Calls(); calls[len(calls)-1] != "recover "+lobby {
		t.Error(calls)
	}
	n.says(t, "mailbox remove srv --lost", "no such mailbox", "continues without")
}

func TestWarningsOfMailboxesNameTheCommandThatHelps(t *testing.T) {
	n, lobby := changedLobby(t, func(*chat.Room) {})
	n.Answers.Status.Warnings = []chat.Warning{{Kind: chat.WarnMailboxAway, RoomID: lobby, Members: []string{"srv"}, Admin: true, Member: true, Time: time.Hour}}
	n.says(t, "status", " srv --room "+lobby[:12]+" --off --lost", "mailbox remove")
	n.Answers.Status.Warnings = []chat.Warning{{Kind: chat.WarnMailboxDropped, RoomID: lobby, Members: []string{"pi"}}}
	n.says(t, "status", "mailbox pi, online, no longer stores the room", "pi, no contact")
}

func TestCommandsOnMailboxNodeShowMailboxSpecificHints(t *testing.T) {
	n := withRooms{apitest.Mailboxes{Node: apitest.New()}, func(*chat.Room) bool { return false }}
	n.Answers.Status = chat.Status{Mailbox: &chat.MailboxStatus{Rooms: []chat.KeptRoom{{ID: "ab"}}}, Warnings: []chat.Warning{{Kind: chat.WarnMailboxFull, RoomID: "ab"}}}
	n.says(t, "invite", "tertulia mailbox rooms", "rooms join")
	n.says(t, "mailbox list", "tertulia mailbox rooms", "mailbox add")
	n.says(t, "status", "--room ab --quota SIZE", "other computer")
}

func TestOfflineMailboxHintsSuggestNewLinkBeforeLostFlag(t *testing.T) {
	n, lobby := changedLobby(t, func(*chat.Room) {})
	away := chat.Warning{Kind: chat.WarnMailboxAway, RoomID: lobby, Members: []string{"pi"}, Admin: true, Time: time.Minute}
	n.Answers.Status.Warnings = []chat.Warning{away}
	n.says(t, "status", "new link", "--lost")
	n.says(t, "rooms recover lobby", "--lost", "does not need")
	n.says(t, "mailbox list --room lobby", "add its new link", "--lost")
	n.Answers.Status.Warnings[0].Time, n.Answers.Status.Warnings[0].DNSName = time.Hour, "pi.test"
	n.says(t, "status", "pi.test is looked up", "another address")
	n.says(t, "status", "--lost", "another address")
	n.Answers.Status.Warnings[0].Kind = chat.WarnMailboxUnreached
	n.says(t, "status", " LINK --room "+lobby[:12], "--lost")
}

func TestFullMailboxWarningGivesOneCauseAndSaysFinalityStops(t *testing.T) {
	n, lobby := changedLobby(t, func(*chat.Room) {})
	full := chat.Warning{Kind: chat.WarnMailboxFull, RoomID: lobby, Members: []string{"pi"}, Shortage: chat.ShortOfDisk}
	n.Answers.Status.Warnings = []chat.Warning{full}
	n.says(t, "status", "its disk is nearly full", "quota")
	full.Shortage, full.Enough = chat.ShortOfQuota, 1
	n.Answers.View.Warnings = []chat.Warning{full}
	n.says(t, "mailbox list", "--quota SIZE", "disk")
	n.says(t, "mailbox list", "no messages can become final until it has space", ", settles the order")
}

func TestMailboxListDoesNotClaimDroppedOrRestoredMailboxSettles(t *testing.T) {
	n, id := changedLobby(t, func(r *chat.Room) { r.Kind = chat.Direct })
	n.Personal = n.OfRooms[:1]
	for _, kind := range []chat.WarningKind{chat.WarnMailboxDropped, chat.WarnMailboxRestored} {
		n.Answers.View.Warnings = []chat.Warning{{Kind: kind, RoomID: id, Members: []string{"pi"}, Enough: 1}}
		n.says(t, "mailbox list", "devices, cannot make messages final in some conversations", "devices, settles")
	}
}

func TestMailboxAddLostRemovesAndRecoversBeforeReadding(t *testing.T) {
	n, lobby := changedLobby(t, func(*chat.Room) {})
	link := invite.Mailbox{Username: "pi", Secret: "s"}
	n.says(t, "mailbox add "+link.String()+" --room lobby --lost", "is not a mailbox for lobby", "continues without")
	n.OfRooms[0].PeerID = link.PeerID()
	n.says(t, "mailbox add "+link.String()+" --room lobby --settle --lost", "is still a mailbox", "omit --lost")
	if calls := n.Calls(); len(calls) != 3 || !strings.HasPrefix(calls[0], "remove mailbox pi") || calls[1] != "recover "+lobby || !strings.Contains(calls[2], "Settle:true") {
		t.Error(calls)
	}
}

func TestReadMailboxLinkFindsLinkAmongLinesWithoutWaitingForEOF(t *testing.T) {
	link := invite.Mailbox{Username: "pi", Secret: "s"}
	for _, text := range []string{mailboxLinkWords(chat.MailboxLink{ID: "ab", Link: link.String()}), "\nHere:\n" + link.String()[:40] + "\n" + link.String()[40:]} {
		in := io.MultiReader(strings.NewReader(text+"\n"), iotest.ErrReader(errors.New("it waits for more")))
		got, err := readMailboxLink(t.Context(), command.Env{In: in}, "-")
		if l, _ := invite.ParseMailbox(got); err != nil || l.Secret != link.Secret {
			t.Errorf("%q is read as %q, %v", text, got, err)
		}
	}
}
