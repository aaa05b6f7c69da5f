package minutes

import (
	"context"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/minutes"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	"tertulia/storage"
)

// evidenceCollector collects the evidence for one range of messages. It reads the signed entries, not the stored lines,
// because each node erases and hides lines differently.
type evidenceCollector struct {
	*Builder
	stretch *card.MinutesRange
	before  ordering.Hash // the order hash just before the range
	rows    []storage.Row

	opening, places, offices, deletions, signatures []minutes.Exhibit

	runs     map[ordering.Hash]*ordering.Run // by the hashes of their entries
	size     int                             // total bytes of the runs
	messages map[ordering.EntryID]*message
	released map[ordering.Release]*message // deleted messages, by each release in their deletions
}

// message is the collected state of one message in the range.
type message struct {
	row     *storage.Row
	deleted bool
	goneAt  uint64 // index of its deletion, if that is within the range
	closed  bool   // its card was closed before the deletion
	moves   []int  // positions of its card's moves in the range
}

// gather collects the evidence for every line in s and for the deletions of those lines.
func (c *Builder) gather(ctx context.Context, s *card.MinutesRange) (*evidenceCollector, error) {
	rows, err := c.finals(ctx, max(s.First-1, 1), s.Last)
	if err != nil {
		return nil, err
	}
	f := &evidenceCollector{
		Builder:  c,
		stretch:  s,
		before:   ordering.Hash(c.Room.ID),
		rows:     rows,
		runs:     map[ordering.Hash]*ordering.Run{},
		messages: map[ordering.EntryID]*message{},
		released: map[ordering.Release]*message{},
	}
	if s.First > 1 {
		f.before, f.rows = rows[0].OrderHash, rows[1:]
	}
	for i := range f.rows {
		if err := f.addPlace(ctx, &f.rows[i]); err != nil {
			return nil, err
		}
	}
	for _, m := range f.messages {
		if m.goneAt > 0 && !m.closed {
			for _, i := range m.moves {
				move := &f.places[i]
				move.Payload = nil
				move.Unread = true
				move.Admin = false
			}
		}
	}
	if s.Version >= 6 {
		return f, f.markOutdatedEdits(ctx)
	}
	return f, nil
}

// exhibit returns the entry with a hash, and its payload if that can be read.
func (f *evidenceCollector) exhibit(
	ctx context.Context,
	role minutes.Role,
	id ordering.EntryID,
	hash ordering.Hash,
) (minutes.Exhibit, error) {
	if f.runs[hash] == nil {
		want := ordering.Want{Origin: id.Origin, After: id.Seq - 1, Tip: ordering.TipOf(id.Seq, hash)}
		for run, err := range f.Store.Runs(ctx, f.Room.ID, []ordering.Want{want}, 0) {
			if err != nil {
				return minutes.Exhibit{}, err
			}
			for _, e := range run.Entries {
				f.runs[e.Hash()] = &run
			}
			f.size += run.Size()
		}
	}
	run := f.runs[hash]
	switch {
	case run == nil:
		return minutes.Exhibit{}, errNotHere
	case role == minutes.Place && f.size > minutes.MaxEvidence:
		return minutes.Exhibit{}, errTooLong
	}
	e := run.Entries[id.Seq-run.First().Seq]
	x := minutes.Exhibit{Role: role, Entry: e, Hash: hash[:]}
	if e.Kind == ordering.LineDecision {
		x.Payload = e.Body
	} else if needsPlaintext(&x) {
		plain, err := f.Room.Keyring().Decrypt(e)
		if errors.Is(err, roomkey.ErrNoKey) && !e.Erased {
			return x, errNotHere
		}
		if _, err := ordering.DecodePayload(plain); err == nil {
			x.Payload = plain
		}
	}
	return x, nil
}

// needsPlaintext reports whether x is an encrypted entry whose payload the minutes use.
func needsPlaintext(x *minutes.Exhibit) bool {
	if x.IsMessage() || x.IsMove() {
		return true
	}
	return x.Is(ordering.LineEdited) || x.Is(ordering.LineDeleted) || x.Is(ordering.LineJoined)
}

func (f *evidenceCollector) addPlace(ctx context.Context, row *storage.Row) error {
	x, err := f.exhibit(ctx, minutes.Place, row.ID, row.Hash)
	if err != nil {
		return err
	}
	p, _ := ordering.DecodePayload(x.Payload)
	var of *message
	if p.ReplyTo != nil {
		of = f.messages[*p.ReplyTo]
	}
	x.Index = row.Index
	switch {
	case x.IsPostedResult(f.stretch.Version):
		x.Payload = nil
	case x.IsMessage():
		err = f.addMessage(ctx, row, &x)
	case x.Is(ordering.LineEdited):
		if x.Entry.HasRelease() {
			of = f.released[releaseOf(x.Entry)]
		}
		if of != nil && of.row.ClientKey == row.ClientKey {
			x.About = of.row.Index
		}
		if x.About == 0 || of.deleted {
			x.Payload = nil
		}
	case x.IsMove() && of != nil:
		move := card.Decode(p.Text)
		of.moves = append(of.moves, len(f.places))
		if move.Do == chat.DoClose && row.Index < of.goneAt {
			of.closed = true
		}
		if move.DependsOnAdmin() && row.ClientKey != of.row.ClientKey {
			x.Admin, err = f.Admin(ctx, row)
		} else if f.stretch.Version >= 2 && move.OpensIn(f.stretch.Version) != "" {
			x.Admin, err = f.Official(ctx, of.row)
		}
	case x.IsMove(), x.Is(ordering.LineJoined):
		x.Unread = x.Payload == nil
	default:
		x.Payload = nil
	}
	f.places = append(f.places, x)
	return err
}

func releaseOf(e *ordering.Entry) ordering.Release {
	return ordering.Release(e.Bytes()[len(e.Head()):])
}

// addMessage records a message. For a deleted message, proof of the deletion replaces the payload.
func (f *evidenceCollector) addMessage(ctx context.Context, row *storage.Row, x *minutes.Exhibit) error {
	m := &message{row: row}
	if f.messages[row.ID] == nil {
		f.messages[row.ID] = m
	}
	if row.Changed {
		if err := f.addDeletion(ctx, m); err != nil {
			return err
		}
	}
	if !m.deleted && x.Entry.HasRelease() {
		release := releaseOf(x.Entry)
		m.deleted = true
		f.deletions = append(f.deletions, minutes.Exhibit{
			Role:    minutes.Deletion,
			Index:   row.Index,
			Entry:   x.Entry,
			Hash:    x.Hash,
			Release: release[:],
		})
	}
	x.Gone = m.goneAt > 0
	x.Unread = x.Payload == nil && !x.Gone && !x.Entry.HasRelease()
	if m.deleted {
		x.Payload = nil
	}
	return nil
}

// addDeletion adds the first deletion of a message, if there is one.
func (f *evidenceCollector) addDeletion(ctx context.Context, m *message) error {
	changes, err := f.Store.Changes(ctx, f.Room.ID, m.row.ID, m.row.ClientKey)
	for _, c := range changes {
		isDeletion := entrytext.KindOf(c.Kind, c.Deed) == chat.KindDeleted && entrytext.Changes(&c, m.row)
		if !isDeletion || f.Room.View().Overrules(&c, m.row) {
			continue
		}
		x, err := f.exhibit(ctx, minutes.Deletion, c.ID, c.Hash)
		if err != nil {
			return err
		}
		p, _ := ordering.DecodePayload(x.Payload)
		if d, decided := entrytext.DecisionIn(x.Entry); decided {
			p.Releases, p.ReplyTo = d.Releases, &d.Message
		}
		if p.ReplyTo != nil && *p.ReplyTo != m.row.ID { // the deletion of a hidden repeat proves nothing about this entry
			continue
		}
		for _, r := range p.Releases {
			f.released[r] = m
		}
		x.Index = m.row.Index
		if !m.deleted {
			m.deleted, f.deletions = true, append(f.deletions, x)
			if c.Index <= f.stretch.Last {
				m.goneAt = c.Index
			}
		}
	}
	return err
}

// addMoves adds the opening move and the signatures of a minutes card, and returns the card's author.
func (f *evidenceCollector) addMoves(
	ctx context.Context,
	c *chat.Card,
	s *card.MinutesRange,
) (author card.Voter, err error) {
	of, err := f.History.Row(ctx, f.Room, c.ID)
	if err != nil {
		return author, err
	}
	signers := map[string]bool{}
	for _, item := range c.Items {
		signers[item.ID] = true
	}
	rows, err := f.Store.Moves(ctx, f.Room.ID, of.ID, storage.FinalPlace(0))
	for i := 0; i < len(rows) && err == nil; i++ {
		var x minutes.Exhibit
		row, move := &rows[i], card.Decode(rows[i].Line.Text)
		switch by := (card.Voter{Key: row.ClientKey}); {
		case f.opening == nil && by.Key == of.ClientKey && move.Opens() != "":
			x, err = f.exhibit(ctx, minutes.Opening, row.ID, row.Hash)
			p, _ := ordering.DecodePayload(x.Payload)
			f.opening = append(f.opening, x)
			author = card.Voter{Key: by.Key, Name: p.Name}
		case signers[by.ID()] && s.SignedBy(&move):
			x, err = f.exhibit(ctx, minutes.Signature, row.ID, row.Hash)
			f.signatures = append(f.signatures, x)
			signers[by.ID()] = false
		}
	}
	return author, err
}

// addAppointments adds the chain of appointments, starting at the room's creator, that proves that those who
// deleted others' messages were administrators.
func (f *evidenceCollector) addAppointments(ctx context.Context) error {
	byOthers := slices.DeleteFunc(slices.Clone(f.deletions), func(x minutes.Exhibit) bool {
		return x.Is(ordering.LineDeleted) || x.Release != nil && x.Entry.ReleasedBy(x.Entry.Client.Key)
	})
	if len(byOthers) == 0 {
		return nil
	}
	creator, err := f.addGenesis(ctx)
	admins := map[ordering.DeviceKey]bool{creator: true}
	unproved := func(x minutes.Exhibit) bool { return x.Release != nil || !admins[x.Entry.Origin.Device] }
	more := true
	for after := uint64(0); err == nil && more && slices.ContainsFunc(byOthers, unproved); after += chat.MaxPage {
		var rows []storage.Row
		rows, err = f.Store.Finals(ctx, f.Room.ID, after, chat.MaxPage)
		more = len(rows) == chat.MaxPage
		for _, row := range rows {
			if row.Deed != ordering.Appoint || !admins[row.ID.Origin.Device] {
				continue
			}
			x, err := f.exhibit(ctx, minutes.Appointment, row.ID, row.Hash)
			if err != nil {
				return err
			}
			if d, ok := entrytext.DecisionIn(x.Entry); ok && !admins[d.Device] {
				admins[d.Device] = true
				f.offices = append(f.offices, x)
			}
		}
	}
	return err
}

// addGenesis adds the first entry of the room, and returns its author.
func (f *evidenceCollector) addGenesis(ctx context.Context) (creator ordering.DeviceKey, err error) {
	origins, err := f.Store.Origins(ctx, f.Room.ID)
	for _, o := range origins {
		first := ordering.EntryID{Origin: o, Seq: 1}
		if e, _, err := f.Store.Entry(ctx, f.Room.ID, first); err == nil && e.Hash() == ordering.Hash(f.Room.ID) {
			x, err := f.exhibit(ctx, minutes.Appointment, e.ID(), e.Hash())
			f.offices = append(f.offices, x)
			return o.Device, err
		}
	}
	return creator, errors.Join(err, errNotHere)
}

// evidence returns all exhibits. The first exhibit from each run includes the signed run, with all bodies
// erased.
func (f *evidenceCollector) evidence() []minutes.Exhibit {
	all, carried := slices.Concat(f.opening, f.places, f.offices, f.deletions, f.signatures), map[*ordering.Run]bool{}
	for i := range all {
		if run := f.runs[all[i].Entry.Hash()]; !carried[run] {
			heads := ordering.Run{Sig: run.Sig}
			for _, e := range run.Entries {
				heads.Entries = append(heads.Entries, e.Erase())
			}
			all[i].Run, carried[run] = heads.Bytes(), true
		}
	}
	return all
}
