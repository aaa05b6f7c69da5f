// Package gctarget lets the heap grow further between garbage collections while a node stores many entries a second.
// A node's live heap is small, so by default such a load starts several collections a second. When the load has
// ended, the usual target returns, and the extra memory goes back to the system. The package also spares an idle node
// the runtime's periodic collections, and a starting node those that would find little garbage.
package gctarget

import (
	"os"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"
)

// When and how far the target is raised.
const (
	busyEntries  = 200 // entries within one window that count as load
	window       = time.Second
	calmAfter    = 5 * time.Second // time without load after which the usual target returns
	extraBytes   = 48 << 20        // growth of the heap that is allowed on top of the usual
	usualPercent = 100             // Go's default GOGC
	maxPercent   = 400             // bounds the target if the live heap grows between two reviews
)

// The collector's target belongs to the process, and so does this state.
var (
	mu      sync.Mutex
	enabled bool
	begun   time.Time   // start of the current window
	count   int         // entries in that window
	busyAt  time.Time   // when there last was load
	timer   *time.Timer // runs review; nil while the target is the usual one
)

// Enable lets this package change the target, unless the user has set GOGC or GOMEMLIMIT. A program that sets a target
// of its own must not call it.
func Enable() {
	mu.Lock()
	defer mu.Unlock()
	enabled = os.Getenv("GOGC") == "" && os.Getenv("GOMEMLIMIT") == ""
	if enabled && !watching {
		watching, collectedAt = true, time.Now()
		watchCollections()
	}
}

// Stored records that entries were stored. It sets no timer unless they amount to load.
func Stored(entries int) {
	mu.Lock()
	defer mu.Unlock()
	if !enabled || entries == 0 {
		return
	}
	now := time.Now()
	if now.Sub(begun) > window {
		begun, count = now, 0
	}
	count += entries
	if count < busyEntries {
		return
	}
	busyAt = now
	if timer == nil {
		timer = time.AfterFunc(0, review)
	}
}

// review fits the target to the live heap while the load lasts, and restores it afterwards.
func review() {
	mu.Lock()
	busy := time.Since(busyAt) < calmAfter
	mu.Unlock()
	if busy {
		live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(live)
		debug.SetGCPercent(percentFor(live[0].Value.Uint64()))
	} else {
		debug.SetGCPercent(usualPercent)
		debug.FreeOSMemory()
	}
	mu.Lock()
	defer mu.Unlock()
	if busy {
		timer.Reset(window)
	} else {
		timer = nil
	}
}

// percentFor returns the GOGC under load for a live heap of the given size.
func percentFor(liveBytes uint64) int {
	return int(min(maxPercent, usualPercent+100*extraBytes/max(1, liveBytes)))
}
