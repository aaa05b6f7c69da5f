package upkeep

import (
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestDoctorAcceptsMailboxWithNoConnectedPeers(t *testing.T) {
	n := apitest.Mailboxes{Node: apitest.New(), OfRooms: []chat.Mailbox{{PeerID: "pi", Online: true}}}
	n.Answers.Status.Peers = []chat.Peer{{Title: "Eva", State: chat.PeerLeft}, {Title: "pi", PeerID: "pi", State: chat.PeerConnected}}
	if _, out, _ := commands.Ask(t, n, "doctor"); !strings.Contains(out, "reached: pi") {
		t.Error(out)
	}
	n.Answers.Status.Peers, n.Answers.Status.Mailbox = n.Answers.Status.Peers[:1], &chat.MailboxStatus{}
	if _, out, _ := commands.Ask(t, n, "doctor"); strings.Contains(out, "Nobody else") || !strings.Contains(out, "stores 0 rooms") {
		t.Error(out)
	}
}
