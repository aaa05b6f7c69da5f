package zone

import (
	"sync"
	"time"
)

// maxNamed limits the cache of remote readers' time zones. About 600 named zones exist.
const maxNamed = 1024

var (
	namedMu sync.Mutex                     // guards named
	named   = make(map[any]*time.Location) // keyed by zone name or by offset
	readers sync.Map                       // set of the locations in named
)

// OfReader returns the time zone of a remote reader. It looks the zone up by name, and falls back to offset,
// in minutes east of UTC. [Local] does not convert times in such a zone.
func OfReader(name string, offset int) *time.Location {
	const day = 24 * 60 // minutes
	namedMu.Lock()
	defer namedMu.Unlock()
	if named[name] != nil {
		return named[name]
	}
	var key any = name
	place, err := time.LoadLocation(name)
	// The process shares time.UTC and time.Local, so they cannot mark a time as a remote reader's.
	isShared := place == time.UTC || place == time.Local
	if err != nil || isShared || len(named) >= maxNamed {
		offset %= day
		key = offset
		if named[key] != nil {
			return named[key]
		}
		place = time.FixedZone("reader", offset*60) // needs a name: package time shares unnamed fixed zones
	}
	named[key] = place
	readers.Store(place, true)
	return place
}
