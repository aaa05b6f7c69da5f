package devices_test

import (
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/devices"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func TestUnlinkedDeviceListsOnlyItselfAndRefusesStrangers(t *testing.T) {
	g := New(t)
	ds := devices.New(g.Host, g.People, g.Rooms, nil)
	if list := Must(ds.Devices(t.Context()))(t); len(list) != 1 || !list[0].Self || list[0].Name != "n1" {
		t.Errorf("the devices are %+v", list)
	}
	for _, req := range []wire.DevicesRequest{{}, {Secret: "guessed"}} {
		if reply := ds.Serve(t.Context(), ordering.DeviceKey{1}, req); reply.Refused != wire.RefusedLink || reply.Person != [32]byte{} {
			t.Errorf("a stranger gets %+v", reply)
		}
	}
	if err := ds.RemoveDevice(t.Context(), "n1"); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("it removes itself: %v", err)
	}
}
