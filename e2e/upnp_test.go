//go:build e2e

package e2e

import (
	"slices"
	"testing"

	"tertulia/p2p"
)

func TestTheFirstInviteOfAHomeWithUPnPWorksAndSurvivesARestart(t *testing.T) {
	t.Parallel()
	w := newInternet(t)
	ana, ben, cleo := w.home("ana", upnpHome), w.home("ben", plainHome), w.home("cleo", plainHome)
	invite := ana.up("--bootstrap").Invite
	ben.up("--join", invite)
	ben.joined()
	ana.talksWith(ben, "good night")

	ana.stop()
	ana.restartRouters()
	ben.restartRouters()
	ana.up()
	ana.talksWith(ben, "good morning")
	cleo.up("--join", invite)
	cleo.joined()
}

// Only the guest has dialled so far, so the inviter must remember an address that it never used.
func TestHomesWithUPnPMeetAgainWhenTheInviterHasANewAddress(t *testing.T) {
	t.Parallel()
	w := newInternet(t)
	ana, ben := w.home("ana", upnpHome), w.home("ben", upnpHome)
	ben.up("--join", ana.up("--bootstrap").Invite)
	ben.joined()
	ben.awaitMapping()
	ana.talksWith(ben, "good night")

	stopOvernight(ana)
	ben.stop()
	ben.restartRouters()
	ana.up()
	ben.up()
	ana.talksWith(ben, "good morning")
}

func TestAMailboxAtAHomeWithUPnPReportsItsPublicAddressAtOnce(t *testing.T) {
	t.Parallel()
	addrs := *newInternet(t).home("box", upnpHome).up("--mailbox").Addrs
	if !slices.ContainsFunc(addrs, func(a string) bool { return p2p.ReachOf(a) == p2p.ReachWorld }) {
		t.Errorf("the addresses are %v", addrs)
	}
}

func TestARouterThatSpeaksOnlyPCPForwardsThePort(t *testing.T) {
	t.Parallel()
	w := newInternet(t)
	ana, ben := w.home("ana", upnpHome), w.home("ben", plainHome)
	const withoutSSDPAndNATPMP = `add rule inet filter input udp dport 1900 drop
add rule inet filter input udp dport 5351 @th,64,8 0 drop`
	run(t, withoutSSDPAndNATPMP, "ip", "netns", "exec", ana.routers[0], "nft", "-f", "-")
	ben.up("--join", ana.up("--bootstrap").Invite)
	ben.joined()
}
