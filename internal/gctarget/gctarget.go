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
	maxPercent   = 400             // bounds the target if the live heap grows between two calls of adjustTarget
)

// The collector's target belongs to the process, and so does this state.
var (
	mu          sync.Mutex
	enabled     bool        // this package may change the target
	windowStart time.Time   // start of the current window
	count       int         // entries in that window
	lastBusy    time.Time   // when there last was load
	timer       *time.Timer // runs adjustTarget; nil while the target is the usual one
)

// Enable lets this package change the target, unless the user has set GOGC or GOMEMLIMIT. A program that sets a target
// of its own must not call it.
func Enable() {
	mu.Lock()
	defer mu.Unlock()
	enabled = os.Getenv("GOGC") == "" && os.Getenv("GOMEMLIMIT") == ""
	if enabled && !watching {
		watching = true
		collectedAt = time.Now()
		watchCollections()
	}
}

// Stored records that entries were stored. If there were enough entries within one window, it raises the target in the
// background. Below that rate it starts no timer.
func Stored(entries int) {
	mu.Lock()
	defer mu.Unlock()
	if !enabled || entries == 0 {
		return
	}
	now := time.Now()
	if now.Sub(windowStart) > window {
		windowStart = now
		count = 0
	}
	count += entries
	if count < busyEntries {
		return
	}
	lastBusy = now
	if timer == nil {
		timer = time.AfterFunc(0, adjustTarget)
	}
}

// adjustTarget fits the target to the live heap while the load lasts, and restores it afterwards.
func adjustTarget() {
	mu.Lock()
	busy := time.Since(lastBusy) < calmAfter
	mu.Unlock()
	if busy {
		debug.SetGCPercent(percentFor(liveHeapBytes()))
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

// liveHeapBytes returns the size of the objects that the last collection found to be in use.
func liveHeapBytes() uint64 {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	return live[0].Value.Uint64()
}

// percentFor returns the GOGC under load for a live heap of the given size.
func percentFor(liveBytes uint64) int {
	extraPercent := 100 * extraBytes / max(1, liveBytes)
	return int(min(maxPercent, usualPercent+extraPercent))
}
