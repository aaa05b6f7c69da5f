package use

import (
	"context"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/client/terminal"
)

// notTheCreator may recover a room only after it has taken the votes back.
type notTheCreator struct{ withRooms }

func (n notTheCreator) RecoverRoom(ctx context.Context, room string) error {
	if len(n.Calls()) == 0 {
		return chat.Errorf(chat.CodeForbidden, "Only the creator can.")
	}
	return n.withRooms.RecoverRoom(ctx, room)
}

func TestMailboxSettleLostRecoversRoomOfRestoredMailbox(t *testing.T) {
	for kind, args := range map[chat.RoomKind]string{"": "mailbox settle pi --lost --room lobby", chat.Direct: "mailbox settle pi --lost"} {
		n, lobby := changedLobby(t, func(r *chat.Room) {
			r.Kind, r.Waiting = kind, chat.Waiting{Reason: chat.WaitAnswer, Members: []string{"pi"}}
		})
		n.says(t, args, "--lost needs --off", "final again")
		n.Answers.View.Warnings = []chat.Warning{{Kind: chat.WarnMailboxRestored, RoomID: lobby, Members: []string{"pi"}}}
		n.says(t, "mailbox list --room lobby", "), was restored from an older backup", "), settles the order")
		if _, out, told := commands.Ask(t, n, "rooms"); !strings.Contains(told, " pi --room "+lobby[:12]+" --lost") || strings.Count(out, "an answer from") >= strings.Count(out, "\n") {
			t.Error(out, told)
		}
		status, _, _ := commands.Ask(t, notTheCreator{n}, strings.Fields(args)...)
		want := []string{"settle {Room:" + lobby + " Who:pi On:false Force:false}", "recover " + lobby, "settle {Room:" + lobby + " Who:pi On:true Force:true}"}
		if status != 0 || !slices.Equal(n.Calls(), want) {
			t.Errorf("%s: exits %d after %q", args, status, n.Calls())
		}
	}
}

func TestMailboxSettleOffLostNeedsNoRoomForDirectConversations(t *testing.T) {
	n, _ := changedLobby(t, func(r *chat.Room) { r.Kind = chat.Direct })
	n.Personal = n.OfRooms
	n.says(t, "mailbox settle pi --off --lost", "continues without pi", "--room")
	n.says(t, "mailbox settle pi --room lobby", "of the conversation with lobby", "order of lobby")
	n.says(t, "mailbox list", "will settle the order", "not a voter yet")
}

func TestMailboxRoomsListsAwaitedMembersAndOmitsAbsentLink(t *testing.T) {
	n, lobby := changedLobby(t, func(*chat.Room) {})
	n.Answers.Status.Mailbox = &chat.MailboxStatus{Rooms: []chat.KeptRoom{{ID: lobby, Votes: true}}}
	n.Answers.Status.Warnings = []chat.Warning{{Kind: chat.WarnRestored, RoomID: lobby, Members: []string{"Cy", "Di", "Ed", "Flo"}}}
	n.says(t, "mailbox rooms", "messages cannot become final at the moment", "settled by this mailbox")
	n.says(t, "mailbox rooms", "once these members have been online: Cy, Di, Ed, Flo.", "added with link")
}

func TestFullMailboxHintIncludesRoomAndQuotaFlags(t *testing.T) {
	if _, hint := terminal.WarningWords(chat.Warning{Kind: chat.WarnMailboxFull, RoomID: "ab", Members: []string{"pi"}}); !strings.Contains(hint, "--room ab --quota") || !strings.Contains(hint, "32 MiB") {
		t.Error(hint)
	}
}

func TestPendingDirectRequestShowsMailboxDeliveryState(t *testing.T) {
	pi := []chat.Mailbox{{Name: "pi"}}
	for want, r := range map[string]chat.Room{
		"if one of you has one":      {},
		"goes to the mailbox pi":     {Mailboxes: pi},
		"not reached the mailbox pi": {Mailboxes: pi, Last: &chat.Message{Kind: chat.KindText}},
		"has been delivered":         {Mailboxes: pi, Last: &chat.Message{Kind: chat.KindText, Mailed: true, Received: 2}},
		"What you write goes":        {Mailboxes: pi, Last: &chat.Message{Kind: chat.KindTimer, Mailed: true}},
		"wait at the mailbox pi":     {Mailboxes: pi, Last: &chat.Message{Kind: chat.KindText, Mailed: true}},
	} {
		r.Waiting = chat.Waiting{Reason: chat.WaitConsent, Members: []string{"Cy"}}
		if got := terminal.RoomWords(r); !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}

func TestMailboxCommandsReportConversationMissingFromMailboxBackup(t *testing.T) {
	n, id := changedLobby(t, func(r *chat.Room) { r.Kind = chat.Direct })
	n.Answers.View.Warnings = []chat.Warning{{Kind: chat.WarnMailboxDropped, Room: "Bob", RoomID: id, Members: []string{"pi"}, Enough: 1}}
	n.says(t, "mailbox settle pi --lost", "newer than its backup: Bob.", "--off")
	n.says(t, "mailbox list", "Bob: The mailbox pi no longer stores", "--off")
}
