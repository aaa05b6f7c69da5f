package node

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomkey"
	"tertulia/node/invite"
)

func TestALinkedDeviceGetsANewGroupAndANewNameFromTheMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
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
				ana.succeeds(json.Unmarshal(must(roomkey.DecryptLetter(sealed, laptop.device(), ana.host.Key))(t), &letter))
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
	})
}
