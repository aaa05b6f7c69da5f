package invites

import (
	"slices"
	"testing"

	"tertulia/node/invite"
	"tertulia/ordering"
)

func TestInviteListsPubliclyReachablePeersFirst(t *testing.T) {
	want := []string{"/ip4/11.0.0.1/tcp/4001", "/ip6/3fff::1/tcp/4001", "/ip4/127.0.0.1/tcp/4001"}
	var peers []invite.Peer
	for _, addr := range slices.Backward(want) {
		peers = append(peers, invite.Peer{Addrs: []string{addr}})
	}
	sortByReach(peers, func(ordering.DeviceKey) bool { return false })
	for i, p := range peers {
		if p.Addrs[0] != want[i] {
			t.Errorf("place %d has %s", i, p.Addrs[0])
		}
	}
}

func TestInviteListsAKeeperBeforeOtherMembersBehindRouters(t *testing.T) {
	keeper, home := ordering.DeviceKey{1}, []string{"/ip4/192.168.0.2/tcp/4001"}
	peers := []invite.Peer{{Addrs: home}, {Addrs: home}, {Device: keeper, Addrs: home}}
	sortByReach(peers, func(d ordering.DeviceKey) bool { return d == keeper })
	if peers[0].Device != keeper {
		t.Errorf("the order is %v", peers)
	}
}
