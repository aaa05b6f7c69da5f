//go:build e2e

package e2e

import (
	"bytes"
	"math/rand/v2"
	"os"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"tertulia/internal/testing/testenv"
)

const (
	usualRoundTrip = 40 * time.Millisecond
	backboneMTU    = 1500 // bytes
	backboneQueue  = 8192 // packets in flight
)

// backbone is a TUN interface that returns each packet to its namespace after a delay, or drops it.
// It does the job of netem, which some kernels lack.
type backbone struct {
	tun *os.File

	mu        sync.Mutex
	roundTrip time.Duration
	loss      float64 // the share of packets that are dropped
}

type delayedPacket struct {
	data []byte
	due  time.Time
}

// newBackbone adds the interface "backbone" to a namespace, until the end of the test.
func newBackbone(t *testing.T, namespace string) *backbone {
	t.Helper()
	b := &backbone{roundTrip: usualRoundTrip}
	err := inNamespace(namespace, func() (err error) {
		b.tun, err = openTUN("backbone")
		return err
	})
	if err != nil {
		testenv.Lacks(t, "this machine gives no TUN interface: %v", err)
	}
	inFlight := make(chan delayedPacket, backboneQueue)
	var running sync.WaitGroup
	running.Go(func() { b.receive(inFlight) })
	running.Go(func() { b.deliver(inFlight) })
	t.Cleanup(func() {
		b.tun.Close()
		running.Wait()
	})
	return b
}

func openTUN(name string) (*os.File, error) {
	request, err := unix.NewIfreq(name)
	if err != nil {
		return nil, err
	}
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	if err := unix.IoctlIfreq(fd, unix.TUNSETIFF, request); err != nil {
		unix.Close(fd)
		return nil, err
	}
	return os.NewFile(uintptr(fd), name), nil
}

// degrade sets the round trip between any two public addresses, and the share of packets that are lost.
func (b *backbone) degrade(roundTrip time.Duration, loss float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.roundTrip, b.loss = roundTrip, loss
}

func (b *backbone) receive(inFlight chan<- delayedPacket) {
	defer close(inFlight)
	buffer := make([]byte, backboneMTU)
	for {
		n, err := b.tun.Read(buffer)
		if err != nil {
			return
		}
		b.mu.Lock()
		due := time.Now().Add(b.roundTrip / 2)
		lost := rand.Float64() < b.loss
		b.mu.Unlock()
		if !lost {
			inFlight <- delayedPacket{bytes.Clone(buffer[:n]), due}
		}
	}
}

func (b *backbone) deliver(inFlight <-chan delayedPacket) {
	for packet := range inFlight {
		time.Sleep(time.Until(packet.due))
		b.tun.Write(packet.data)
	}
}
