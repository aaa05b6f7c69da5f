package node

import (
	"net/netip"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/bencode"
	"tertulia/internal/testing/dhttest"
	"tertulia/internal/testing/memnet"
	"tertulia/node/invite"
)

func TestInviteHasThePublicAddressOnlyIfTheUserChoseThePort(t *testing.T) {
	t.Parallel()
	onVirtualNetwork(t, memnet.Quality{RoundTrip: time.Millisecond}, func(t *testing.T, network *memnet.Network) {
		dht := dhttest.New(100)
		answer := func(packet []byte, from, to netip.AddrPort) []byte {
			if reply := dht.Answer(packet, from, to); reply != nil {
				return bencode.Encode(nil, reply)
			}
			return nil
		}
		for _, port := range []int{4001, 0} {
			cfg := loopback(t, "ana")
			cfg.Port, cfg.Internet, cfg.InternetSeeds = port, true, []string{dhttest.Seed}
			cfg.sockets = network.NewHome(4001, answer)
			ana := start(t, cfg)
			room := must(ana.CreateRoom(t.Context(), lobby, chat.Lamport))(t)
			time.Sleep(time.Minute)
			link := must(ana.Invite(t.Context(), chat.InviteOptions{Room: room.ID}))(t)
			addrs := must(invite.Parse(link, time.Now()))(t).Peers[0].Addrs
			want := []string{ana.addr}
			if port != 0 {
				want = append(want, "/ip4/198.19.0.1/tcp/4001") // the first home of the network
			}
			if !slices.Equal(addrs, want) {
				t.Errorf("with port %d, the invite has %q, want %q", port, addrs, want)
			}
		}
	})
}
