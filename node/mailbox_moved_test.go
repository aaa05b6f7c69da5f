package node

import (
	"context"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/p2p"
	"tertulia/storage"
)

// secondLoopback is an address to which a node can move without changing its port.
const secondLoopback = "127.0.0.2"

func (r *rig) untilMailboxIsOnline() {
	r.t.Helper()
	r.until("the mailbox is online", func() bool {
		boxes := r.inner().View().Room.Mailboxes
		return len(boxes) == 1 && boxes[0].Online
	})
}

// moved starts a stopped mailbox at another port, and returns it with its new link. The old port stays occupied.
func (r *rig) moved(t *testing.T) (*rig, string) {
	t.Helper()
	occupy(t, r.addr)
	box := r.again()
	return box, must(box.MailboxLink(t.Context()))(t)
}

// elsewhere starts a stopped member at another port, where a mailbox does not find it, as behind a home router.
func (r *rig) elsewhere(t *testing.T) *rig {
	t.Helper()
	occupy(t, r.addr)
	return r.again()
}

func TestMembersFindAMailboxThatHasMovedByItsName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var ip atomic.Value
		ip.Store("127.0.0.1")
		member, cfg := loopback(t, "n1"), loopback(t, "box")
		member.lookupIP = func(context.Context, string) ([]net.IPAddr, error) {
			return []net.IPAddr{{IP: net.ParseIP(ip.Load().(string))}}, nil
		}
		cfg.Mailbox, cfg.DNSName, cfg.lookupIP = true, "box.test", member.lookupIP
		ana, box := gather(t, member)[0], start(t, cfg)
		link := must(box.MailboxLink(t.Context()))(t)
		if l := must(invite.ParseMailbox(link))(t); !strings.HasPrefix(l.Node.Addrs[0], "/dns/box.test/tcp/") || l.PeerID() != box.PeerID() {
			t.Fatalf("the link has the addresses %v and the id %s", l.Node.Addrs, l.PeerID())
		}
		ana.uses(link, true)
		ana.until("the mailbox has signed its name", func() bool { return p2p.DNSNameIn(ana.host.Net.AddrsOf(box.device())) == "box.test" })
		ana.stop()
		box.stop()

		box.again(func(c *Config) { c.Listen = []string{"/ip4/" + secondLoopback + "/tcp/0"} })
		ana = ana.elsewhere(t)
		ana.say("anybody?")
		if w := ana.untilWarned(chat.WarnMailboxAway); w.DNSName != "box.test" {
			t.Errorf("it warns: %+v", w)
		}
		ip.Store(secondLoopback)
		ana.untilRead("anybody?", isFinal)
	})
}

func TestDNSListenNameIsAnnouncedAndInvalidNameIsRefused(t *testing.T) {
	t.Parallel()
	cfg := loopback(t, "box")
	cfg.DNSName = "https://box.test"
	_, err := Open(cfg)
	wantCode(t, err, chat.CodeInvalid)
	cfg.DNSName, cfg.Listen = "", []string{"/dns4/localhost/tcp/0"}
	if addrs := start(t, cfg).Addrs(); p2p.DNSNameIn(addrs) != "localhost" {
		t.Errorf("it announces %v", addrs)
	}
}

func TestMovedMailboxLinkAddedByAnyMemberReachesOthers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		box, old := postOffice(t, "box")
		ana.uses(old, false, bob)
		must(bob.AddMailbox(t.Context(), chat.MailboxOptions{Link: old}))(t)
		ana.stop()
		bob.stop()
		box.stop()

		bob = bob.elsewhere(t)
		_, err := bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: old})
		wantCode(t, err, chat.CodeBusy)
		later := time.Now().Add(time.Hour)
		bob.until("it warns of the mailbox", func() bool { return len(bob.reporter.UnreachedMailboxes(t.Context(), nil, later)) == 1 })
		box, link := box.moved(t)
		must(bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: link}))(t)
		bob.untilMailboxIsOnline()
		if own := bob.personal.Peers()[0]; !slices.Contains(own.Addrs, box.addr) {
			t.Errorf("the person's own choice has the addresses %v", own.Addrs)
		}
		bob.until("its invites lead to the new address", func() bool {
			return slices.Contains(host.AddrsOf(bob.invite(chat.InviteOptions{})), box.addr+"/p2p/"+box.PeerID())
		})

		ana = ana.elsewhere(t)
		must(ana.JoinRoom(t.Context(), bob.linkWithout(box)))(t)
		ana.untilMailboxIsOnline()
	})
}

// This test runs in real time. libp2p dates an address record by the latest clock in the process, and a node does not
// restore a record from the future.
func TestAMemberPassesOnAMailboxsNewAddressAfterItsOwnRestart(t *testing.T) {
	t.Parallel()
	all := party(t, "n1", "n2")
	ana, bob := all[0], all[1]
	box, old := postOffice(t, "box")
	ana.uses(old, false, bob)
	ana.stop()
	box.stop()
	box, link := box.moved(t)
	must(bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: link}))(t)
	isNew := func(addr string) bool { return strings.HasPrefix(addr, box.addr) }
	bob.until("it has stored the new address", func() bool {
		return slices.ContainsFunc(must(bob.host.Store.Peers(t.Context()))(t), func(p storage.Peer) bool { return slices.ContainsFunc(p.Addrs, isNew) })
	})
	box.stop()
	bob.stop()

	bob.again()
	ana = ana.again()
	ana.until("it has the new address", func() bool { return slices.ContainsFunc(ana.host.Net.AddrsOf(box.device()), isNew) })
}

func TestAddingMovedMailboxLinkWritesAddressChangedLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, old := postOffice(t, "box")
		ana.uses(old, false)
		box.stop()
		_, link := box.moved(t)
		ana.uses(link, false)
		var texts []string
		for _, m := range ana.lines() {
			if m.Kind == chat.KindMailboxAdded {
				texts = append(texts, jsonline.ChangeWords(&m))
			}
		}
		if len(texts) != 2 || !strings.Contains(texts[0], "added the mailbox box") || !strings.Contains(texts[1], "updated the address") {
			t.Errorf("the lines are %q", texts)
		}
	})
}

// linkWithout returns an invite that does not name a node.
func (r *rig) linkWithout(other *rig) string {
	l := r.linkTo(chat.InviteOptions{})
	l.Peers = slices.DeleteFunc(l.Peers, func(p invite.Peer) bool { return p.Device == other.device() })
	return l.String()
}
