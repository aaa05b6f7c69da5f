package node

import (
	"bytes"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
)

// decrypts reports whether a changed program could read a word from the entries or the control log on this disk.
func (r *rig) decrypts(word string) bool {
	r.t.Helper()
	var entries []*ordering.Entry
	for stored, err := range r.store.Restore(r.t.Context(), r.inner().id, 0) {
		entries = append(entries, must(stored, err)(r.t).Entry)
	}
	saved, _, err := r.store.Control(r.t.Context(), r.inner().id)
	for _, record := range must(saved, err)(r.t).Log {
		command, _ := ordering.DecodeCommand(record.Data)
		if batch, ok := command.(*ordering.Batch); ok {
			for _, run := range batch.Runs {
				entries = append(entries, run.Entries...)
			}
		}
	}
	return slices.ContainsFunc(entries, func(e *ordering.Entry) bool {
		plain, _ := r.inner().keys.ring.open(e)
		return bytes.Contains(plain, []byte(word))
	})
}

func TestNobodyCanDecryptADeletedMessageAndNewcomersHaveTheSameOrder(t *testing.T) {
	t.Parallel()
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		t.Run(string(order), func(t *testing.T) {
			t.Parallel()
			a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
			must(a.CreateRoom(t.Context(), lobby, order))(t)
			b.join(a.invite(chat.InviteOptions{}))
			own, others := b.say("secret 1"), b.say("secret 2")
			b.does(chat.KindEdited, own.ID, "secret 3")
			b.does(chat.KindEdited, others.ID, "secret 4")
			a.untilShown(b.say("kept").ID)
			b.does(chat.KindDeleted, own.ID, "")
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
	}
}
