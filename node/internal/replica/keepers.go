package replica

import (
	"context"
	"crypto/rand"
	"maps"
	"slices"

	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file tracks which members keep the group going (docs/protocol/mailboxes.md#m17).

// keepers has the newest announcement of each device.
type keepers struct {
	texts     map[ordering.DeviceKey]string // views share the map
	awaitsKey bool                          // an announcement could not be read
}

// changesKeepers reports whether w may add an announcement.
func changesKeepers(w *storage.Write) bool {
	isAnnouncement := func(x storage.Entry) bool {
		return x.Entry.Client != nil && clientid.Keeper.Marks(x.Entry.Kind, x.Entry.Client.ID)
	}
	return len(w.Opened) > 0 || w.Install != nil || slices.ContainsFunc(w.Entries, isAnnouncement)
}

// loadKeepers reads the announcements from the stored lines, and logs an error.
func (ls *lines) loadKeepers(ctx context.Context) {
	if ls.state.pair != (ordering.Pair{}) {
		return
	}
	rows, err := ls.Host.Store.LastQuietLines(ctx, ls.ID, clientid.Keeper.ID(""))
	if err != nil {
		ls.Log.Warn("could not read who keeps the room going", "err", err)
		return
	}
	found := keepers{texts: make(map[ordering.DeviceKey]string)}
	for _, row := range slices.Backward(rows) { // the newest line of a device comes last
		text, err := ls.textOf(ctx, row.ID)
		if err != nil { // the line's key may have come in the same commit
			found.awaitsKey = true
			continue
		}
		found.texts[row.ID.Origin.Device] = text
	}
	if !maps.Equal(found.texts, ls.keepers.texts) {
		ls.shownMembersVersion = -1
	}
	ls.keepers = found
}

// textOf decrypts the text of a stored line.
func (ls *lines) textOf(ctx context.Context, id ordering.EntryID) (string, error) {
	e, _, err := ls.Host.Store.Entry(ctx, ls.ID, id)
	if err != nil {
		return "", err
	}
	p, err := ls.keys.Ring.Read(e)
	if err != nil {
		return "", err
	}
	return p.Text, nil
}

// AnnounceKeeping writes this device's announcement as a keeper, unless the room has that text already.
func (r *Room) AnnounceKeeping(ctx context.Context, text string) error {
	if old, hasAnnounced := r.View().Keepers[r.Host.Device]; hasAnnounced && old == text {
		return nil
	}
	p := ordering.Payload{Name: r.Host.NodeID, Text: text}
	if err := r.WriteAndWait(ctx, r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.Keeper.ID(rand.Text()), p)); err != nil {
		return err
	}
	return r.Refresh(ctx)
}
