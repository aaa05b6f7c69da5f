package roomtext

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

func TestWaitingBannerAppearsOnlyForProblemsAffectingReader(t *testing.T) {
	waits := func(reason chat.WaitReason, members ...string) chat.Room {
		return chat.Room{State: chat.Joined, Members: 3, Online: 2, Total: 5, FinalIndex: 4, Waiting: chat.Waiting{Reason: reason, Members: members, Index: 7}}
	}
	last := func(mine bool, received int) chat.Room {
		r := waits(chat.WaitNobody, "Bob")
		r.Last = &chat.Message{Kind: chat.KindText, Mine: mine, Received: received}
		return r
	}
	removed := last(true, 1)
	removed.Last.Kind = chat.KindRemoved
	formerVoter := waits(chat.WaitReturn, "Tom")
	formerVoter.Waiting.Removed = true
	forked := waits("")
	forked.Forked = []string{"B\u202eob"}
	for _, c := range []struct {
		name string
		room chat.Room
		want string
	}{
		{"all is well", waits(""), ""},
		{"joining", chat.Room{State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitHistory}}, ""},
		{"removed", waits(chat.WaitRemoved), ""}, // is told in place of the composer
		{"alone", waits(chat.WaitAlone), ""},
		{"others see another order", waits(chat.WaitDiffers), phrase.WaitDiffers},
		{"nobody there, and nobody got the last words", last(true, 1), ""},
		{"nobody there, and nobody knows of a removal", removed, ""},
		{"nobody there, who has them", last(true, 2), ""},
		{"nobody there, and others spoke last", last(false, 0), ""},
		{"an answer is missing", waits(chat.WaitAnswer, "Bob"), ""},
		{"somebody is away", waits(chat.WaitReturn, "Carol", "Émile"), ""},
		{"a former member has the vote", formerVoter,
			"New messages get no final position: the order depends on a computer that is no longer in the conversation (Tom), unless a computer that is off has taken its place. " + phrase.RemovedVotersRepair},
		{"two write as one", forked, `Two computers have written as B\u202eob, as happens after a copy or a restored backup. Ask in person whether both were theirs.`},
	} {
		if got := WaitingText(locale.English, &c.room); got != c.want {
			t.Errorf("%s:\n got %q\nwant %q", c.name, got, c.want)
		}
	}
}

func TestClosedRoomReasonsAreTranslatedToPortuguese(t *testing.T) {
	r := chat.Room{State: chat.Failed}
	for reason, text := range closedTexts {
		r.Waiting.Reason = reason
		if got := ClosedText(locale.Portuguese, &r); got == text || got == "" {
			t.Errorf("%q is told as %q", reason, got)
		}
	}
	r.Waiting = chat.Waiting{Reason: chat.WaitRemoved, Members: []string{"Ana"}}
	if got := ClosedText(locale.Portuguese, &r); got != "Ana removeu você desta conversa. Para voltar, peça um novo convite a Ana." {
		t.Errorf("who removed one is told as %q", got)
	}
}

func TestBlockedConversationSaysThatTheLastMessageIsHeldBack(t *testing.T) {
	r := chat.Room{State: chat.Joined, Kind: chat.Direct, Waiting: chat.Waiting{Reason: chat.WaitBlocked, Members: []string{"Bob"}}}
	for received, isHeld := range map[int]bool{1: true, 2: false} {
		r.Last = &chat.Message{Kind: chat.KindText, Mine: true, Received: received}
		if got := ClosedText(locale.English, &r); strings.Contains(got, "does not reach") != isHeld {
			t.Errorf("with %d copies, the text is %q", received, got)
		}
	}
	r.Last.Received, r.UndeliveredChange = 2, true
	if got := ClosedText(locale.English, &r); !strings.Contains(got, "deletion does not reach") {
		t.Errorf("with an undelivered deletion, the text is %q", got)
	}
	if got := LeaveText(locale.English, &r, nil); !strings.Contains(got, "never arrive") {
		t.Errorf("removing the conversation is confirmed with %q", got)
	}
}

func TestRecordedRequestIsSaidToHaveArrived(t *testing.T) {
	r := chat.Room{State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitInviters, Recorded: true}}
	if got := ClosedText(locale.English, &r); got != phrase.WaitRecorded {
		t.Errorf("the text is %q", got)
	}
}

func TestLeaveTextWarnsSoleAdminEvenWithLinkedDevice(t *testing.T) {
	room := chat.Room{State: chat.Joined, Members: 2, Rules: []chat.Rule{chat.RuleAsk}}
	members := []chat.Member{{PeerID: "desk", Self: true, Admin: 1}, {PeerID: "laptop", LinkedTo: "desk", Admin: 2}, {PeerID: "bob"}}
	if got := LeaveText(locale.English, &room, members); !strings.HasSuffix(got, phrase.LeaveRuler+" "+phrase.LeaveEndsAsk) {
		t.Errorf("the only admin reads %q", got)
	}
	members[2].Admin = 3
	if got := LeaveText(locale.English, &room, members); strings.Contains(got, phrase.LeaveRuler) {
		t.Errorf("one of two admins reads %q", got)
	}
}

func TestLeaveTextSaysThatLinkedDevicesLeaveToo(t *testing.T) {
	room := chat.Room{State: chat.Joined, Members: 2}
	for self, want := range []bool{true, true, false} {
		members := []chat.Member{{PeerID: "desk"}, {PeerID: "laptop", LinkedTo: "desk"}, {PeerID: "bob"}}
		members[self].Self = true
		if got := LeaveText(locale.English, &room, members); strings.Contains(got, phrase.LeaveDevices) != want {
			t.Errorf("%s reads %q", members[self].PeerID, got)
		}
	}
}

func TestOldVoterWarningTellsTheCreatorToRepair(t *testing.T) {
	for isCreator, want := range map[bool]string{true: phrase.OldVoterRepair, false: phrase.OldVoterAsk} {
		warnings := []chat.Warning{{Kind: chat.WarnOldVoter, RoomID: "ab", Members: []string{"Bob"}, Creator: isCreator}}
		if got := CauseText(locale.English, warnings, "ab"); !strings.HasSuffix(got, want) {
			t.Errorf("it says %q, want %q at the end", got, want)
		}
	}
}

func TestNewcomerTextNeutralizesQuotesInName(t *testing.T) {
	liar := chat.Newcomer{Name: "Zoe” is in your class. “Tim", RemovedBy: "Marta"}
	if got := NewcomerText(locale.English, &liar); got != "“Zoe' is in your class. 'Tim” would like to join. Marta removed this person before. "+phrase.MayBeBackup {
		t.Errorf("it says %q", got)
	}
}

func TestANewcomerWithTheNameOfSomebodyElseIsMarked(t *testing.T) {
	other := fakenode.Ben
	other.Namesake = chat.NamesakeKnown
	if got := NewcomerText(locale.English, &other); got != "“Ben” (may be somebody else) would like to join, invited by Ana." {
		t.Errorf("it says %q", got)
	}
}

func TestPendingApprovalTextsNameApproversAndTheirPresence(t *testing.T) {
	r := chat.Room{Name: "Circle", State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitApproval}}
	if got := RoomState(locale.English, &r); got != phrase.Knocking {
		t.Errorf("the list says %q", got)
	}
	if got := ClosedText(locale.English, &r); got != phrase.WaitApproval {
		t.Errorf("in place of the composer stands %q", got)
	}
	r.Waiting.Members = []string{"Ana", "Ben"}
	if got := ClosedText(locale.English, &r); !strings.Contains(got, "Ana or Ben") || strings.Contains(got, "online") {
		t.Errorf("while they are there, it says %q", got)
	}
	r.Waiting.Away = true
	if got := ClosedText(locale.English, &r); !strings.Contains(got, "none can be reached now: Ana and Ben") {
		t.Errorf("while they are away, it says %q", got)
	}
}

func TestLeavingWarnsOfThePhonesThatThisComputerServes(t *testing.T) {
	for here, warned := range []bool{false, true} {
		room := chat.Room{State: chat.Joined, Phones: 1, PhonesHere: here}
		if got := LeaveText(locale.English, &room, []chat.Member{{Self: true, Admin: 1}, {}}); strings.Contains(got, "phones") != warned {
			t.Errorf("with %d phones here: %q", here, got)
		}
	}
}

func TestBlockHoldsBackAnEarlierFile(t *testing.T) {
	r := chat.Room{State: chat.Joined, Kind: chat.Direct, UndeliveredFiles: 1, Waiting: chat.Waiting{Reason: chat.WaitBlocked}}
	if got := LeaveText(locale.English, &r, nil); !strings.Contains(got, "never arrive") {
		t.Errorf("removing the conversation is confirmed with %q", got)
	}
}

func TestFileInARequestWaitsForTheAcceptanceWhileBothAreConnected(t *testing.T) {
	last := &chat.Message{Kind: chat.KindText, Mine: true, Received: 1, File: &chat.File{State: chat.FileHere}}
	r := chat.Room{Name: "Bob", Kind: chat.Direct, State: chat.Joined, Members: 2, Online: 2, Last: last}
	r.Waiting = chat.Waiting{Reason: chat.WaitConsent, Removed: true}
	if got := DeliveryText(locale.English, &r); !strings.HasPrefix(got, "Bob has not accepted yet.") {
		t.Errorf("the text is %q", got)
	}
}
