package weeks

import (
	"fmt"

	"tertulia/node"
	"tertulia/storage/datakey"
)

// verifyData checks the data directory of a stopped device, as `tertulia verify` does.
func (w *world) verifyData(d *device) {
	rooms, done, err := node.OpenSaved(w.ctx, d.dir, datakey.Access{})
	w.must(err)
	defer func() { w.must(done()) }()
	for _, room := range rooms {
		checked := room.Check(w.ctx, func(uint64) {})
		if checked.Err != nil {
			w.fail("untouched data verifies", fmt.Errorf("%s at %s: %w", room.Name, d.name, checked.Err))
		}
	}
}
