package replica

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

// This file tracks the changes of a room's settings, and derives the room's name from them.

// setting identifies a value of the room that administrators set in plain text.
type setting struct {
	action ordering.AdminAction // Rename, Reorder, Restrict, SetTimer, PhoneSharingAction or Appoint
	rule   ordering.Rule        // for Restrict
	device ordering.DeviceKey   // for Appoint: the member that is an administrator or not
}

var roomName = setting{action: ordering.Rename}

// choice is one change of a setting.
type choice struct {
	setting
	value  string
	wallMS int64
}

// choiceIn returns the change of a setting that e asks for, if any.
func choiceIn(e *ordering.Entry) (c choice, ok bool) {
	c.wallMS = e.WallMS
	if sharing, isSharing := e.PhoneSharing(); isSharing {
		c.action = ordering.PhoneSharingAction
		c.value = strconv.FormatBool(sharing.On)
		return c, true
	}
	d, ok := entrytext.DecisionIn(e)
	c.setting = setting{action: d.Deed, rule: d.Rule}
	//exhaustive:ignore
	switch d.Deed {
	case ordering.Rename:
		c.value = naming.OfRoom(d.Name, e.Room)
	case ordering.Reorder:
		c.value = string(entrytext.OrderOf(d.Mode))
	case ordering.Restrict:
		c.value = strconv.FormatBool(d.On)
	case ordering.SetTimer:
		c.value = strconv.Itoa(int(d.Seconds))
	case ordering.Appoint, ordering.Withdraw:
		c.setting = setting{action: ordering.Appoint, device: d.Device}
		c.value = strconv.FormatBool(d.Deed == ordering.Appoint)
	default:
		return c, false
	}
	return c, ok
}

// pendingChanges tracks the changes of settings that administrators have requested.
type pendingChanges struct {
	ID    ordering.RoomID
	store *storage.Store
	state *shared

	at      ordering.Key
	mode    ordering.Mode           // latest requested mode, or zero if there was no request
	first   string                  // the name that the room began with
	renames []ordering.EntryID      // see roomview.View.Renames; views share the slice
	choices map[ordering.Ref]choice // the authorized changes
	judged  int                     // dag.Graph.MembersVersion when the name was last decided, or 0 after a rename

	contested map[setting]bool // the settings that another device of the person has changed in the last commit
}

// take records e if it is the genesis or changes a setting. g must contain e.
func (w *pendingChanges) take(e *ordering.Entry, g *dag.Graph) {
	if e.Kind == ordering.KindGenesis {
		if first, err := ordering.DecodeGenesis(e.Body); err == nil {
			w.first, w.state.pair = naming.OfRoom(first.Name, w.ID), first.Pair
		}
	}
	c, ok := choiceIn(e)
	if !ok || !isAuthorized(e, c, g) {
		return
	}
	w.choices[e.Ref()] = c
	if c.setting == roomName {
		w.judged = 0
	}
	if d, _ := entrytext.DecisionIn(e); d.Deed == ordering.Reorder && e.Key().Compare(w.at) > 0 {
		w.at, w.mode = e.Key(), d.Mode
	}
}

// isAuthorized reports whether the author of the accepted entry e was allowed to make the change c.
func isAuthorized(e *ordering.Entry, c choice, g *dag.Graph) bool {
	if c.action == ordering.PhoneSharingAction { // the graph does not know this action
		return g.HadOffice(e.Ref())
	}
	return e.Kind.OfCreator() || g.Decided(e.Ref())
}

// linesOf returns the stored lines that change s, except for those that the order skips.
func (w *pendingChanges) linesOf(ctx context.Context, s setting) (lines []storage.Row, _ error) {
	for ref, c := range w.choices {
		if c.setting != s {
			continue
		}
		row, err := w.store.Find(ctx, w.ID, ordering.OriginTag(ref.Origin), ref.Seq)
		if err != nil && !errors.Is(err, storage.ErrNotFound) {
			return nil, err
		}
		if row.Hash == ref.Hash && !row.Hidden {
			lines = append(lines, row)
		}
	}
	return lines, nil
}

// valueOf returns the value that a result of linesOf sets.
func (w *pendingChanges) valueOf(line *storage.Row) string {
	return w.choices[ordering.Ref{EntryID: line.ID, Hash: line.Hash}].value
}

// mayRename reports whether the room's name may have changed in a commit with the given finals. The order may skip a
// rename that has counted while it was tentative.
func (w *pendingChanges) mayRename(finals []linear.Final) bool {
	isRename := func(f linear.Final) bool {
		return w.choices[ordering.Ref{EntryID: f.ID, Hash: f.Hash}].setting == roomName
	}
	return w.judged != w.state.core.Graph().MembersVersion() || slices.ContainsFunc(finals, isRename)
}

// name returns the room's name: that of the latest rename that was not overruled, whether it is final or not. It
// returns "" before the genesis has arrived.
func (w *pendingChanges) name(ctx context.Context) (string, error) {
	if w.state.pair != (ordering.Pair{}) { // each side of a private room has its own name for it
		return w.state.meta.Name, nil
	}
	renames, err := w.validRenames(ctx)
	if err != nil {
		return w.first, err
	}
	w.renames = nil
	for i := range renames {
		w.renames = append(w.renames, renames[i].ID)
	}
	return w.latestName(ctx, renames)
}

// nameWithout returns the name that a group would have without the renames that the given function selects.
func (w *pendingChanges) nameWithout(ctx context.Context, ignores func(*storage.Row) bool) (string, error) {
	renames, err := w.validRenames(ctx)
	if err != nil {
		return w.first, err
	}
	return w.latestName(ctx, slices.DeleteFunc(renames, func(row storage.Row) bool { return ignores(&row) }))
}

// validRenames returns the renames that are not overruled.
func (w *pendingChanges) validRenames(ctx context.Context) ([]storage.Row, error) {
	renames, err := w.linesOf(ctx, roomName)
	if len(renames) == 0 {
		return nil, err
	}
	overruled := w.state.core.Graph().Overruled()
	return slices.DeleteFunc(renames, func(row storage.Row) bool { return slices.Contains(overruled, row.ID) }), err
}

// latestName returns the name from the rename that is last in the room's order. Without renames, it returns the name with which
// the room was created.
func (w *pendingChanges) latestName(ctx context.Context, renames []storage.Row) (string, error) {
	if len(renames) == 0 {
		return w.first, nil
	}
	latest, err := w.store.Latest(ctx, w.ID, renames)
	if latest == nil {
		return w.first, err
	}
	return w.valueOf(latest), nil
}

// settleName gives the room the name that follows from its stored entries. If the name cannot be saved, it is derived
// again at the next start.
func (r *Room) settleName(ctx context.Context) {
	name, err := r.pending.name(ctx)
	if err == nil {
		r.pending.judged = r.core.Graph().MembersVersion()
	}
	if err == nil && name != "" && name != r.meta.Name {
		r.meta.Name = name
		r.lines.shownMembersVersion = -1 // for View.Legacy
		err = r.Host.Store.Commit(ctx, &storage.Write{Room: r.ID, Meta: new(r.meta)})
	}
	if err != nil {
		r.Log.Warn("could not update the room's name", "err", err)
	}
}

// hasRename reports whether the room has the rename to name that was written at wallMS.
func (w *pendingChanges) hasRename(name string, wallMS int64) bool {
	for _, c := range w.choices {
		if c == (choice{roomName, name, wallMS}) {
			return true
		}
	}
	return false
}

// hasOrder reports whether the room uses the given ordering mode or is about to switch to it.
func (w *pendingChanges) hasOrder(mode ordering.Mode) bool {
	order := w.state.core.Order()
	return cmp.Or(w.mode, w.state.meta.Mode) == mode && (order.Mode == mode || order.Tentative > 0)
}
