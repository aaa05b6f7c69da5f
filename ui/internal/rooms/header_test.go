package rooms

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
)

func TestTheHeaderCountsThePhonesOfAnotherComputerAsOnline(t *testing.T) {
	test.NewTempApp(t)
	other := chat.Member{State: chat.PeerConnected, People: []chat.Person{{ID: "k", Phone: true, Away: true}, {ID: "l", Phone: true, Elsewhere: true}}}
	h := NewHeader()
	h.Set(chat.Room{State: chat.Joined, Members: 2, Online: 2, Phones: 2}, roomtext.CountRemotePhones([]chat.Member{{Self: true}, other}))
	if got := h.state(); got != "4 members, 3 online" {
		t.Errorf("the header says %q", got)
	}
}
