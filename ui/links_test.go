package ui

import (
	"testing"
	"time"
)

func TestAnInviteInAMessageIsALinkWithItsName(t *testing.T) {
	link := someInvite(time.Time{})
	text := "- Come: " + link + ", **all** of you!\n" + link + " again, and tertulia:abcdefgh0123"
	passages := passagesOf(text)
	shown := nameInvites(text, passages)
	if want := "- Come: Invite to “Book circle”, **all** of you!\nInvite to “Book circle” again, and tertulia:abcdefgh0123"; shown != want {
		t.Fatalf("it reads %q, want %q", shown, want)
	}
	links := 0
	for _, p := range passages {
		if got := shown[p.at : p.at+len(p.text)]; got != p.text {
			t.Errorf("a line stands at %q, and reads %q", got, p.text)
		}
		for _, s := range p.spans {
			if got := shown[s.at : s.at+len(s.text)]; got != s.text {
				t.Errorf("%q stands at %q", s.text, got)
			}
			if s.link == link {
				links++
			}
		}
	}
	if links != 2 {
		t.Errorf("%d invites can be clicked, want 2", links)
	}
	if got := oneLine("Join " + link); got != "Join Invite" {
		t.Errorf("in a list it reads %q", got)
	}
}
