package zone

import (
	"sync"
	"time"
)

// maxNamed is how many zones of readers elsewhere are known by their names. There are about 600.
const maxNamed = 1024

var (
	naming  sync.Mutex
	named   = make(map[any]*time.Location) // by name, or by offset
	readers sync.Map                       // has the values of named
)

// OfReader returns the time zone of a reader at another computer: by its name if that is known here, else by its
// offset in minutes east of UTC. [Local] leaves a time in such a zone as it is.
func OfReader(name string, offset int) *time.Location {
	const day = 24 * 60
	naming.Lock()
	defer naming.Unlock()
	if named[name] != nil {
		return named[name]
	}
	var key any = name
	place, err := time.LoadLocation(name)
	if err != nil || place == time.UTC || place == time.Local || len(named) >= maxNamed {
		offset %= day
		if key = offset; named[key] != nil {
			return named[key]
		}
		place = time.FixedZone("reader", offset*60) // zones without a name are shared
	}
	named[key] = place
	readers.Store(place, true)
	return place
}
