package p2p

import (
	"errors"
	"maps"
	"sync"
	"time"

	"tertulia/ordering"
)

const (
	// A node still visible on mDNS after dials have failed for blockedAfter counts as blocked.
	blockedAfter  = 5 * time.Second
	obstacleLasts = 2 * time.Minute // an obstacle expires this long after the last failed dial
)

// ErrBlocked means that a node is visible over mDNS, but connections fail in both directions.
var ErrBlocked = errors.New("it is heard, but cannot be reached")

// Obstacle is the reason why this node cannot talk to a device that is online.
type Obstacle struct {
	Cause error // ErrBlocked, ErrOlder or ErrNewer
	// With ErrBlocked, the TCP ports of the device and of this node.
	Port, OwnPort int
}

// obstacles tracks the devices to which dials fail. The zero value is ready to use.
type obstacles struct {
	mu      sync.Mutex
	failing map[ordering.DeviceKey]failure
}

type failure struct {
	Obstacle    // Cause is nil while the device may simply be offline
	first, last time.Time
}

// Obstacles returns the known reasons why recently dialled devices are unreachable.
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

// unreached records a failed dial and reports whether the device's obstacle changed. heard and port come from
// its last mDNS announcement. Only an announcement well after the first failure indicates blocking, because a
// laptop that was just closed is last seen shortly before dials start to fail.
func (o *obstacles) unreached(now time.Time, d ordering.DeviceKey, heard time.Time, port int) (changed bool) {
	return o.note(now, d, func(f failure) Obstacle {
		if port != 0 && heard.Sub(f.first) >= blockedAfter {
			return Obstacle{Cause: ErrBlocked, Port: port}
		}
		return Obstacle{}
	})
}

// mismatched records that a device supports only another protocol version.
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

// reached clears a device's obstacle after a successful connection. A version mismatch is cleared only if
// talks is set, meaning that a stream was opened too.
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

// forget clears all failures after a network change.
func (o *obstacles) forget() {
	o.mu.Lock()
	defer o.mu.Unlock()
	clear(o.failing)
}
