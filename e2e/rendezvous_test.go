//go:build e2e

package e2e

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

// friendsAtHome returns two nodes with --internet that have met in the lobby by a link alone.
func friendsAtHome(t *testing.T, inviter, guest homeKind) (ana, ben *home) {
	t.Helper()
	w := newInternet(t).withDHT(smallDHT)
	ana, ben = w.home("ana", inviter), w.home("ben", guest)
	ben.upWithDHT("--join", ana.upWithDHT("--bootstrap").Invite)
	ben.joined()
	ana.talksWith(ben, "hello")
	return ana, ben
}

// stopOvernight stops the nodes, and gives their homes new addresses.
func stopOvernight(homes ...*home) {
	for _, h := range homes {
		h.stop()
		h.changeIP()
	}
}

func TestTwoHomesMeetByALinkAndAgainAtNewAddresses(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	photo := randomFile(t, 300<<10)
	ben.saves(ben.name, "lobby", ana.shares(ana.name, "lobby", photo, "a photo"), photo)

	stopOvernight(ana, ben)
	ana.upWithDHT()
	ben.upWithDHT()
	ana.talksWith(ben, "good morning")
}

func TestHomesWithDifficultRoutersMeetByALinkAndAgainAtNewAddresses(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ inviter, guest homeKind }{
		{carelessHome, carelessHome},
		{doubleHome, carelessHome},
		{ipv6Home, ipv6Home},
		{plainHome, randomHome},
		{randomHome, doubleHome},
		{randomHome, upnpHome},
	} {
		t.Run(pairName(c.inviter, c.guest), func(t *testing.T) {
			t.Parallel()
			ana, ben := friendsAtHome(t, c.inviter, c.guest)
			stopOvernight(ana, ben)
			ana.upWithDHT()
			ben.upWithDHT()
			ana.talksWith(ben, "good morning")
		})
	}
}

func TestAHomeIsFoundAgainWhenItsAddressChangesWhileTheNodeRuns(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	ana.changeIP()
	ana.talksWith(ben, "still here")
}

func TestANewcomerAndAMemberWhoWasAwayMeetWithoutTheInviter(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ member, newcomer homeKind }{
		{plainHome, plainHome},
		{randomHome, upnpHome},
		{upnpHome, randomHome},
	} {
		t.Run(pairName(c.member, c.newcomer), func(t *testing.T) {
			t.Parallel()
			ana, ben := friendsAtHome(t, upnpHome, c.member)
			stopOvernight(ben)
			cleo := ana.world.home("cleo", c.newcomer)
			cleo.upWithDHT("--join", ana.invite())
			cleo.joined()
			ana.stop()
			ben.upWithDHT()
			cleo.talksWith(ben, "we have not met")
		})
	}
}

// goHomeFromSchool lets three nodes, which up starts, meet on one Wi-Fi. Then each moves to a home of its own.
func (w *internet) goHomeFromSchool(kind homeKind, up func(*home, ...string) line) (ana, ben, cleo *home) {
	w.t.Helper()
	school := w.newCentre()
	atSchool := func(name, address string) *home {
		laptop := w.computer(name)
		w.join(school, laptop.computer, "wifi", address)
		return laptop
	}
	ana, ben, cleo = atSchool("ana", "10.9.0.1/24"), atSchool("ben", "10.9.0.2/24"), atSchool("cleo", "10.9.0.3/24")
	invite := up(ana, append([]string{"--bootstrap"}, quick...)...).Invite
	for _, guest := range []*home{ben, cleo} {
		up(guest, append([]string{"--join", invite}, quick...)...)
		guest.joined()
	}
	for _, laptop := range []*home{ana, ben, cleo} {
		laptop.waitUntil("all vote", func() bool { return len(laptop.standing().Voters) == 3 })
	}
	for _, laptop := range []*home{ana, ben, cleo} {
		w.configure(laptop.computer, "link del wifi")
		laptop.moveInto(kind)
	}
	return ana, ben, cleo
}

func TestMembersWhoMetOnLANReconnectFromHomeViaDHT(t *testing.T) {
	t.Parallel()
	ana, ben, cleo := newInternet(t).withDHT(smallDHT).goHomeFromSchool(plainHome, (*home).upWithDHT)
	ana.talksWith(ben, "at home")
	ben.talksWith(cleo, "homework")
	ana.settles("lobby", "homework")
}

func TestADeviceAtAnotherHomeIsLinkedAndFoundAgain(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	desktop, laptop := w.home("desktop", plainHome), w.home("laptop", plainHome)
	desktop.upWithDHT("--bootstrap")
	desktop.types("Ana", "lobby", "before the link")
	laptop.upWithDHT()
	laptop.command("devices", "join", strings.TrimSpace(desktop.command("devices", "link")))
	laptop.untilRoom("lobby", "it has joined", hasJoined)
	laptop.has("lobby", "before the link")

	stopOvernight(desktop, laptop)
	desktop.upWithDHT()
	laptop.upWithDHT()
	desktop.command("rooms", "create", "morning")
	laptop.untilRoom("morning", "it has joined", hasJoined)
}

func hasJoined(r chat.Room) bool { return r.State == chat.Joined }

func TestDirectChatBetweenHomesReconnectsAfterRemovalFromSharedRoom(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	ana.command("rooms", "direct", ben.name, "--username", ana.name)
	ben.untilRoom(ana.name, "the request is here", func(r chat.Room) bool {
		return r.Waiting.Reason == chat.WaitRequest
	})
	ben.command("rooms", "accept", ana.name)
	ben.types(ben.name, ana.name, "good night")
	ana.has(ben.name, "good night")
	ana.command("members", "remove", "lobby", ben.name)
	ben.untilRoom("lobby", "it is removed", isRemoved)

	stopOvernight(ana, ben)
	ana.upWithDHT()
	ben.upWithDHT()
	ana.types(ana.name, ben.name, "good morning")
	ben.has(ana.name, "good morning")
}

func TestAHomeFindsAMailboxThatMoved(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	box, ana := w.server("box"), w.home("ana", randomHome)
	ana.upWithDHT("--bootstrap")
	ana.uses(box.upWithDHT("--mailbox").Mailbox, true)

	stopOvernight(box, ana)
	box.upWithDHT()
	ana.upWithDHT()
	ana.types(ana.name, "lobby", "only the mailbox can make this final")
}

func TestAGuestAndAMemberWhoWasAwayFindAMovedMailboxThatTheyNeverMet(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	ben.stop()
	box, cleo := ana.world.server("box"), ana.world.home("cleo", randomHome)
	ana.uses(box.upWithDHT("--mailbox").Mailbox, false)
	invite := ana.invite()
	ana.types(ana.name, "lobby", "we have a mailbox")
	ana.untilRoom("lobby", "the mailbox has the message", func(r chat.Room) bool { return r.Last.Mailed })

	stopOvernight(ana, box)
	box.upWithDHT()
	cleo.upWithDHT("--join", invite)
	cleo.untilRoom("lobby", "the mailbox has the request", func(r chat.Room) bool {
		return r.Waiting.Reason == chat.WaitMailbox
	})
	ben.upWithDHT()
	ben.untilRoom("lobby", "it has found the mailbox", func(r chat.Room) bool { return len(r.Mailboxes) == 1 })
	ben.has("lobby", "we have a mailbox")
	cleo.joined()
}

func TestAMemberWhoJoinedByALinkAdmitsItsNextHolder(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	ana, ben, cleo := w.home("ana", plainHome), w.home("ben", plainHome), w.home("cleo", randomHome)
	link := ana.upWithDHT("--bootstrap").Invite
	ben.upWithDHT("--join", link)
	ben.joined()
	ana.talksWith(ben, "hello")
	ana.stop()
	cleo.upWithDHT("--join", link)
	cleo.joined()
}

func TestAMemberWhoWasRemovedWhileAwayReturnsByANewLink(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	stopOvernight(ben)
	ana.command("members", "remove", "lobby", "ben")
	link := ana.invite()
	ben.upWithDHT()
	ben.command("rooms", "join", link)
	ana.waitUntil("Ben is back", func() bool { return strings.Contains(ana.prints("members", "lobby"), "ben") })
	ana.talksWith(ben, "welcome back")
}

func isRemoved(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRemoved }

func TestAMemberWhoWasRemovedWhileAwayLearnsOfThatAtAnotherHome(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	stopOvernight(ben)
	ana.command("members", "remove", "lobby", "ben")
	stopOvernight(ana)
	ana.upWithDHT()
	ben.upWithDHT()
	ben.untilRoom("lobby", "it is removed", isRemoved)
}

func TestAMemberWhomAFinderHasRemovedGetsTheOfferAtAnotherHome(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	cleo := ana.world.home("cleo", plainHome)
	cleo.upWithDHT("--join", ana.invite())
	cleo.joined()
	ana.talksWith(cleo, "welcome")
	ben.has("lobby", "welcome")
	stopOvernight(cleo)
	ana.command("members", "remove", "lobby", "ben")
	ben.untilRoom("lobby", "it is removed", isRemoved)
	stopOvernight(ana, ben)
	cleo.upWithDHT()
	cleo.command("rooms", "continue", "lobby", "--without", "ana", "--yes")
	ben.upWithDHT()
	ben.untilRoom("lobby", "it has the offer", func(r chat.Room) bool { return len(r.Offers) == 1 })
}

func TestALinkFromBeforeTheSearchWasOnWorksWhileItsAuthorIsOff(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	ana, ben, cleo := w.home("ana", plainHome), w.home("ben", plainHome), w.home("cleo", plainHome)
	ana.up("--bootstrap")
	link := ana.invite()
	ana.stop()
	ana.upWithDHT()
	ben.upWithDHT("--join", link)
	ben.joined()
	ana.stop()
	cleo.upWithDHT("--join", link)
	cleo.joined()
}

func TestAHomeWithTheSmallPacketsOfAVPNMeetsAnother(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	ana, ben := w.home("ana", plainHome), w.home("ben", plainHome)
	w.configure(ben.computer, "link set cable mtu 1280")
	ben.upWithDHT("--join", ana.upWithDHT("--bootstrap").Invite)
	ben.joined()
	photo := randomFile(t, 300<<10)
	ben.saves(ben.name, "lobby", ana.shares(ana.name, "lobby", photo, "a photo"), photo)
	ana.saves(ana.name, "lobby", ben.shares(ben.name, "lobby", photo, "the same"), photo)
}

func TestHomesReconnectWhenTheirPathStartsToDropLargePackets(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	const dropsLarge = "table inet vpn { chain c { type filter hook forward priority -10; meta length > 1280 drop; }; }\n"
	run(t, dropsLarge, "ip", "netns", "exec", ben.routers[0], "nft", "-f", "-")
	text := strings.Repeat("long", 1000)
	ana.types(ana.name, "lobby", text)
	ben.types(ben.name, "lobby", text+"er")
	ana.has("lobby", text+"er")
}

func TestAHomeWithADeadSeedUsesTheDHTNodesOfTheInvite(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	ana, ben := w.home("ana", plainHome), w.home("ben", plainHome)
	ben.upWithSeed(w.unusedIP(), "--join", ana.upWithDHT("--bootstrap").Invite)
	ben.joined()
}

func TestHomesWithADeadSeedUseTheDHTNodesOfTheirLastRun(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	stopOvernight(ana, ben)
	dead := ana.world.unusedIP()
	ana.upWithSeed(dead)
	ben.upWithSeed(dead)
	ana.talksWith(ben, "good morning")
}

// Ben knows DHT nodes from a flag and from the invite. He joins, invites, and misses a member.
func TestAHomeWithoutTheInternetFlagSendsNothingToTheDHT(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withDHT(smallDHT)
	ana, ben := w.home("ana", upnpHome), w.home("ben", plainHome)
	ben.up("--internet-seed", w.dht[0]+":"+dhtPort, "--join", ana.upWithDHT("--bootstrap").Invite)
	ben.joined()
	ben.invite()
	ana.stop()
	ben.explains(saysInternetFlag.MatchString, "status", "doctor")
	const searchTime = 20 * time.Second // with the flag, several lookups would happen in this time
	if holdsWithin(searchTime, ben.hasUsedDHT) {
		t.Error("Ben has exchanged packets with the DHT")
	}
	if !ana.hasUsedDHT() {
		t.Error("Ana's traffic with the DHT is not counted, so the test proves nothing")
	}
}

func (h *home) hasUsedDHT() bool {
	bytes, _ := h.traffic()
	return bytes > 0
}

func TestTheNodeOfAReleaseJoinsAHomeThatUsesTheDHT(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		w := newInternet(t).withDHT(smallDHT)
		ana, old := w.home("ana", upnpHome), w.home("old", plainHome)
		old.release = release
		old.up("--join", ana.upWithDHT("--bootstrap").Invite)
		old.joined()
		ana.talksWith(old, "hello")
		old.refusedNothing()
	})
}

func TestTheNodeOfAReleaseAndANewOneFindEachOtherInTheDHT(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		if help, _ := exec.Command(release, "--help").CombinedOutput(); !bytes.Contains(help, []byte("--internet-seed")) {
			t.Skip("this release does not use the DHT")
		}
		for name, programs := range map[string][2]string{"the release invites": {release, ""}, "the release joins": {"", release}} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				w := newInternet(t).withDHT(smallDHT)
				ana, ben := w.home("ana", plainHome), w.home("ben", plainHome)
				ana.release, ben.release = programs[0], programs[1]
				ben.upWithDHT("--join", ana.upWithDHT("--bootstrap").Invite)
				ben.joined()
				stopOvernight(ana, ben)
				ana.upWithDHT()
				ben.upWithDHT()
				ana.talksWith(ben, "good morning")
			})
		}
	})
}
