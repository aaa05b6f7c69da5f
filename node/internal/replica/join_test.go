package replica_test

import (
	"testing"
	"time"

	"tertulia/chat"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
)

// The proof of a fork has only the first run of each branch. A replica that stores the losing branch first may
// never receive the rest of that branch, while the admitting member reports the length of the winning one.
func TestJoinCompletesWhenReportedHeadIsOnAnotherForkBranch(t *testing.T) {
	g := New(t)
	r := g.CreateRoom(ordering.Genesis{Name: "lobby"})
	p, via := r.Probe(), ordering.DeviceKey{7}
	forker := g.Host.Origin()
	forker.Instance[0]++

	var next ordering.Entry
	Check(t, p.Do(t.Context(), func() error {
		next = p.Core().Graph().Next(forker)
		p.Meta.State, p.Meta.Via, p.Meta.Target = string(chat.Joining), via, ordering.Vector{forker: 2}
		return nil
	}))
	next.Kind = ordering.KindNull
	loser := ordering.Seal(next)
	next.WallMS++
	winner := ordering.Seal(next)
	next.Seq, next.Prev, next.TS, next.Deps = 2, winner.Hash(), winner.TS+1, nil
	head := ordering.Seal(next)

	receive := func(e *ordering.Entry, want chat.RoomState) {
		t.Helper()
		Check(t, p.Do(t.Context(), func() error {
			defer p.Flush()
			return p.Core().Pulled(time.Now(), via, ordering.SignRun(g.Host.Key, e))
		}))
		if got := r.View().Room.State; got != want {
			t.Fatalf("the room is %s, want %s", got, want)
		}
	}
	receive(loser, chat.Joining)
	receive(winner, chat.Joining)
	receive(head, chat.Joined)
}
