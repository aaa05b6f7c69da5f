package node

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// decrypts reports whether a changed program could read a word from the entries or the control log on this disk.
func (r *rig) decrypts(word string) bool {
	r.t.Helper()
	var entries []*ordering.Entry
	for stored, err := range r.host.Store.Restore(r.t.Context(), r.inner().ID, 0) {
		entries = append(entries, must(stored, err)(r.t).Entry)
	}
	saved, _, err := r.host.Store.Control(r.t.Context(), r.inner().ID)
	for _, record := range must(saved, err)(r.t).Log {
		command, _ := ordering.DecodeCommand(record.Data)
		if batch, ok := command.(*ordering.Batch); ok {
			for _, run := range batch.Runs {
				entries = append(entries, run.Entries...)
			}
		}
	}
	return slices.ContainsFunc(entries, func(e *ordering.Entry) bool {
		plain, _ := r.inner().Probe().Keys.Ring.Decrypt(e)
		return bytes.Contains(plain, []byte(word))
	})
}

func TestNobodyCanDecryptADeletedMessageAndNewcomersHaveTheSameOrder(t *testing.T) {
	t.Parallel()
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		t.Run(string(order), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
				must(a.CreateRoom(t.Context(), lobby, order))(t)
				b.join(a.invite(chat.InviteOptions{}))
				own, others := b.say("secret 1"), b.say("secret 2")
				b.does(chat.KindEdited, own.ID, "secret 3")
				b.does(chat.KindEdited, others.ID, "secret 4")
				a.untilShown(b.say("kept").ID)
				b.SendAll(t.Context(), []chat.Draft{{Room: lobby, Kind: chat.KindEdited, ReplyTo: own.ID, Text: "secret 5"}, {Room: lobby, Kind: chat.KindDeleted, ReplyTo: own.ID}})
				a.does(chat.KindDeleted, others.ID, "")
				erased := func(r *rig) {
					r.until("only the rest can be decrypted", func() bool { return !r.decrypts("secret") && r.decrypts("kept") })
				}
				erased(a)
				erased(b)
				for _, name := range []string{"n3", "n4"} { // before and after the control log is read from the disk
					c := start(t, loopback(t, name))
					c.join(a.invite(chat.InviteOptions{}))
					last := c.say("hello").ID
					a.untilShown(last)
					c.until("it has the same order", func() bool { return c.shown(last).Hash != "" && c.shown(last).Hash == a.shown(last).Hash })
					erased(c)
					for _, m := range must(c.Finals(t.Context(), lobby, 0, 0))(t) {
						if m.Kind == chat.KindUnknown || m.Unreadable || (m.ID == own.ID || m.ID == others.ID) && (!m.Deleted() || m.Sender != "n2") {
							t.Errorf("%s reads %+v", name, m)
						}
					}
					a.stop()
					a = a.again()
				}
			})
		})
	}
}

// A member signs large messages once more, in one run that is small because they are released.
func TestNewcomerCanJoinAfterDeletedMessagesAreResignedInOverlappingRun(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		for range 5 {
			a.untilShown(b.say(strings.Repeat("x", 60_000)).ID)
		}
		sameLists(5, a, b)
		key, self := must(b.people.ClientKey(t.Context(), "n2"))(t), b.host.Origin()
		b.stop()
		var run []*ordering.Entry
		for stored, err := range a.host.Store.Restore(t.Context(), a.inner().ID, 0) {
			if e := must(stored, err)(t).Entry; e.Origin == self && e.Kind.Said() {
				run = append(run, e.Release(ordering.SignRelease(key, e.Room, e.Client.Key, e.Client.Hash)))
			} else if e.Origin == self {
				run = append(run, e)
			}
		}
		last := run[len(run)-1]
		next := ordering.Seal(ordering.Entry{Room: last.Room, Origin: self, Seq: last.Seq + 1, Prev: last.Hash(), TS: last.TS + 1, Kind: ordering.KindNull})
		a.succeeds(inRoom(a, func(r *replica.Room) error {
			return r.Probe().Core().Receive(time.Now(), self.Device, ordering.SignRun(b.host.Key, append(run, next)...))
		}))
		a.say("this depends on it")
		start(t, loopback(t, "n3")).join(a.invite(chat.InviteOptions{}))
	})
}
