package terminal

import (
	"testing"

	"tertulia/chat"
)

func TestANewcomerIsDescribedWithItsPast(t *testing.T) {
	n := chat.Newcomer{Name: `Tim" is in your class`, NodeID: "pc-tim", InvitedBy: "Marta", RemovedBy: "Helga", RefusedBy: "Ana"}
	want := `"Tim\" is in your class" pc-tim, invited by Marta, removed before by Helga, refused by Ana`
	if got := NewcomerWords(n); got != want {
		t.Errorf("it says %s", got)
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
	if got := joiningWords(room); got != "Fetching the history. 549 of 3007 entries are here." {
		t.Error(got)
	}
}
