package direct_test

import (
	"testing"

	"tertulia/node/internal/direct"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func TestDirectRoomTrustsItsRecipientAndRejectsStrangers(t *testing.T) {
	g := New(t)
	ds := direct.New(g.Host, g.People, g.Rooms, nil, nil)
	ana, _ := g.People.Profile()
	bob, eve := ordering.PersonKey{1}, ordering.PersonKey{2}
	r := g.CreateRoom(ordering.Genesis{Name: "Bob", Pair: ordering.Pair{From: ana.Person, To: bob}})
	if ds.Between(ana.Person, bob) != r || !ds.Trusts(ana.Person, bob) {
		t.Error("the conversation with Bob is not known")
	}
	if ds.Between(ana.Person, eve) != nil || ds.Trusts(ana.Person, eve) || ds.Expects(r, ordering.DeviceKey{2}) {
		t.Error("a stranger is welcome")
	}
	if ds.Serve(t.Context(), ordering.DeviceKey{2}, wire.DirectRequest{Genesis: Must(r.GenesisRun(t.Context()))(t)}).Taken {
		t.Error("a stranger's request is taken")
	}
}
