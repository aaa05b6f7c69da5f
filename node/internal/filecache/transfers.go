package filecache

import (
	"maps"
	"sync"
	"time"

	"tertulia/storage/files"
)

// A disappearing message must not go while its file is being transferred. This file tells the timers about transfers.

const (
	// slowDownload is the duration from which a download takes a noticeable part of a period.
	slowDownload = 2 * time.Second
	// servingPause is how long after its last request a peer still counts as downloading.
	servingPause = 30 * time.Second
	// maxRemembered limits each recentFiles.
	maxRemembered = 1024
)

// recentFiles remembers when something last happened to each file. It is safe for concurrent use.
type recentFiles struct {
	mu sync.Mutex
	at map[files.ID]time.Time
}

func (r *recentFiles) note(id files.ID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.at == nil {
		r.at = make(map[files.ID]time.Time)
	}
	for age := 24 * time.Hour; len(r.at) >= maxRemembered; age /= 2 {
		maps.DeleteFunc(r.at, func(_ files.ID, at time.Time) bool { return time.Since(at) >= age })
	}
	r.at[id] = time.Now()
}

// since returns the time since the last note about a file, and whether there is one.
func (r *recentFiles) since(id files.ID) (time.Duration, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	at, isNoted := r.at[id]
	return time.Since(at), isNoted
}

// HoldsTimer reports whether a download keeps a timer with the given period from ending, because the file is arriving, or
// a slow download ended less than a period ago. ago is the time since then.
func (c *Cache) HoldsTimer(id files.ID, period time.Duration) (ago time.Duration, holds bool) {
	ago, wasDownloaded := c.sinceDownload(id)
	return ago, wasDownloaded && ago < period
}

// sinceDownload returns 0 while a file is arriving, and afterwards the time since a slow download ended. It reports
// whether either is the case. A download that it finds active counts as slow, and as arriving for another servingPause.
func (c *Cache) sinceDownload(id files.ID) (time.Duration, bool) {
	if x := c.pendingFetch(id); x != nil {
		if c.arriving(x) {
			c.slowDownloads.note(id)
		}
		ago, hasProgressed := c.slowDownloads.since(id)
		return 0, hasProgressed && ago < servingPause // a short stall does not end a download
	}
	return c.slowDownloads.since(id)
}

// IsPending reports whether a file was asked for, and has not arrived.
func (c *Cache) IsPending(id files.ID) bool { return c.pendingFetch(id) != nil }

func (c *Cache) pendingFetch(id files.ID) *Fetch {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.fetches[id]
}

// IsBeingServed reports whether a peer is downloading a file from this node.
func (c *Cache) IsBeingServed(id files.ID) bool {
	pause, wasServed := c.served.since(id)
	return wasServed && pause < servingPause
}
