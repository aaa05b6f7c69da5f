package present

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// Limits of a search, in messages.
const (
	PageHits    = 100    // hits added to the list at a time
	CountedHits = 1000   // hits prefetched to show a count
	MaxHits     = 20_000 // hits kept in memory
)

// Hits holds a search and its results, newest first. It loads more results as the reader scrolls or steps
// through them. Use it only on the reader's goroutine, and set the callbacks before calling Find.
type Hits struct {
	Calls  *Calls
	Search func(context.Context, chat.SearchQuery) ([]chat.Message, error)
	Counts bool // prefetch hits for Count

	OnChange func()              // the hits, their count or At have changed
	OnGo     func(*chat.Message) // the reader has selected a hit
	OnFail   func(error)

	Query   chat.SearchQuery
	At      int  // index of the selected hit, or -1
	Waiting bool // the first results have not arrived yet

	held   []chat.Message
	before uint64 // cursor for the next page; 0 if there are no more hits
	listed int    // number of hits that the list should show
	target int    // index of the hit to select once it is loaded, or -1
	stop   func() // cancels the running call; nil if there is none
}

// Find cancels the previous search and starts a new one. An empty query has no results.
func (h *Hits) Find(q chat.SearchQuery) {
	h.cancel()
	h.Query, h.Waiting = q, !q.Empty()
	h.held = nil
	h.before = 0
	h.listed = PageHits
	h.At, h.target = -1, -1
	if h.Waiting {
		h.read(0, PageHits)
	}
	h.OnChange()
}

// Again repeats the search after messages were added or removed. It keeps the selected hit.
func (h *Hits) Again() {
	if !h.Query.Empty() {
		h.cancel()
		h.read(0, min(len(h.held)+PageHits, MaxHits))
	}
}

// Listed returns the hits to display. The caller must not modify them.
func (h *Hits) Listed() []chat.Message { return h.held[:min(h.listed, len(h.held))] }

// Full reports whether the list has reached MaxHits although older hits exist.
func (h *Hits) Full() bool { return h.before != 0 && len(h.Listed()) >= MaxHits }

// More lists another page, if there is one.
func (h *Hits) More() {
	pageUnfilled := h.listed > len(h.held)
	allListed := h.listed == len(h.held) && h.before == 0
	if pageUnfilled || allListed || h.listed >= MaxHits {
		return
	}
	h.listed += PageHits
	h.loadMore()
	h.OnChange()
}

// Step selects the next older hit, or the next newer one if by is -1. The first step selects the newest.
func (h *Hits) Step(by int) {
	from := h.At
	if h.target >= 0 {
		from = h.target
	}
	h.Go(max(from+by, 0))
}

// Go selects hit i as soon as it is loaded. If there are fewer hits, it selects the last.
func (h *Hits) Go(i int) {
	h.target = min(i, MaxHits-1)
	h.listed = max(h.listed, (h.target/PageHits+1)*PageHits)
	h.settle()
}

// CanStep reports whether Step leads to another hit.
func (h *Hits) CanStep(by int) bool {
	to := h.At + by
	canLoad := h.before != 0 && to < MaxHits
	return to >= 0 && (to < len(h.held) || canLoad)
}

// Count returns the result counter: "3 of 143", or "143 results" before a hit is selected. The total reads
// "1,000+" if more hits exist. Count returns "" until results arrive.
func (h *Hits) Count(lang locale.Language) string {
	all := lang.Number(uint64(len(h.held)))
	if h.before != 0 {
		all += "+"
	}
	switch {
	case h.Waiting || h.Query.Empty():
		return ""
	case h.At >= 0:
		return lang.Tr(phrase.SomeOfAll, locale.Args{"Some": lang.Number(uint64(h.At) + 1), "All": all})
	case len(h.held) == 0:
		return lang.Tr(phrase.Nothing)
	case len(h.held) == 1:
		return lang.Tr(phrase.OneHit)
	}
	return lang.Tr(phrase.ManyHits, locale.Args{"Count": all})
}

func (h *Hits) cancel() {
	if h.stop != nil {
		h.stop()
		h.stop = nil
	}
}

// settle starts loading any hits that are still needed, and selects the requested hit if it is loaded.
func (h *Hits) settle() {
	h.loadMore()
	arrived := h.target >= 0 && (h.target < len(h.held) || h.stop == nil)
	if arrived {
		h.At, h.target = min(h.target, len(h.held)-1), -1
	}
	h.OnChange()
	if arrived && h.At >= 0 {
		h.OnGo(&h.held[h.At])
	}
}

// loadMore starts loading the hits needed for the list or the count, unless a call is already running.
func (h *Hits) loadMore() {
	want := h.listed
	if h.Counts {
		want = max(want, CountedHits)
	}
	if h.stop == nil && h.before != 0 && len(h.held) < want {
		h.read(h.before, want-len(h.held))
	}
}

// read starts loading n hits with arrival numbers below before. If before is 0, they replace the current
// hits.
func (h *Hits) read(before uint64, n int) {
	var (
		found    []chat.Message
		next     uint64
		answered bool
	)
	q := h.Query
	q.Before = before
	stop := h.Calls.Try(func(ctx context.Context) (err error) {
		found, next, err = h.pages(ctx, q, n)
		return err
	}, func(err error) {
		h.stop = nil
		h.Waiting = false
		answered = true
		if err != nil && chat.CodeOf(err) != chat.CodeNotFound { // not found, such as an unknown sender, means no hits
			h.target, h.listed = -1, min(h.listed, len(h.held)) // the next step or scroll tries again
			h.OnFail(err)
			h.OnChange()
			return
		}
		h.take(found, before == 0)
		h.before = next
		h.settle()
	})
	if !answered { // the callback has already run if the queue was full
		h.stop = stop
	}
}

// pages fetches up to n hits and returns the cursor for older hits, or 0 if there are none. It runs in the
// background.
func (h *Hits) pages(ctx context.Context, q chat.SearchQuery, n int) (found []chat.Message, next uint64, err error) {
	for {
		q.Limit = min(n+1-len(found), chat.MaxPage) // one extra hit reveals whether more exist
		page, err := h.Search(ctx, q)
		found = append(found, page...)
		switch {
		case len(found) > n:
			return found[:n], found[n-1].Arrival, err
		case err != nil || len(page) < q.Limit:
			return found, 0, err
		}
		q.Before = page[len(page)-1].Arrival
	}
}

// take appends found to the loaded hits, or replaces them.
func (h *Hits) take(found []chat.Message, replace bool) {
	// The node returns hits in arrival order, but old messages can arrive late, from an import or a
	// reconnecting member.
	slices.SortStableFunc(found, func(a, b chat.Message) int {
		if h.Query.Room != "" {
			return cmp.Compare(b.Position, a.Position)
		}
		return b.Time.Compare(a.Time)
	})
	was := h.held
	if replace {
		h.held = nil
	}
	type key struct{ room, id string }
	index := make(map[key]int, len(h.held)+len(found))
	for i := range h.held {
		index[key{h.held[i].RoomID, h.held[i].ID}] = i
	}
	for i := range found {
		k := key{found[i].RoomID, found[i].ID}
		if _, twice := index[k]; !twice { // two edits of one message can both match
			index[k], h.held = len(h.held), append(h.held, found[i])
		}
	}
	if h.At >= 0 {
		i, kept := index[key{was[h.At].RoomID, was[h.At].ID}]
		// If the selected hit is gone, select the previous one, so that the next step reaches its successor.
		h.At = min(h.At, len(h.held)) - 1
		if kept {
			h.At = i
		}
	}
	h.listed = max(h.listed, (max(h.At, 0)/PageHits+1)*PageHits)
}
