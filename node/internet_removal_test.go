package node

import (
	"net/netip"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/bencode"
	"tertulia/internal/testing/dhttest"
	"tertulia/internal/testing/memnet"
)

// searchTime is enough for a node to store its announcements and notes, or to read those of others.
const searchTime = 3 * time.Minute

// homes starts nodes that find each other only through a simulated DHT.
type homes struct {
	t       *testing.T
	network *memnet.Network
	dht     *dhttest.DHT
}

func inHomes(t *testing.T, test func(*testing.T, homes)) {
	t.Helper()
	onVirtualNetwork(t, memnet.Quality{RoundTrip: time.Millisecond}, func(t *testing.T, network *memnet.Network) {
		test(t, homes{t: t, network: network, dht: dhttest.New(500)})
	})
}

func (h homes) answer(packet []byte, from, to netip.AddrPort) []byte {
	if reply := h.dht.Answer(packet, from, to); reply != nil {
		return bencode.Encode(nil, reply)
	}
	return nil
}

// sharedHome keeps a keeper's mailbox from taking over the only UDP socket of a home.
type sharedHome struct {
	*memnet.Home

	once sync.Once
}

func (h *sharedHome) OnPacket(receive func([]byte, netip.AddrPort) bool) {
	h.once.Do(func() { h.Home.OnPacket(receive) })
}

// plugIn puts a node into a new home, so that its earlier address leads nowhere.
func (h homes) plugIn(cfg *Config) {
	cfg.Internet, cfg.InternetSeeds = true, []string{dhttest.Seed}
	cfg.Listen = []string{"/ip4/127.0.0.1/tcp/4001"}
	cfg.sockets = &sharedHome{Home: h.network.NewHome(4001, h.answer)}
}

func (h homes) start(name string) *rig {
	cfg := loopback(h.t, name)
	h.plugIn(&cfg)
	return start(h.t, cfg)
}

func (h homes) switchOn(r *rig) { *r = *r.again(h.plugIn) }

func (h homes) join(name, link string) *rig {
	r := h.start(name)
	r.succeeds(r.SetUsername(h.t.Context(), name))
	must(r.JoinRoom(h.t.Context(), link))(h.t)
	time.Sleep(searchTime)
	r.untilState(lobby, chat.Joined)
	return r
}

// link starts another device of the person, at a home of its own.
func (h homes) link(owner *rig, name string) *rig {
	r := h.start(name)
	r.succeeds(r.LinkDevice(h.t.Context(), must(owner.LinkCode(h.t.Context(), ""))(h.t)))
	time.Sleep(searchTime)
	r.untilInside(lobby)
	return r
}

// family returns a group with the keeper Marta, and Rosa, who has joined by link.
func (h homes) family() (marta, rosa *rig, link string) {
	t := h.t
	marta = h.start("Marta")
	marta.succeeds(marta.SetUsername(t.Context(), "Marta"))
	marta.create(lobby)
	marta.keepsGoing(chat.KeepOptions{On: true, Settle: true})
	time.Sleep(time.Minute)
	link = marta.invite(chat.InviteOptions{})
	return marta, h.join("Rosa", link), link
}

// unlinkLaptop returns the family after Rosa has unlinked her laptop, which is off.
func (h homes) unlinkLaptop() (marta, rosa, laptop *rig, link string) {
	marta, rosa, link = h.family()
	laptop = h.link(rosa, "laptop")
	switchOff(laptop)
	rosa.succeeds(rosa.RemoveDevice(h.t.Context(), "laptop"))
	time.Sleep(time.Second)
	return marta, rosa, laptop, link
}

func TestUnlinkedDeviceAtAnotherHomeLearnsOfItsRemoval(t *testing.T) {
	t.Parallel()
	for _, writer := range []string{"keeper", "linked device"} {
		t.Run(writer, func(t *testing.T) {
			t.Parallel()
			inHomes(t, func(t *testing.T, h homes) {
				marta, rosa, laptop, _ := h.unlinkLaptop()
				switchOff(marta, rosa)
				h.switchOn(map[string]*rig{"keeper": marta, "linked device": rosa}[writer])
				time.Sleep(searchTime)
				h.switchOn(laptop)
				time.Sleep(searchTime)
				if w := laptop.state(lobby).Waiting; w.Reason != chat.WaitRemoved || !w.Unlinked {
					t.Errorf("the laptop waits for %+v", w)
				}
			})
		})
	}
}

func TestDeviceThatIsUnlinkedJustAfterLosingItsNetworkLearnsOfItsRemoval(t *testing.T) {
	t.Parallel()
	inHomes(t, func(t *testing.T, h homes) {
		_, rosa, _ := h.family()
		laptop := h.link(rosa, "laptop")
		h.network.Partition(laptop.cfg.sockets.(*sharedHome).Host) // the others still count it as connected
		rosa.succeeds(rosa.RemoveDevice(t.Context(), "laptop"))
		time.Sleep(time.Second)
		switchOff(rosa, laptop)
		time.Sleep(searchTime)

		h.switchOn(laptop)
		time.Sleep(searchTime)
		laptop.wantState(chat.Joined, chat.WaitRemoved)
	})
}

func TestEachUnlinkedDeviceOfOnePersonLearnsOfItsRemoval(t *testing.T) {
	t.Parallel()
	inHomes(t, func(t *testing.T, h homes) {
		_, rosa, _ := h.family()
		devices := []*rig{h.link(rosa, "laptop"), h.link(rosa, "desk"), h.link(rosa, "tablet")}
		switchOff(devices...)
		for _, d := range devices {
			rosa.succeeds(rosa.RemoveDevice(t.Context(), d.NodeID()))
			time.Sleep(time.Second)
		}
		switchOff(rosa)
		time.Sleep(searchTime)

		for _, d := range devices {
			h.switchOn(d)
			time.Sleep(searchTime)
			d.wantState(chat.Joined, chat.WaitRemoved)
			switchOff(d)
		}
	})
}

func TestGuestOfAnUnlinkedDeviceAtAnotherHomeIsToldToAskForANewInvite(t *testing.T) {
	t.Parallel()
	inHomes(t, func(t *testing.T, h homes) {
		marta, rosa, laptop, link := h.unlinkLaptop()
		switchOff(marta, rosa)
		h.switchOn(laptop)
		nuno := h.join("Nuno", link)
		h.switchOn(marta)
		time.Sleep(2 * time.Hour)
		laptop.wantState(chat.Joined, chat.WaitRemoved)
		nuno.wantState(chat.Joined, chat.WaitUnaccepted)

		must(nuno.JoinRoom(t.Context(), marta.invite(chat.InviteOptions{})))(t)
		time.Sleep(searchTime)
		nuno.wantState(chat.Joined, "")
	})
}
