package p2p

import (
	"testing"
	"time"

	"tertulia/ordering"
)

func TestDistantMembersAreDialledOnlyWhileNoHubIsConnected(t *testing.T) {
	onLAN(t, func(t *testing.T, network lan) {
		hub, _ := network.start(3, 1)
		network.start(2)
		a, _ := network.start(1)
		a.remember(2)
		a.remember(3)
		distant := deviceOfSeed(2)
		a.Members(map[ordering.DeviceKey]LinkPriority{hub.Self(): Calm, distant: Distant})
		a.LargeRooms([]LargeRoom{{Hubs: []ordering.DeviceKey{hub.Self()}, Members: []ordering.DeviceKey{hub.Self(), distant}}})
		expect := func(isConnected bool, when string) {
			t.Helper()
			if a.isConnectedWith(2) != isConnected {
				t.Fatalf("%s: connected with the distant member: %t", when, !isConnected)
			}
		}
		time.Sleep(2 * hubWait)
		expect(false, "beside the hub")
		if err := hub.stop(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(hubWait / 2)
		expect(false, "just after the hub has stopped")
		time.Sleep(hubWait)
		expect(true, "without the hub")
		network.start(3, 1)
		time.Sleep(2 * partAfter)
		expect(false, "after the return of the hub")
	})
}
