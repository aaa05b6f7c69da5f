package p2p

import (
	"fmt"
	"testing"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/net/connmgr"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/pb"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	relayv2 "github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/relay"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/util"

	"tertulia/internal/testing/testenv"
)

// askRelay sends a request to a relay, and returns the status of the reply. A circuit stays open.
func askRelay(t *testing.T, from host.Host, relay *node, request *pb.HopMessage) pb.Status {
	t.Helper()
	s, err := from.NewStream(t.Context(), relay.host.ID(), proto.ProtoIDv2Hop)
	if err != nil {
		t.Fatal(err)
	}
	var reply pb.HopMessage
	if err = util.NewDelimitedWriter(s).WriteMsg(request); err == nil {
		err = util.NewDelimitedReader(s, maxReservationReply).ReadMsg(&reply)
	}
	if err != nil {
		t.Fatalf("%v with %+v: %v", request.GetType(), relay.Relaying(), err)
	}
	if request.GetType() == pb.HopMessage_RESERVE {
		s.Close()
	}
	return reply.GetStatus()
}

// acceptCircuit agrees to a circuit, and leaves it open without a handshake.
func acceptCircuit(s network.Stream) {
	util.NewDelimitedReader(s, maxReservationReply).ReadMsg(&pb.StopMessage{})
	util.NewDelimitedWriter(s).WriteMsg(&pb.StopMessage{Type: pb.StopMessage_STATUS.Enum(), Status: pb.Status_OK.Enum()})
}

func TestARelayCarriesItsDocumentedLoadAndStillRenewsReservations(t *testing.T) {
	count := maxReservations
	if !testenv.Long() {
		count = 2
	}
	relay := start(t, 1, func(c *Config) { c.Bootstrap = true })
	hosts := make([]host.Host, count)
	reserve := func(when string) {
		for _, h := range hosts {
			if status := askRelay(t, h, relay, &pb.HopMessage{Type: pb.HopMessage_RESERVE.Enum()}); status != pb.Status_OK {
				t.Fatalf("a reservation %s: %v", when, status)
			}
		}
	}
	for i := range hosts {
		hosts[i], _ = stranger(t, byte(2+i), relay)
		hosts[i].SetStreamHandler(proto.ProtoIDv2Stop, acceptCircuit)
	}
	reserve("at first")
	for i, h := range hosts { // each host opens half of its circuits, and accepts the other half
		to := util.PeerInfoToPeerV2(peer.AddrInfo{ID: hosts[(i+1)%count].ID()})
		for range relayCircuits / 2 {
			if status := askRelay(t, h, relay, &pb.HopMessage{Type: pb.HopMessage_CONNECT.Enum(), Peer: to}); status != pb.Status_OK {
				t.Fatalf("a circuit with %+v: %v", relay.Relaying(), status)
			}
		}
	}
	reserve("under full load")
	if low := relay.host.ConnManager().(*connmgr.BasicConnMgr).GetInfo().LowWater; low < maxReservations {
		t.Errorf("the relay trims its connections to %d, but has %d reservations to give", low, maxReservations)
	}
}

func TestARelayWithoutMemoryForAnotherCircuitStillRenewsReservations(t *testing.T) {
	relay := start(t, 1, func(c *Config) { c.Bootstrap = true })
	h, _ := stranger(t, 2, relay)
	err := relay.host.Network().ResourceManager().ViewService(relayv2.ServiceName, func(service network.ServiceScope) error {
		span, err := service.BeginSpan() // the relay service reserves the buffers of its circuits in the same way
		if err != nil {
			return err
		}
		t.Cleanup(span.Done)
		circuits := 0
		for span.ReserveMemory(2*relayBuffer, network.ReservationPriorityHigh) == nil {
			circuits++
		}
		if circuits < maxReservations*relayCircuits {
			return fmt.Errorf("there is memory for %d circuits", circuits)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if status := askRelay(t, h, relay, &pb.HopMessage{Type: pb.HopMessage_RESERVE.Enum()}); status != pb.Status_OK {
		t.Errorf("a reservation: %v", status)
	}
}
