package node

import (
	"crypto/rand"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// founds makes a private room of any two persons, as a changed program could.
func (r *rig) founds(from, to *rig) *room {
	a, _ := from.profile()
	b, _ := to.profile()
	made := must(r.foundRoom(r.t.Context(), ordering.Genesis{Name: "x", Mode: ordering.Lamport, Pair: ordering.Pair{From: a.person, To: b.person}}))(r.t)
	return must(r.find(r.t.Context(), made.ID))(r.t)
}

func TestNoInviteLeadsIntoAPrivateRoom(t *testing.T) {
	t.Parallel()
	nodes, ctx := acquainted(t, "Ana", "Bob", "Eve"), t.Context()
	ana, eve := nodes[0], nodes[2]
	for _, from := range nodes[:2] {
		trap := eve.founds(from, ana)
		id := must(ana.JoinRoom(ctx, must(trap.bringIn(ctx, ana.device(), "Ana"))(t).String()))(t).ID
		ana.until("joining ends", func() bool { return ana.state(id).State != chat.Joining })
		if room := ana.state(id); room.State != chat.Failed || room.Private() {
			t.Errorf("the room is %s, of kind %q", room.State, room.Kind)
		}
	}
}

// foundsNotes makes notes whose id begins with a byte. The lowest take the place of the others.
func (r *rig) foundsNotes(first byte) *room {
	own, _ := r.profile()
	g := ordering.Genesis{Name: "x", NodeName: "x", Mode: ordering.Lamport, Pair: ordering.Pair{From: own.person, To: own.person}}
	for {
		rand.Read(g.Salt[:])
		run := core.Found(r.origin(), r.id.key, g, time.Now()).Run()
		if id := roomOf(run.First()); id[0] == first {
			must(r.open(r.t.Context(), &storage.Write{
				Room: id, Meta: &storage.Room{ID: id, Name: g.Name, State: string(chat.Joined), Mode: g.Mode},
				Entries: []storage.Entry{{Entry: run.First(), Run: 1, Sig: run.Sig}}, Keys: []ordering.RoomKey{newRoomKey()},
			}))(r.t)
			return r.room(id)
		}
	}
}

func TestNothingIsMergedIntoAPrivateRoomWithOutsiders(t *testing.T) {
	t.Parallel()
	ana := acquainted(t, "Ana")[0]
	next := ana.foundsNotes(0)
	must(next.bringIn(t.Context(), start(t, loopback(t, "Eve")).device(), "Eve"))(t)
	ana.until("Eve is named", func() bool { return ana.state(next.id.String()).Outsiders != nil })
	old := ana.foundsNotes(1)
	ana.succeeds(ana.directs.merge(t.Context(), old))
	if must(ask(t.Context(), old.shared, func() bool { return old.meta.State == stateLeft }))(t) {
		t.Error("the notes were merged")
	}
}
