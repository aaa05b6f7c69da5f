package replica_test

import (
	"errors"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/host"
	. "tertulia/node/internal/parttest"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

func TestReplicaRunsStandaloneAndReloadsSameOrderFromDisk(t *testing.T) {
	g := New(t)
	r := g.CreateRoom(ordering.Genesis{Name: "lobby"})
	g.Post(r, ordering.LineMessage, ordering.Payload{Text: "hello"})
	was := r.View()
	if was.Room.Name != "lobby" || !was.Inside() || was.TitleOf(g.Host.Device) != "Ana" || was.Order.FinalIndex != 2 {
		t.Fatalf("the view is %+v", was.Room)
	}
	Check(t, r.End(t.Context()))
	if err := r.Refresh(t.Context()); !errors.Is(err, host.ErrStopping) {
		t.Errorf("a room that has ended answers %v", err)
	}
	again := replica.New(g.Env, was.Meta)
	Check(t, replica.Load(t.Context(), []*replica.Room{again}))
	again.Resume()
	if is := again.View(); is.Order.OrderHash != was.Order.OrderHash {
		t.Errorf("the order is %s, and was %s", is.Order.OrderHash, was.Order.OrderHash)
	}
}

func TestWriteIsForbiddenAfterLeavingRoom(t *testing.T) {
	r := New(t).CreateRoom(ordering.Genesis{Name: "lobby"})
	Check(t, r.Resign(t.Context()))
	if err := r.WriteAndWait(t.Context(), replica.PlainEntry(ordering.KindNull, nil, nil)); chat.CodeOf(err) != chat.CodeForbidden {
		t.Error(err)
	}
}
