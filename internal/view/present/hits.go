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
	PageHits    = 100    // are listed at first, and then again and again
	CountedHits = 1000   // are read ahead for the count
	MaxHits     = 20_000 // are held
)

// Hits is a search and what it has found, newest first. It reads more as the reader scrolls or steps.
// It is for the reader's goroutine. The callbacks are set before Find.
type Hits struct {
	Calls  *Calls
	Search func(context.Context, chat.SearchQuery) ([]chat.Message, error)
	Counts bool // it reads ahead for Count

	OnChange func()              // the hits, their count or At have changed
	OnGo     func(*chat.Message) // the reader has gone to a hit
	OnFail   func(error)

	Query   chat.SearchQuery
	At      int  // index of the hit that the reader went to, -1 = none
	Waiting bool // the query has no answer yet

	held   []chat.Message
	before uint64 // asks for the hits after those held; 0 if there are none
	listed int    // how many the reader has asked for
	aim    int    // index of the hit to go to once it is held, -1 = none
	stop   func() // cancels the call under way; nil if there is none
}

// Find begins a search, and cancels the one before. An empty query finds nothing.
func (h *Hits) Find(q chat.SearchQuery) {
	h.cancel()
	h.Query, h.Waiting = q, !q.Empty()
	h.held, h.before, h.listed, h.At, h.aim = nil, 0, PageHits, -1, -1
	if h.Waiting {
		h.read(0, PageHits)
	}
	h.OnChange()
}

// Again repeats the search, since messages have come or gone. The reader stays at their hit.
func (h *Hits) Again() {
	if !h.Query.Empty() {
		h.cancel()
		h.read(0, min(len(h.held)+PageHits, MaxHits))
	}
}

// Listed returns the hits that a list shows. The caller does not change them.
func (h *Hits) Listed() []chat.Message { return h.held[:min(h.listed, len(h.held))] }

// Full reports whether there are older hits that cannot be held.
func (h *Hits) Full() bool { return h.before != 0 && len(h.Listed()) >= MaxHits }

// More lists another page, if there is one.
func (h *Hits) More() {
	if h.listed > len(h.held) || h.listed == len(h.held) && h.before == 0 || h.listed >= MaxHits {
		return
	}
	h.listed += PageHits
	h.readOn()
	h.OnChange()
}

// Step goes to the next older hit, or to the next newer one if by is -1. The first step goes to the newest.
func (h *Hits) Step(by int) {
	from := h.At
	if h.aim >= 0 {
		from = h.aim
	}
	h.Go(max(from+by, 0))
}

// Go goes to a hit, once it is held. Beyond the last hit it goes to the last.
func (h *Hits) Go(i int) {
	h.aim = min(i, MaxHits-1)
	h.listed = max(h.listed, (h.aim/PageHits+1)*PageHits)
	h.settle()
}

// CanStep reports whether Step leads to another hit.
func (h *Hits) CanStep(by int) bool {
	to := h.At + by
	return to >= 0 && (to < len(h.held) || h.before != 0 && to < MaxHits)
}

// Count says where the reader is: "3 of 143", "143 results" before the first step, and "1,000+" while there are more.
// It is "" without an answer.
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

// settle reads what is still wanted, and goes to the hit that the reader waits for if it is held.
func (h *Hits) settle() {
	h.readOn()
	arrived := h.aim >= 0 && (h.aim < len(h.held) || h.stop == nil)
	if arrived {
		h.At, h.aim = min(h.aim, len(h.held)-1), -1
	}
	h.OnChange()
	if arrived && h.At >= 0 {
		h.OnGo(&h.held[h.At])
	}
}

// readOn reads the hits that are to be listed or counted, unless a call is under way.
func (h *Hits) readOn() {
	want := h.listed
	if h.Counts {
		want = max(want, CountedHits)
	}
	if h.stop == nil && h.before != 0 && len(h.held) < want {
		h.read(h.before, want-len(h.held))
	}
}

// read asks for n hits before an arrival. Without one, they replace those held.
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
		h.stop, h.Waiting, answered = nil, false, true
		if err != nil && chat.CodeOf(err) != chat.CodeNotFound { // as a name that nobody has
			h.aim, h.listed = -1, min(h.listed, len(h.held)) // the next step or scroll tries again
			h.OnFail(err)
			h.OnChange()
			return
		}
		h.take(found, before == 0)
		h.before = next
		h.settle()
	})
	if !answered { // a full queue answers at once
		h.stop = stop
	}
}

// pages reads n hits, and returns the arrival from which older ones follow, or 0. It runs off the reader's goroutine.
func (h *Hits) pages(ctx context.Context, q chat.SearchQuery, n int) (found []chat.Message, next uint64, err error) {
	for {
		q.Limit = min(n+1-len(found), chat.MaxPage) // one more tells whether there are more
		page, err := h.Search(ctx, q)
		switch found = append(found, page...); {
		case len(found) > n:
			return found[:n], found[n-1].Arrival, err
		case err != nil || len(page) < q.Limit:
			return found, 0, err
		}
		q.Before = page[len(page)-1].Arrival
	}
}

// take adds hits to those held, or replaces them.
func (h *Hits) take(found []chat.Message, replace bool) {
	// The node lists hits as they arrived, and an import or a member's return brings old messages late.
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
		if _, twice := index[k]; !twice { // a message may be found by two corrections
			index[k], h.held = len(h.held), append(h.held, found[i])
		}
	}
	if h.At >= 0 {
		i, kept := index[key{was[h.At].RoomID, was[h.At].ID}]
		if h.At = min(h.At, len(h.held)) - 1; kept { // else the next step leads to the hit after it
			h.At = i
		}
	}
	h.listed = max(h.listed, (max(h.At, 0)/PageHits+1)*PageHits)
}
