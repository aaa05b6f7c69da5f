package history

import (
	"bytes"
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// An older change from a computer that was offline can appear in the history below the newer change that counts. A reader
// would take the older change for the current value, so the history marks it (docs/protocol/changes.md#latest).

// standsBehindWinner reports whether m changes a value, and comes after the change that counts.
func (h *History) standsBehindWinner(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) bool {
	v := r.View()
	var winner ordering.EntryID
	switch {
	case m.Kind == chat.KindRenamed:
		return h.isOutdatedName(ctx, r, v, row)
	case m.Kind == chat.KindTimer:
		return h.isOutdatedTimer(ctx, r, v, row)
	case m.Kind == chat.KindTitle:
		winner = v.NamedBy
	case m.Change.New == chat.RoomDescription:
		winner = v.Profile.DescribedBy
	case m.Change.New == chat.RoomPicture:
		winner = v.Profile.PicturedBy
	}
	if winner.Seq == 0 || winner.Origin == row.ID.Origin {
		return false
	}
	line, err := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(winner.Origin), winner.Seq)
	return err == nil && follows(row, &line)
}

// isOutdatedTimer reports whether a change of the timer comes after all changes to the period that is in force.
func (h *History) isOutdatedTimer(ctx context.Context, r *replica.Room, v *roomview.View, row *storage.Row) bool {
	isBehind := false
	for _, timer := range v.Timers {
		if time.Duration(timer.Seconds)*time.Second != v.Timer {
			continue
		}
		line, err := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(timer.ID.Origin), timer.ID.Seq)
		if err != nil || !follows(row, &line) {
			return false
		}
		isBehind = true
	}
	return isBehind
}

// isOutdatedName reports whether a person's rename comes after the last rename to the name that the person has.
func (h *History) isOutdatedName(ctx context.Context, r *replica.Room, v *roomview.View, row *storage.Row) bool {
	devices := 0
	for d := range v.Authors {
		if v.Authors.Find(d, row.ClientKey) >= 0 {
			devices++
		}
	}
	name, _ := v.Authors.NameOf(row.ID.Origin.Device, row.ClientKey)
	if devices < 2 || name == row.Line.Sender { // the search below examines the whole room
		return false
	}
	isBehind := false
	for after := uint64(0); ; {
		renames, _ := h.host.Store.Renames(ctx, r.ID, after) // none after an error
		for i := range renames {
			other := &renames[i]
			after = other.Arrival
			if other.Hidden || other.ClientKey != row.ClientKey || other.Line.Sender != name {
				continue
			}
			if follows(other, row) {
				return false
			}
			isBehind = true
		}
		if len(renames) < chat.MaxPage {
			return isBehind
		}
	}
}

// follows reports whether a is shown after b.
func follows(a, b *storage.Row) bool { return bytes.Compare(a.Place(), b.Place()) > 0 }
