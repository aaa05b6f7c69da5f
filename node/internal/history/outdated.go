package history

import (
	"bytes"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// An older change from a computer that was offline can appear in the history below the newer change that counts. A reader
// would take the older change for the current value, so the history marks it (docs/protocol/changes.md#latest). Only the
// lines above a change decide that, so the mark stays when the value changes again.

// standsBehindWinner reports whether m changes a value, and has lost to a change that is shown above it.
func (h *History) standsBehindWinner(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) bool {
	v := r.View()
	var rivals []storage.Row
	switch {
	case m.Kind == chat.KindTimer:
		return h.isOutdatedTimer(ctx, r, v, row)
	case m.Kind == chat.KindRenamed:
		rivals = h.renamesOfAuthor(ctx, r, v, row)
	case m.Kind == chat.KindTitle:
		rivals = h.linesWithIDs(ctx, r, v.Renames)
	case m.Change.New == chat.RoomDescription, m.Change.New == chat.RoomPicture:
		rivals, _ = h.host.Store.RoomProfileLinesBefore(ctx, r.ID, m.Change.New, row.Place()) // none after an error
	}
	rivals = slices.DeleteFunc(rivals, func(rival storage.Row) bool {
		return !follows(row, &rival) || slices.Contains(v.Overruled, rival.ID)
	})
	winner, err := h.host.Store.Latest(ctx, r.ID, append(rivals, *row))
	if err != nil || winner.Hash == row.Hash {
		return false
	}
	return m.Kind != chat.KindRenamed || winner.Line.Sender != row.Line.Sender
}

// isOutdatedTimer reports whether a concurrent change above row has set a longer period, and row was not restated.
func (h *History) isOutdatedTimer(ctx context.Context, r *replica.Room, v *roomview.View, row *storage.Row) bool {
	seconds := make(map[ordering.EntryID]uint32)
	var ids []ordering.EntryID
	for _, timer := range v.Timers {
		if !slices.Contains(v.Overruled, timer.ID) {
			seconds[timer.ID] = timer.Seconds
			ids = append(ids, timer.ID)
		}
	}
	own := seconds[row.ID]
	above := []storage.Row{*row}
	for _, line := range h.linesWithIDs(ctx, r, ids) {
		if follows(row, &line) {
			above = append(above, line)
		} else if line.ID != row.ID && line.WallMS == row.WallMS && seconds[line.ID] == own {
			return false
		}
	}
	return slices.ContainsFunc(above, func(rival storage.Row) bool {
		isLonger := ordering.LongerTimer(own, seconds[rival.ID]) != own
		return isLonger && !h.isReplaced(ctx, r, &rival, above)
	})
}

// isReplaced reports whether change is in the causal past of one of others. After an error it reports true.
func (h *History) isReplaced(ctx context.Context, r *replica.Room, change *storage.Row, others []storage.Row) bool {
	return slices.ContainsFunc(others, func(other storage.Row) bool {
		before, err := h.host.Store.HappenedBefore(ctx, r.ID, change, &other)
		return before || err != nil
	})
}

// linesWithIDs returns the lines with the given IDs, except for those that are hidden or cannot be read from the disk.
func (h *History) linesWithIDs(ctx context.Context, r *replica.Room, ids []ordering.EntryID) (lines []storage.Row) {
	for _, id := range ids {
		line, err := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(id.Origin), id.Seq)
		if err == nil && !line.Hidden {
			lines = append(lines, line)
		}
	}
	return lines
}

// renamesOfAuthor returns the lines by which the author of the rename in row has changed their name. Finding them examines
// the whole room, so it returns none if the author has written only one chain, or still has the name in row.
func (h *History) renamesOfAuthor(ctx context.Context, r *replica.Room, v *roomview.View, row *storage.Row) []storage.Row {
	chains := 0
	for d := range v.Authors {
		if v.Authors.Find(d, row.ClientKey) >= 0 {
			chains += max(1, v.Chains[d])
		}
	}
	name, _ := v.Authors.NameOf(row.ID.Origin.Device, row.ClientKey)
	if chains < 2 || name == row.Line.Sender {
		return nil
	}
	var found []storage.Row
	for after := uint64(0); ; {
		renames, _ := h.host.Store.Renames(ctx, r.ID, after) // none after an error
		for _, rename := range renames {
			after = rename.Arrival
			if !rename.Hidden && rename.ClientKey == row.ClientKey {
				found = append(found, rename)
			}
		}
		if len(renames) < chat.MaxPage {
			return found
		}
	}
}

// follows reports whether a is shown after b.
func follows(a, b *storage.Row) bool { return bytes.Compare(a.Place(), b.Place()) > 0 }
