package portable

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"os"

	"tertulia/chat"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

// SavedLine is a checked line of an exported or stored history.
type SavedLine struct {
	archive.Line
	Entry   *ordering.Entry // the signed entry; nil in files from other programs
	payload *ordering.Payload
	// hiddenTarget is the stamp of the message that the line answers or changes, if the line names a copy that is not shown.
	hiddenTarget *ordering.Stamp
}

const year10000 = 253_402_300_800 // in seconds since 1970

// SameLine reports whether two records at the same position of two histories are the same message.
func SameLine(a, b *archive.Record) bool {
	if a.OrderHash != "" && b.OrderHash != "" {
		return a.OrderHash == b.OrderHash
	}
	sameContent := a.Sender == b.Sender && a.Message == b.Message
	return a.ID == b.ID && a.Timestamp == b.Timestamp && sameContent
}

// isSigned reports, from a file's first record, whether the file is a signed Tertulia export.
func isSigned(first *archive.Record) bool {
	return len(first.Runs) > 0 || first.Digest != "" || first.OrderHash != ""
}

// FileLines yields the lines of an exported file.
func FileLines(path string) iter.Seq2[archive.Line, error] {
	return func(yield func(archive.Line, error) bool) {
		f, err := os.Open(path)
		if err != nil {
			yield(archive.Line{}, fmt.Errorf("node: read: %w", err))
			return
		}
		defer f.Close()
		archive.Read(f)(yield)
	}
}

// ArchivedLines yields an archive's lines as they appeared in the imported file.
func ArchivedLines(ctx context.Context, s *storage.Store, room ordering.RoomID) iter.Seq2[archive.Line, error] {
	return func(yield func(archive.Line, error) bool) {
		for object, err := range records(ctx, s, room) {
			var line archive.Line
			if err == nil {
				line, err = archive.Decode(object)
			}
			if !yield(line, err) || err != nil {
				return
			}
		}
	}
}

// Check verifies and numbers the lines of a file. In unsigned files from other programs, only the timestamps
// are checked.
func Check(lines iter.Seq2[archive.Line, error]) iter.Seq2[SavedLine, error] {
	return func(yield func(SavedLine, error) bool) {
		var ev verifier
		signed, index := false, uint64(0)
		for line, err := range lines {
			index++
			if index == 1 {
				signed = isSigned(&line.Record)
			}
			l := SavedLine{Line: line}
			switch {
			case err != nil:
			case signed:
				l.Entry, l.payload, err = ev.checkLine(&line)
				l.hiddenTarget = ev.hiddenTarget(l.payload)
			case line.Timestamp < 0 || line.Timestamp >= year10000:
				err = chat.Errorf(chat.CodeInvalid, "The timestamp of message %d must be in seconds since 1970.", index)
			}
			l.Index = index
			if !yield(l, err) || err != nil {
				return
			}
		}
	}
}

// StoredLines verifies all stored entries of a room and yields its final lines. list and damage are the
// results of ListOf.
func StoredLines(
	ctx context.Context,
	s *storage.Store,
	room storage.Room,
	list *linear.List,
	damage error,
) iter.Seq2[SavedLine, error] {
	return func(yield func(SavedLine, error) bool) {
		keys, err := s.Keys(ctx, room.ID)
		if err := cmp.Or(damage, err); err != nil {
			yield(SavedLine{}, err)
			return
		}
		var ring roomkey.Ring
		for _, k := range keys {
			ring.Add(k)
		}
		var ev verifier
		x := NewExporter(s, room, &ring, ordering.Origin.Tag)
		for line, err := range x.lines(ctx, list.Index()) {
			l := SavedLine{Line: archive.Line{Record: line.Record}}
			if err == nil {
				l.Entry, l.payload, err = ev.check(&line.Record)
			}
			if err == nil && !showsSignedText(&line) {
				err = changed(&line.Record,
					"the text shown on this computer is “"+entrytext.Beginning(line.row.Line.Text)+"”")
			}
			if !yield(l, err) || err != nil {
				return
			}
		}
		for run, err := range x.rest(ctx) {
			if err == nil && !ev.take(run.Bytes()) {
				err = chat.Errorf(chat.CodeInvalid,
					"The signature of entry %s is invalid, or an earlier entry is missing.",
					run.Last().ID())
			}
			if err != nil {
				yield(SavedLine{}, err)
				return
			}
		}
		if ev.index > 0 && ev.order != list.OrderHash() {
			yield(SavedLine{}, chat.Errorf(chat.CodeInvalid,
				"The room's order hash does not match the order hash of its last message."))
		}
	}
}

// ListOf rebuilds a room's final list from disk. It fails if the stored state is inconsistent.
func ListOf(ctx context.Context, s *storage.Store, room ordering.RoomID) (*linear.List, error) {
	saved, err := replica.SavedOrder(ctx, s, room)
	if err != nil || saved.Mark == nil {
		return linear.New(linear.Config{Room: room}, ordering.Lamport, ordering.Origin{}), err
	}
	recent, err := s.Recent(ctx, room)
	if err != nil {
		return nil, err
	}
	return linear.Resume(linear.Config{Room: room}, saved.Mark, saved.Emitted, recent, saved.Kept)
}

// showsSignedText reports whether the stored sender and text of a line are those that a node derives from the signed entry.
func showsSignedText(l *Line) bool {
	stored := &l.row.Line
	matches := func(derived *storage.Line) bool {
		return derived != nil && stored.Sender == derived.Sender && stored.Text == derived.Text
	}
	if !stored.Readable || matches(l.said) {
		return true
	}
	if l.entry.Kind == ordering.LineRenamed {
		// The text is the former name, which a node replaces if it resembles another person's name.
		return stored.Sender == l.said.Sender
	}
	// Decisions about phones have lines of their own if the node has understood and authorized them.
	if merge, ok := l.entry.Merge(); ok {
		return matches(entrytext.MergeLine(l.entry, merge))
	}
	return matches(entrytext.PhoneDecisionLine(l.entry))
}
