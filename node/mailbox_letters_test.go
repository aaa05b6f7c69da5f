package node

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/roomkey"
	"tertulia/node/invite"
	"tertulia/ordering"
)

func (r *rig) letterFor(to, box *rig) []byte {
	return must(mailbox.ReadLetter.Ask(r.t.Context(), to.host.Net, box.device(), ordering.RoomID{}, r.device()))(r.t)
}

func TestALinkedDeviceGetsANewGroupAndANewNameFromTheMailbox(t *testing.T) {
	t.Parallel()
	ana := acquainted(t, "Ana")[0]
	laptop := ana.linkNew("laptop")
	box, link := postOffice(t, "box")
	ana.announces(link, false)
	laptop.until("it has the list", func() bool { return len(must(laptop.Mailboxes(t.Context(), ""))(t)) == 1 })
	laptop.stop()

	ana.succeeds(ana.SetUsername(t.Context(), "Anabela"))
	must(ana.CreateRoom(t.Context(), "choir", chat.Leader))(t)
	must(ana.AddMailbox(t.Context(), chat.MailboxOptions{Room: "choir", Link: link}))(t)
	must(ana.Send(t.Context(), chat.Draft{Room: "choir", Text: "at eight"}))(t)
	id := ana.replicaOf("choir").ID
	box.until("a letter waits whose invite names the mailbox", func() bool {
		for _, sealed := range must(box.host.Store.Settings(t.Context(), host.SettingLetter))(t) {
			if bytes.Contains(sealed, []byte("Anabela")) {
				t.Fatal("the mailbox can read a letter")
			}
			var letter struct{ Invites []string }
			ana.succeeds(json.Unmarshal(must(roomkey.OpenLetter(sealed, laptop.device(), ana.host.Key))(t), &letter))
			for _, link := range letter.Invites {
				if l := must(invite.Parse(link, time.Time{}))(t); l.Room == id && slices.ContainsFunc(l.Peers, func(p invite.Peer) bool { return p.Device == box.device() }) {
					return true
				}
			}
		}
		return false
	})
	ana.leavesFor(laptop, box, "choir")

	laptop = laptop.again()
	laptop.untilSaid("choir", chat.WaitAlone, "at eight")
	laptop.until("it has the name", func() bool { return laptop.people.Chosen() == "Anabela" })
}

func TestALetterNeedsALinkAndReachesOneDevice(t *testing.T) {
	t.Parallel()
	all := party(t, "n1", "n2")
	ana, bob := all[0], all[1]
	box, link := postOffice(t, "box")
	ana.uses(link, false, bob)
	leave := func(secret string, sealed []byte) error {
		return second(mailbox.LeaveLetter.Ask(t.Context(), ana.host.Net, box.device(), ordering.RoomID{}, mailbox.Letter{Secret: secret, To: bob.device(), Sealed: sealed}))
	}
	sealed, secret := must(roomkey.SealLetter([]byte("hello"), ana.host.Key, bob.device()))(t), must(invite.ParseMailbox(link))(t).Secret
	if err := leave("guessed", sealed); !errors.Is(err, mailbox.UnknownLink) {
		t.Errorf("without a link: %v", err)
	}
	if err := leave(secret, make([]byte, 300<<10)); !errors.Is(err, mailbox.Malformed) {
		t.Errorf("too long: %v", err)
	}
	ana.succeeds(leave(secret, sealed))
	if got := ana.letterFor(ana, box); got != nil {
		t.Errorf("another device gets %q", got)
	}
	if text, err := roomkey.OpenLetter(ana.letterFor(bob, box), ana.device(), bob.host.Key); string(text) != "hello" {
		t.Errorf("it reads %q, %v", text, err)
	}
	forged := must(roomkey.SealLetter([]byte("hello"), box.host.Key, bob.device()))(t)
	if _, err := roomkey.OpenLetter(forged, ana.device(), bob.host.Key); !errors.Is(err, roomkey.ErrLetter) {
		t.Errorf("a letter that the mailbox wrote: %v", err)
	}
}
