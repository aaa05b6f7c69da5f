package weeks

import (
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
)

// This file checks that a room comes to rest.

const (
	promiseOfNoEntry    = "a room at rest writes no entry"
	promiseOfLowTraffic = "a device at rest sends little"
	promiseOfNoStall    = "a room at rest is not reported as stalled"

	// restPeriod is how long devices must usually be quiet.
	restPeriod = time.Minute

	// These values bound what a device at rest sends in a minute.
	restBytes          = 6_000
	restBytesPerDevice = 2_000  // for each device of the story
	restBytesOfSearch  = 20_000 // with the internet search
)

// rest lets time pass until the running devices have been quiet for a whole period.
func (w *world) rest(s step) bool {
	period := w.duration(s.args[0])
	for began := time.Now(); ; {
		isLastTry := time.Since(began) > patience
		promise, err := w.watchRest(period)
		if err == nil {
			return true
		}
		w.trace("not at rest: %v", err)
		if isLastTry {
			w.fail(promise, err)
		}
	}
}

// watchRest lets a period pass, and returns the promise that was broken meanwhile. It returns early after a new entry.
func (w *world) watchRest(period time.Duration) (promise string, err error) {
	running := filter(w.devices, func(d *device) bool { return d.node != nil })
	entries, sent := map[*device]map[string]string{}, map[*device]int{}
	for _, d := range running {
		entries[d] = w.entryHashes(d)
		sent[d] = d.host.Sent()
	}
	const interval = 10 * time.Second
	for range period / interval {
		w.pass(interval)
		for _, d := range running {
			for room, hash := range w.entryHashes(d) {
				if hash != entries[d][room] {
					return promiseOfNoEntry, fmt.Errorf("%s has new entries in %s", d.name, room)
				}
			}
		}
	}
	limit := restBytes + restBytesPerDevice*len(w.devices)
	if w.dht != nil {
		limit += restBytesOfSearch
	}
	for _, d := range running {
		perMinute := int(float64(d.host.Sent()-sent[d]) / period.Minutes())
		w.trace("%s sends %d bytes a minute", d.name, perMinute)
		if perMinute > limit {
			return promiseOfLowTraffic, fmt.Errorf("%s sends %d bytes a minute, and the limit is %d", d.name, perMinute, limit)
		}
		if stall := w.warningOf(d, chat.WarnStalled); stall != nil {
			return promiseOfNoStall, fmt.Errorf("%s warns that nothing becomes final in %s", d.name, stall.Room)
		}
	}
	return "", nil
}

// warningOf returns a device's first warning of a kind, or nil.
func (w *world) warningOf(d *device, kind chat.WarningKind) *chat.Warning {
	status, err := d.node.Status(w.ctx)
	w.must(err)
	i := slices.IndexFunc(status.Warnings, func(warning chat.Warning) bool { return warning.Kind == kind })
	if i < 0 {
		return nil
	}
	return &status.Warnings[i]
}

// entryHashes returns a hash of the entries of each of a device's rooms, by the name of the room.
func (w *world) entryHashes(d *device) map[string]string {
	status, err := d.node.Status(w.ctx)
	w.must(err)
	hashes := map[string]string{}
	for _, r := range status.Rooms {
		hashes[r.Name] += r.TailHash
	}
	return hashes
}
