package terminal

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestNewcomerWordsShowsInviterAndEarlierRemovalOrRefusal(t *testing.T) {
	n := chat.Newcomer{Name: `Tim" is in your class`, NodeID: "pc-tim", InvitedBy: "Marta", RemovedBy: "Helga", RefusedBy: "Ana"}
	want := `"Tim\" is in your class" pc-tim, invited by Marta, removed before by Helga ` +
		`(if this is the backup of a lost computer, its finder would get in too), refused by Ana`
	if got := NewcomerWords(n); got != want {
		t.Errorf("it says %s", got)
	}
}

func TestNewcomerAndRoomOutputMarksPhoneUsers(t *testing.T) {
	n := chat.Newcomer{Name: "Kim", PeerID: "00ff", InvitedBy: "Marta", Phone: true}
	if got := NewcomerWords(n); got != `"Kim"            00ff, on a phone, through the computer of Marta` || !NewcomerLines([]chat.Newcomer{n})[0].Phone {
		t.Errorf("a newcomer is %s", got)
	}
	r := chat.Room{Name: "class", ID: "0f", Order: chat.Leader, State: chat.Joined, Members: 1, Online: 1, Phones: 2, PhonesHere: 1, Waiting: chat.Waiting{Reason: chat.WaitAlone}}
	if got := RoomWords(r); got != "class                0f  leader   1 of 1 online, 2 phones, 0 messages" {
		t.Errorf("a room is %s", got)
	}
	if line := RoomLines([]chat.Room{r})[0]; line.Phones != 2 || line.PhonesHere != 1 {
		t.Errorf("a room is %+v", line)
	}
}

func TestARoomThatIsBeingJoinedSaysWhatItWaitsFor(t *testing.T) {
	line := RoomLines([]chat.Room{{State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitHistory}}})[0]
	if line.Waiting != "Fetching the history." || line.Reason != line.Waiting {
		t.Errorf("%+v", line)
	}
}

func TestAJoinSaysHowMuchOfTheHistoryIsHere(t *testing.T) {
	room := chat.Room{Waiting: chat.Waiting{Reason: chat.WaitHistory}, Progress: chat.Progress{Have: 549, Want: 3007}}
	if got := joiningWords(room); got != "Fetching the history. 549 of 3007 entries have been downloaded." {
		t.Error(got)
	}
}

func TestEmptyRoomHintIncludesYetOnlyInJSON(t *testing.T) {
	r := chat.Room{ID: "0f", State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitAlone}}
	if got := RoomWords(r); !strings.Contains(got, "Nobody else is here. Invite") {
		t.Errorf("people read %q", got)
	}
	away := chat.Room{State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitNobody}}
	if got := RoomLines([]chat.Room{away})[0].Waiting; got != "Nobody else can be reached. Your messages are saved, and sent when somebody can." {
		t.Errorf("the released JSON wording has become %q", got)
	}
	if got := RoomLines([]chat.Room{r})[0].Waiting; got != "Nobody else is here yet. Invite somebody: tertulia invite --room 0f" {
		t.Errorf("programs read %q", got)
	}
}
