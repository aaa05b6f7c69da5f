package mailing

import (
	"context"
	"maps"
	"slices"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/ordering"
	"tertulia/storage/files"
)

// Maximum age of a message whose file is still offered to mailboxes.
const (
	ownFilesFor   = filecache.DeliveryPeriod
	otherFilesFor = 7 * host.Day
)

// offerFiles offers the mailbox the recent files that are complete locally, and reports whether it still
// lacks any.
func (t *route) offerFiles(ctx context.Context) (pending bool, err error) {
	offers, err := t.offers(ctx)
	asksForSpace := t.ask.Swap(false)
	if isSayingFarewell(t.room.View()) {
		offers = slices.DeleteFunc(offers, func(o mailbox.Offer) bool { return o.Entry.Origin.Device != t.host.Device })
		asksForSpace = false
	}
	if err != nil || len(offers) == 0 && !asksForSpace {
		return false, err
	}
	for more := true; more; more = len(offers) > 0 {
		some := offers[:min(len(offers), mailbox.MaxOffers)]
		offers = offers[len(some):]
		reply, err := mailbox.OfferFiles.Ask(ctx, t.host.Net, t.mailbox, t.room.ID, some)
		if err == nil && len(reply.Fates) != len(some) {
			err = mailbox.Malformed
		}
		if err == nil {
			err = t.note(ctx, reply.Space)
		}
		if err != nil {
			return false, err
		}
		if reply.Since != t.since {
			pending, t.since = pending || t.since != 0, reply.Since
			t.forget()
		}
		for i, fate := range reply.Fates {
			t.noteHolders(ctx, files.ID(some[i].File), reply.Holders[i])
			if fate == mailbox.Whole {
				t.whole[files.ID(some[i].File)] = true
			}
			if fate == mailbox.Whole || fate == mailbox.Obsolete {
				t.offered[ordering.EntryID(some[i].Entry)] = true
			} else {
				pending = true
			}
		}
	}
	t.cache.Deliveries.NoteMailed(ctx, t.room.ID, t.mailbox, maps.Clone(t.whole))
	return pending, nil
}

// noteHolders records the members that have a file according to the mailbox. Their copies count only as carried, so that this
// device does not rely on them before it has asked those members itself.
func (t *route) noteHolders(ctx context.Context, id files.ID, keys [][]byte) {
	for _, key := range keys {
		if len(key) == len(ordering.DeviceKey{}) && t.room.View().Member[ordering.DeviceKey(key)] {
			t.cache.Deliveries.NoteRecipient(ctx, id, filecache.Recipient{Device: ordering.DeviceKey(key), IsCarrier: true})
		}
	}
}

// offers returns the files that the mailbox has not yet reported as complete or obsolete, oldest first.
func (t *route) offers(ctx context.Context) (offers []mailbox.Offer, err error) {
	for row, err := range t.host.Store.FilesSince(ctx, t.room.ID, t.host.Now().Add(-ownFilesFor)) {
		if err != nil {
			return nil, err
		}
		f := row.Line.File
		if t.offered[row.ID] || f.Size > files.MaxSize {
			continue
		}
		age := t.host.Since(entrytext.WrittenAt(row.WallMS))
		isTooOld := age > otherFilesFor && row.ID.Origin.Device != t.host.Device
		if isTooOld || !t.cache.Store.Has(files.ID(f.ID)) {
			continue
		}
		offers = append(offers, mailbox.Offer{
			Entry: mailbox.EntryID(row.ID),
			File:  slices.Clone(f.ID[:]),
			Size:  int64(f.Size),
		})
	}
	kept, err := t.host.Store.KeptFiles(ctx, t.room.ID)
	for _, f := range kept {
		if !t.offered[f.Message] && f.Size <= files.MaxSize && t.cache.Store.Has(files.ID(f.ID)) {
			offers = append(offers, mailbox.Offer{Entry: mailbox.EntryID(f.Message), File: f.ID[:], Size: f.Size})
		}
	}
	return offers, err
}
