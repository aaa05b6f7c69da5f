package gctarget

import (
	"math"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// The Go runtime collects every two minutes even if there is no garbage, unless GOGC is off. That is most of the work
// of an idle node with many rooms. So an idle process turns GOGC off, and lets a memory limit start the next
// collection. This state is called a rest.
const (
	restAfter = 110 * time.Second // time between two collections from which the process counts as resting
	restBytes = 8 << 20           // growth of the process that is allowed during a rest
	smallHeap = 16 << 20          // up to this size, the heap is not worth collecting before a rest
)

// These are guarded by mu.
var (
	watching    bool      // afterCollection is called after each collection
	collectedAt time.Time // time of the last collection
	resting     bool      // GOGC is off, and a memory limit is set
)

// watchCollections arranges for afterCollection to run after every garbage collection, and for restIfSmall to run
// shortly before the runtime would force the next one.
func watchCollections() {
	restTimer := time.AfterFunc(restAfter, func() { restIfSmall(heapBytes()) })
	// The next collection frees the sentinel and runs its cleanup. The sentinel holds a pointer, because the runtime
	// batches small objects without pointers, and frees them only together.
	sentinel := new(*int)
	runtime.AddCleanup(sentinel, func(struct{}) {
		restTimer.Stop()
		afterCollection(time.Now())
		watchCollections()
	}, struct{}{})
}

// afterCollection begins or continues a rest if the previous collection was long ago, and ends the rest otherwise.
func afterCollection(now time.Time) {
	mu.Lock()
	defer mu.Unlock()
	wasResting := resting
	isRaised := timer != nil
	mayRest := enabled && !isRaised
	resting = mayRest && now.Sub(collectedAt) >= restAfter
	collectedAt = now
	if resting {
		collectOnlyAfterGrowth()
		return
	}
	if !wasResting {
		return
	}
	if !isRaised {
		debug.SetGCPercent(usualPercent)
	}
	debug.SetMemoryLimit(math.MaxInt64)
}

// restIfSmall begins a rest without a collection, given the size of the heap including its garbage. A larger heap is
// left to the runtime's forced collection, after which the rest begins.
func restIfSmall(heap uint64) {
	mu.Lock()
	defer mu.Unlock()
	isRaised := timer != nil
	mayRest := enabled && !isRaised
	if resting || !mayRest || heap > smallHeap {
		return
	}
	resting = true
	collectOnlyAfterGrowth()
}

// collectOnlyAfterGrowth replaces GOGC with a memory limit slightly above the present use.
func collectOnlyAfterGrowth() {
	debug.SetMemoryLimit(usedBytes() + restBytes)
	debug.SetGCPercent(-1)
}

// heapBytes returns the size of all objects on the heap, live or not.
func heapBytes() uint64 {
	objects := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(objects)
	return objects[0].Value.Uint64()
}

// usedBytes returns the amount of memory that counts towards the runtime's limit.
func usedBytes() int64 {
	samples := []metrics.Sample{
		{Name: "/memory/classes/total:bytes"},
		{Name: "/memory/classes/heap/released:bytes"},
	}
	metrics.Read(samples)
	total := samples[0].Value.Uint64()
	released := samples[1].Value.Uint64()
	return int64(total - released)
}
