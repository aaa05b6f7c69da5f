package node

import (
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
)

// carriedSockets are the sockets of a laptop that the test moves between networks.
type carriedSockets struct {
	p2p.Sockets
	networks atomic.Pointer[[]string]
}

func (s *carriedSockets) LocalNetworks() []string { return *s.networks.Load() }

func (s *carriedSockets) moveTo(networks ...string) { s.networks.Store(&networks) }

// laptopAtHome starts a node with a room on the network "home".
func laptopAtHome(t *testing.T) (*rig, *carriedSockets) {
	cfg := loopback(t, "laptop")
	sockets := &carriedSockets{Sockets: cfg.sockets}
	sockets.moveTo("home")
	cfg.sockets = sockets
	laptop := start(t, cfg)
	laptop.create(lobby)
	return laptop, sockets
}

// wantVisible checks what a stranger is offered at once, and what the room reports within a minute.
func (r *rig) wantVisible(when string, want bool) {
	r.t.Helper()
	offers := handler{r.Node}.ServeNearby(r.t.Context(), ordering.DeviceKey{1}).Offers
	time.Sleep(time.Minute + time.Second)
	if isReported := r.state(lobby).VisibleHere; len(offers) > 0 != want || isReported != want {
		r.t.Errorf("%s: a stranger gets %d offers, and the room is reported as visible: %t", when, len(offers), isReported)
	}
}

func TestRoomIsVisibleOnlyOnTheNetworkWhereThatWasTurnedOn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		laptop, sockets := laptopAtHome(t)
		settings := chat.RoomSettings{Nearby: true}
		noError(t, laptop.SetRoomSettings(t.Context(), lobby, settings))
		laptop.wantVisible("at home", true)
		sockets.moveTo("home", "hotspot")
		laptop.wantVisible("on a second network too", false)

		laptop.stop()
		sockets.moveTo("café")
		laptop = laptop.again()
		settings.Pinned = true
		noError(t, laptop.SetRoomSettings(t.Context(), lobby, settings))
		laptop.wantVisible("after another setting was changed in the café", false)
		sockets.moveTo("home")
		laptop.wantVisible("at home again", true)

		sockets.moveTo("café")
		settings.NearbyUntil = time.Now().Add(time.Hour).UnixMilli()
		noError(t, laptop.SetRoomSettings(t.Context(), lobby, settings))
		laptop.wantVisible("after it was turned on in the café", true)
		time.Sleep(time.Hour)
		laptop.wantVisible("after its time", false)
		if got := laptop.state(lobby).Settings; got != (chat.RoomSettings{Pinned: true}) {
			t.Errorf("the settings are %+v", got)
		}
	})
}

func TestRoomThatAnEarlierVersionMadeVisibleIsBoundToTheFirstNetwork(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		laptop, sockets := laptopAtHome(t)
		sockets.moveTo()
		noError(t, laptop.inner().SetSettings(t.Context(), chat.RoomSettings{Nearby: true}))
		laptop.stop()
		laptop = laptop.again()
		laptop.wantVisible("before the network is up", false)
		sockets.moveTo("home")
		laptop.wantVisible("on the first network", true)
		sockets.moveTo("café")
		laptop.wantVisible("on the second network", false)
	})
}

func TestNeitherARestoreNorAReturnMakesARoomVisible(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		for _, r := range all {
			noError(t, r.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Nearby: true, Pinned: true}))
		}
		noError(t, ana.RemoveMember(t.Context(), lobby, "Bob"))
		bob.until("the setting has ended with the membership", func() bool { return !bob.state(lobby).Settings.Nearby })

		if got := ana.restoredFrom(ana.backup()).state(lobby).Settings; got != (chat.RoomSettings{Pinned: true}) {
			t.Errorf("the restored settings are %+v", got)
		}
	})
}
