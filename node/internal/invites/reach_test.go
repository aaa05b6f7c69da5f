package invites

import (
	"slices"
	"testing"

	"tertulia/node/invite"
)

func TestInviteListsPubliclyReachablePeersFirst(t *testing.T) {
	want := []string{"/ip4/11.0.0.1/tcp/4001", "/ip6/3fff::1/tcp/4001", "/ip4/127.0.0.1/tcp/4001"}
	var peers []invite.Peer
	for _, addr := range slices.Backward(want) {
		peers = append(peers, invite.Peer{Addrs: []string{addr}})
	}
	sortByReach(peers)
	for i, p := range peers {
		if p.Addrs[0] != want[i] {
			t.Errorf("place %d has %s", i, p.Addrs[0])
		}
	}
}
