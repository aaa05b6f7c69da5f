package replica

import (
	"context"
	"crypto/ed25519"
	"maps"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/receipts"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file signs, stores and applies entry marks: the read receipts for messages that no index mark covers.

// entryMarks is the state that presence keeps for entry marks, beside the marks in its book.
type entryMarks struct {
	// ownIsCurrent is true if the entry mark of the node's own person covers all tentative lines that storage has as seen.
	ownIsCurrent bool
	readAt       time.Time                   // when ownIsCurrent last became false
	applied      ordering.Vector             // the lines that were marked as read because of another node's entry marks
	finalIndexes map[ordering.EntryID]uint64 // cache of finalIndexOf, emptied in each round
}

// unkeptWrite returns the write that stores the new receipts. It first discards the entry marks that those receipts
// have made redundant, so that a room in which everything is final and read has no entry marks to exchange.
func (p *presence) unkeptWrite() *storage.Write {
	w := &storage.Write{Room: p.ID}
	for i := range p.Unkept {
		r := &p.Unkept[i]
		key := roomview.ReaderKey{Device: r.Device, Person: r.Person, Entries: true}
		switch mark, exists := p.Receipts[key]; {
		case !exists:
		case len(p.beyondIndexMark(r.Device, r.Person, mark.Entries.Vector())) == 0:
			p.Discard(key)
			w.DeleteEntryMark(mark.Receipt)
		case r.IsEntryMark():
			w.PutEntryMark(mark.Receipt)
		}
		if !r.IsEntryMark() {
			w.Read = append(w.Read, *r)
		}
	}
	return w
}

// beyondIndexMark returns the chains of read whose last line a person's index mark does not cover.
func (p *presence) beyondIndexMark(d ordering.DeviceKey, who ordering.PersonKey, read ordering.Vector) ordering.Vector {
	upTo := p.Receipts[roomview.ReaderKey{Device: d, Person: who}].UpTo
	beyond := read.Clone()
	if d == p.Host.Device && p.isUnprovable(upTo) {
		return beyond
	}
	maps.DeleteFunc(beyond, func(o ordering.Origin, seq uint64) bool {
		index := p.finalIndexOf(ordering.EntryID{Origin: o, Seq: seq})
		return index > 0 && index <= upTo
	})
	return beyond
}

// finalIndexOf returns the index of a line, or 0 if the line is not known to be final.
func (p *presence) finalIndexOf(id ordering.EntryID) uint64 {
	index, cached := p.finalIndexes[id]
	if cached {
		return index
	}
	row, _ := p.Host.Store.Find(context.WithoutCancel(p.state.ctx), p.ID, ordering.OriginTag(id.Origin), id.Seq) // zero after an error
	if p.finalIndexes == nil {
		p.finalIndexes = make(map[ordering.EntryID]uint64)
	}
	p.finalIndexes[id] = row.Final.Index
	return row.Final.Index
}

// maxUnprovable is the number of final lines beyond which an entry mark no longer stands in for an index mark.
const maxUnprovable = 256

// isUnprovable reports whether other members may be unable to reach an index. They ignore an index mark beyond their own
// final list.
func (p *presence) isUnprovable(index uint64) bool {
	provable := p.state.core.ProvableIndex()
	return provable > 0 && provable < index && index-provable <= maxUnprovable
}

// newestChains returns the chains of the last final lines up to an index, for an entry mark that stands in for an index mark.
func (p *presence) newestChains(upTo uint64) ordering.Vector {
	count := min(upTo, maxUnprovable)
	ctx := context.WithoutCancel(p.state.ctx)
	rows, _ := p.Host.Store.Finals(ctx, p.ID, upTo-count, int(count)) // the next round tries again
	chains := make(ordering.Vector)
	for i := range rows {
		id := rows[i].ID
		chains[id.Origin] = max(chains[id.Origin], id.Seq)
	}
	return chains
}

// confirmEntries signs and records a local person's entry mark, if read has lines that the person's marks lack.
func (p *presence) confirmEntries(now time.Time, key ed25519.PrivateKey, name string, read ordering.Vector) {
	device, person := p.Host.Device, people.PersonKey(key)
	old := p.Receipts[roomview.ReaderKey{Device: device, Person: person, Entries: true}]
	marked := old.Entries.Vector()
	if marked.Covers(p.beyondIndexMark(device, person, read)) {
		return
	}
	marked.Merge(read)
	marked = p.beyondIndexMark(device, person, marked)
	if len(marked) == 0 {
		return
	}
	version := nextMarkVersion(now, old.Version)
	p.Take(now, device, ordering.SignEntryMark(p.Host.Key, key, p.ID, name, version, marked))
}

// nextMarkVersion returns the version of the entry mark that follows one with the version previous. The time keeps the
// version growing after the previous mark was discarded, or lost in a restore.
func nextMarkVersion(now time.Time, previous uint64) uint64 {
	return max(uint64(max(now.UnixMilli(), 0)), previous+1)
}

// noteSeenEntries updates a person's entry mark from this node's stored read state, and reports whether it succeeded.
func (p *presence) noteSeenEntries(now time.Time, key ed25519.PrivateKey, name string) bool {
	if !p.sharesReading() {
		return false
	}
	seen, err := p.Host.Store.SeenBeyondIndex(context.WithoutCancel(p.state.ctx), p.ID)
	if err != nil {
		p.Log.Warn("could not find the lines that were read", "err", err)
		return false
	}
	p.confirmEntries(now, key, name, seen)
	return true
}

// noteOwnEntries updates the entry mark of the node's own person. While lines are becoming final, it waits for one
// round, because the index mark will then usually cover them. It reports whether it must be called in the next round.
func (p *presence) noteOwnEntries(now time.Time) (retry bool) {
	own, ok := p.People.Profile()
	if !ok || p.ownIsCurrent {
		return false
	}
	if now.Sub(p.readAt).Abs() < receipts.ReceiptsEvery && p.View().ShouldProgress() {
		return true
	}
	p.ownIsCurrent = p.noteSeenEntries(now, own.Key, own.Name)
	return false
}

// signOwnMarks signs the marks of the node's own person without waiting for a round. A device that has left signs none.
func (p *presence) signOwnMarks() {
	if own, ok := p.People.Profile(); ok {
		now := p.Host.Now()
		p.noteRead(now, own.Key, own.Name)
		p.noteSeenEntries(now, own.Key, own.Name)
	}
}

// sendLastRound sends the receipts that would have waited for the next round. The room calls it when it stops, because
// people often quit right after reading, and the next meeting may be days away.
func (p *presence) sendLastRound() {
	if len(p.peers) == 0 {
		return
	}
	p.signOwnMarks()
	if !p.Due.IsZero() {
		p.Due = p.Host.Now()
		p.SendDue(p.Due)
	}
}

// applyRemoteEntries marks the lines as read that a local person's entry marks from other nodes name. It reports
// whether it must be called in the next round.
func (p *presence) applyRemoteEntries() (retry bool) {
	read := ordering.Vector{}
	for r := range p.remoteReads {
		read.Merge(r.Entries.Vector())
	}
	if p.applied.Covers(read) {
		return false
	}
	if p.View().Entries != p.state.core.Graph().Have().Count() { // some of the lines may not be stored yet
		return true
	}
	if err := p.commitRead(p.state.ctx, &storage.Write{Room: p.ID, ReadEntries: read}); err != nil {
		if p.state.ctx.Err() == nil {
			p.Log.Warn("could not note what was read at another node", "err", err)
		}
		return false
	}
	p.applied = read
	return false
}

// ConfirmEntries sends the members a receipt that a local person, or a phone user, has read the lines that read covers.
func (r *Room) ConfirmEntries(ctx context.Context, key ed25519.PrivateKey, name string, read ordering.Vector) error {
	if len(read) == 0 {
		return nil
	}
	return r.postReceipt(ctx, func(now time.Time) { r.presence.confirmEntries(now, key, name, read) })
}

// ConfirmTentative is like ConfirmEntries for the tentative lines at or before place.
func (r *Room) ConfirmTentative(ctx context.Context, key ed25519.PrivateKey, name string, place []byte) error {
	read, err := r.Host.Store.TentativeUpTo(ctx, r.ID, place)
	if err != nil {
		return err
	}
	return r.ConfirmEntries(ctx, key, name, read)
}

// MarkSeen marks single lines as read, and sends the receipt of the node's own person for them.
func (r *Room) MarkSeen(ctx context.Context, lines []ordering.EntryID) error {
	confirmed, err := r.Host.Store.MarkSeen(ctx, r.ID, lines)
	if err != nil {
		return err
	}
	r.Host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): ""}})
	return r.calls.post(ctx, func() {
		if own, ok := r.People.Profile(); ok && r.presence.sharesReading() {
			r.presence.confirmEntries(r.Host.Now(), own.Key, own.Name, confirmed)
		}
	})
}
