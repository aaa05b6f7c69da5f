package p2p

import (
	"errors"
	"maps"
	"sync"
	"time"

	"tertulia/ordering"
)

const (
	blockedAfter  = 5 * time.Second // that dials have failed when a node is still heard
	obstacleLasts = 2 * time.Minute // without another dial that fails
)

// ErrBlocked says that a node is heard on the local network, but no connection gets through either way.
var ErrBlocked = errors.New("it is heard, but cannot be reached")

// Obstacle keeps this node from a device that is there.
type Obstacle struct {
	Cause error // ErrBlocked, ErrOlder or ErrNewer
	// With ErrBlocked, the TCP ports of the device and of this node.
	Port, OwnPort int
}

// obstacles has the devices that dials fail to reach. The zero value is ready.
type obstacles struct {
	mu      sync.Mutex
	failing map[ordering.DeviceKey]failure
}

type failure struct {
	Obstacle    // without a Cause while the device may just be off
	first, last time.Time
}

// Obstacles returns the known reasons why devices that were dialled of late are not reached.
func (b *base) Obstacles() map[ordering.DeviceKey]Obstacle {
	return b.obstacles.list(time.Now(), b.own.Port())
}

func (o *obstacles) list(now time.Time, ownPort int) map[ordering.DeviceKey]Obstacle {
	o.mu.Lock()
	defer o.mu.Unlock()
	all := map[ordering.DeviceKey]Obstacle{}
	for d, f := range o.failing {
		if f.Cause != nil && now.Sub(f.last) < obstacleLasts {
			if f.Port != 0 {
				f.OwnPort = ownPort
			}
			all[d] = f.Obstacle
		}
	}
	return all
}

// unreached notes a dial that failed, and reports whether an obstacle came or went. heard and port are what mDNS
// knows of the device. A laptop that was closed is heard shortly before the dials begin to fail, but not after.
func (o *obstacles) unreached(now time.Time, d ordering.DeviceKey, heard time.Time, port int) (changed bool) {
	return o.note(now, d, func(f failure) Obstacle {
		if port != 0 && heard.Sub(f.first) >= blockedAfter {
			return Obstacle{Cause: ErrBlocked, Port: port}
		}
		return Obstacle{}
	})
}

// mismatched notes that a device speaks only another version of the protocols.
func (o *obstacles) mismatched(now time.Time, d ordering.DeviceKey, cause error) (changed bool) {
	return o.note(now, d, func(failure) Obstacle { return Obstacle{Cause: cause} })
}

func (o *obstacles) note(now time.Time, d ordering.DeviceKey, judge func(failure) Obstacle) (changed bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.failing == nil {
		o.failing = map[ordering.DeviceKey]failure{}
	}
	maps.DeleteFunc(o.failing, func(_ ordering.DeviceKey, f failure) bool { return now.Sub(f.last) >= obstacleLasts })
	f, known := o.failing[d]
	if !known {
		f.first = now
	}
	was := f.Obstacle
	f.Obstacle, f.last = judge(f), now
	if known || len(o.failing) < maxRemembered {
		o.failing[d] = f
	}
	return f.Obstacle != was
}

// reached notes a connection with a device. That ends all but another version, which ends when the two talk.
func (o *obstacles) reached(d ordering.DeviceKey, talks bool) (changed bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	cause := o.failing[d].Cause
	if cause != nil && !errors.Is(cause, ErrBlocked) && !talks {
		return false
	}
	delete(o.failing, d)
	return cause != nil
}

// forget is for another network, in which nothing has failed yet.
func (o *obstacles) forget() {
	o.mu.Lock()
	defer o.mu.Unlock()
	clear(o.failing)
}
