package naming

import (
	"cmp"
	"sync"

	"tertulia/chat/lookalike"
)

// maxOutlines is the size at which the cache of outlines is emptied.
const maxOutlines = 4096

// outlines caches the results of Outline. A room needs those of all its members whenever somebody writes for the first
// time.
var outlines = struct {
	sync.Mutex
	byName map[string]string
}{byName: make(map[string]string)}

// Outline returns a comparison key that is equal for lookalike names. A name made only of symbols is its own
// key.
func Outline(name string) string {
	outlines.Lock()
	defer outlines.Unlock()
	if outline, ok := outlines.byName[name]; ok {
		return outline
	}
	if len(outlines.byName) == maxOutlines {
		clear(outlines.byName)
	}
	outline := cmp.Or(lookalike.Outline(name), name)
	outlines.byName[name] = outline
	return outline
}
