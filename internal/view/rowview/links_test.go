package rowview

import (
	"testing"
	"time"

	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
)

func TestInviteInMessageIsShownAsLinkWithRoomName(t *testing.T) {
	link := fakenode.SomeInvite(time.Time{})
	text := "- Come: " + link + ", **all** of you!\n" + link + " again, and tertulia:abcdefgh0123"
	passages := markup.Parse(text)
	shown := NameInvites(locale.English, text, passages)
	if want := "- Come: Invite to “Book circle”, **all** of you!\nInvite to “Book circle” again, and tertulia:abcdefgh0123"; shown != want {
		t.Fatalf("it reads %q, want %q", shown, want)
	}
	links := 0
	for _, p := range passages {
		if got := shown[p.At : p.At+len(p.Text)]; got != p.Text {
			t.Errorf("a line stands at %q, and reads %q", got, p.Text)
		}
		for _, s := range p.Spans {
			if got := shown[s.At : s.At+len(s.Text)]; got != s.Text {
				t.Errorf("%q stands at %q", s.Text, got)
			}
			if s.Link == link {
				links++
			}
		}
	}
	if links != 2 {
		t.Errorf("%d invites can be clicked, want 2", links)
	}
	if got := OneLine(locale.English, "Join "+link); got != "Join Invite link" {
		t.Errorf("in a list it reads %q", got)
	}
}
