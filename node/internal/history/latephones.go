package history

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// A computer can show a disappearing message for longer than the period after it was written: the author's computer
// waits for a reader, and a reader's computer may have been off. A phone user who joins in that time is a newcomer, and
// must not get the message.

// LastMissed returns the value of [chat.Guest.LastMissed] for a phone user who has joined their room.
func (h *History) LastMissed(ctx context.Context, guest *chat.Guest) (last uint64, err error) {
	r, err := h.rooms.Find(ctx, guest.Room)
	if err != nil || len(r.View().Timers) == 0 {
		return 0, err
	}
	joined, found, err := h.host.Store.Client(ctx, r.ID, people.PersonKey(guest.Key), clientid.Phone.ID(""))
	if !found {
		return 0, err
	}
	joinedAt := entrytext.WrittenAt(joined.WallMS)
	for _, stage := range []storage.Stage{storage.StageWaiting, storage.StageRunning} {
		timers, err := h.host.Store.ExpiriesAt(ctx, r.ID, stage)
		if err != nil {
			return 0, err
		}
		for _, timer := range timers {
			row, _ := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(timer.ID.Origin), timer.ID.Seq) // zero if it was lost
			isEarlier := row.Arrival < joined.Arrival && row.TS < joined.TS
			if isEarlier && isOlderThanPeriod(&row, timer.Seconds, joinedAt) {
				last = max(last, row.Arrival)
			}
		}
	}
	return last, ctx.Err()
}

// ShowsMissed reports whether this node still shows the last message that a phone user has missed.
func (h *History) ShowsMissed(ctx context.Context, room ordering.RoomID, guest *chat.Guest) bool {
	if guest.LastMissed == 0 {
		return false
	}
	rows, _ := h.host.Store.Since(ctx, room, guest.LastMissed-1, 1) // none after an error
	return len(rows) > 0 && !rows[0].Disappeared
}

// PhonesBehind returns the phone users who had joined before a message arrived, and are not known to have read it.
func (h *History) PhonesBehind(ctx context.Context, r *replica.Room, message *storage.Row) ([]*roomview.Phone, error) {
	v := r.View()
	hasRead := make(map[ordering.PersonKey]bool)
	id := message.ID.String()
	for _, reader := range v.Readers {
		hasRead[reader.Key] = reader.HasRead(id, message.Index)
	}
	var behind []*roomview.Phone
	for _, phone := range v.Phones.List {
		if hasRead[phone.Person] || phone.Removed() || phone.Person == message.ClientKey {
			continue
		}
		joined, found, err := h.host.Store.Client(ctx, r.ID, phone.Person, clientid.Phone.ID(""))
		if err != nil {
			return nil, err
		}
		if found && joined.Arrival < message.Arrival {
			behind = append(behind, phone)
		}
	}
	return behind, nil
}

// isMissed reports whether the caller is a phone user who joined too late for a disappearing message.
func (h *History) isMissed(ctx context.Context, room ordering.RoomID, timer *storage.Expiry) bool {
	guest := host.PhoneOf(ctx)
	if guest == nil || guest.LastMissed == 0 {
		return false
	}
	row, _ := h.host.Store.Find(ctx, room, ordering.OriginTag(timer.ID.Origin), timer.ID.Seq) // zero counts as missed
	return row.Arrival <= guest.LastMissed && isOlderThanPeriod(&row, timer.Seconds, h.host.Now())
}

// missedOriginal is like isMissed, for the message that a reply quotes.
func (h *History) missedOriginal(ctx context.Context, room ordering.RoomID, original ordering.EntryID) bool {
	if guest := host.PhoneOf(ctx); guest == nil || guest.LastMissed == 0 {
		return false
	}
	timer, found, _ := h.host.Store.ExpiryOf(ctx, room, original) // not found after an error
	return found && h.isMissed(ctx, room, &timer)
}

func isOlderThanPeriod(message *storage.Row, seconds uint32, at time.Time) bool {
	age := at.Sub(entrytext.WrittenAt(message.WallMS))
	return seconds > 0 && age >= time.Duration(seconds)*time.Second
}
