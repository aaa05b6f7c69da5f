package view

import (
	"encoding/json"
	"hash/fnv"
	"slices"
	"strconv"
	"time"

	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// Copy holds the newest messages of a room, which a page stores for reading without a connection.
type Copy struct {
	Head Head `json:"head" ts:"Pick<Head, 'room'|'title'|'face'|'closed'>"`
	// A string stands for the stored row with that `sum`.
	Rows []any `json:"rows,omitempty" ts:"(Row | string)[]"`
}

// CopyOf converts a snapshot to a Copy. stored lists the checksums of the rows that the page already has; for
// those rows, only the checksum is sent.
func (sc *Screen) CopyOf(s *present.Snapshot, stored []string) *Copy {
	room, _ := s.OpenedRoom()
	h := sc.headOf(s, &room)
	c := &Copy{Head: Head{Room: h.Room, Title: h.Title, Face: h.Face, Closed: h.Closed, Timer: h.Timer}}
	for i := range s.Rows {
		row := sc.rowOf(s, &s.Rows[i], foldBytes)
		if row.Until != 0 { // a page could not erase a stored message while it is closed
			continue
		}
		sum := fnv.New64a()
		_ = json.NewEncoder(sum).Encode(row) // a row always encodes, and a hash does not fail
		row.Sum = strconv.FormatUint(sum.Sum64(), 36)
		if slices.Contains(stored, row.Sum) {
			c.Rows = append(c.Rows, row.Sum)
		} else {
			c.Rows = append(c.Rows, row)
		}
	}
	return c
}

// WatchCopy makes a later [Update] report, once, that the page's copy of a room is outdated. Call it before reading
// the messages of the copy, so that no change is missed.
func (sc *Screen) WatchCopy(room string) { sc.copied.Store(room, true) }

// outdated returns the watched rooms that have changed since the previous snapshot in a way that the rows of s may
// not show. New messages at the end of the open room do not count, because the page adds those rows to its copy.
func (sc *Screen) outdated(s *present.Snapshot) (rooms []string) {
	was := sc.shown
	if was == nil {
		return nil
	}
	for id := range sc.copied.Range {
		id := id.(string)
		before, _ := roomtext.FindRoom(was.View.Rooms, id)
		now, _ := roomtext.FindRoom(s.View.Rooms, id)
		grown := now.Total != before.Total || now.FinalIndex != before.FinalIndex
		open := id == s.Room
		revised := open && s.Revisions != was.Revisions
		showsNewest := open && !s.Newer
		if revised || grown && !showsNewest {
			sc.copied.Delete(id)
			rooms = append(rooms, id)
		}
	}
	return rooms
}

// dateOf returns the full date of a day separator, or "" for other rows.
func (sc *Screen) dateOf(r *rowview.Row) string {
	if r.Kind != rowview.RowDay {
		return ""
	}
	day, _ := time.Parse(time.DateOnly, r.Day) // present has formatted it
	return sc.Lang.Date(day, time.Time{})
}
