package replica

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file tracks changes of a room's ordering mode and name.

// pendingChanges tracks the mode changes and renames that administrators have requested.
type pendingChanges struct {
	ID    ordering.RoomID
	store *storage.Store
	state *shared

	at     ordering.Key
	mode   ordering.Mode // latest requested mode, or zero if there was no request
	first  string        // the name that the room began with
	titles map[ordering.EntryID]*title
	judged int // dag.Graph.MembersVersion when the name was last decided
}

// title is a name that an administrator gives the room.
type title struct {
	name  string
	index uint64 // the entry's index in the final list; 0 while tentative
}

// take records e if it is the genesis, a mode change or a rename. g must contain e.
func (w *pendingChanges) take(e *ordering.Entry, g *dag.Graph) {
	if e.Kind == ordering.KindGenesis {
		if first, err := ordering.DecodeGenesis(e.Body); err == nil {
			w.first, w.state.pair = naming.OfRoom(first.Name, w.ID), first.Pair
		}
	}
	d, ok := entrytext.DecisionIn(e)
	if !ok || e.Kind == ordering.LineDecision && !g.Decided(e.Ref()) {
		return
	}
	if d.Deed == ordering.Reorder && e.Key().Compare(w.at) > 0 {
		w.at, w.mode = e.Key(), d.Mode
	}
	if d.Deed == ordering.Rename {
		w.titles[e.ID()] = &title{name: naming.OfRoom(d.Name, w.ID)}
	}
}

// nameAfter returns the room's name after ready is persisted: that of the last final rename that was not
// overruled. It returns "" if nothing affects the name.
func (w *pendingChanges) nameAfter(ready core.Ready) string {
	news := w.judged != w.state.core.Graph().MembersVersion()
	place := func(id ordering.EntryID, index uint64) {
		if t := w.titles[id]; t != nil && index > 0 {
			t.index, news = index, true
		}
	}
	if ready.Install != nil {
		for i, l := range ready.Install.Order {
			place(l.EntryID, ready.Install.First+uint64(i))
		}
	}
	for _, f := range ready.Final {
		place(f.ID, f.Index)
	}
	if !news {
		return ""
	}
	return w.name(w.state.core.Graph())
}

func (w *pendingChanges) name(g *dag.Graph) string {
	w.judged = g.MembersVersion()
	if w.state.pair != (ordering.Pair{}) { // each side of a private room has its own name for it
		return w.state.meta.Name
	}
	overruled := g.Overruled()
	name := w.first
	var last uint64 // the index of the rename that set name
	for id, t := range w.titles {
		if t.index > last && !slices.Contains(overruled, id) {
			name, last = t.name, t.index
		}
	}
	return name
}

// loadIndexes loads the final index of each rename from disk.
func (w *pendingChanges) loadIndexes(ctx context.Context) error {
	for id, t := range w.titles {
		row, err := w.store.Find(ctx, w.ID, ordering.OriginTag(id.Origin), id.Seq)
		if err != nil {
			return err
		}
		t.index = row.Final.Index
	}
	return nil
}

// asksName reports whether an administrator has requested renaming the room to name.
func (w *pendingChanges) asksName(name string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(w.titles)), func(t *title) bool { return t.name == name })
}

// hasOrder reports whether the room uses the given ordering mode or is about to switch to it.
func (w *pendingChanges) hasOrder(mode ordering.Mode) bool {
	order := w.state.core.Order()
	return cmp.Or(w.mode, w.state.meta.Mode) == mode && (order.Mode == mode || order.Tentative > 0)
}
