package portable

import (
	"crypto/sha256"
	"slices"

	"tertulia/chat"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// This file verifies that an export is unmodified. The author's device signed each line's entry, and the
// person signed the name and text. The order hash covers the sequence of lines, and a digest covers the
// remaining fields.

// verifier verifies the records of an export. They must be passed in order, starting with the first.
type verifier struct {
	room   ordering.RoomID
	index  uint64        // of the last record
	tail   bool          // the records that were tentative at export have begun
	order  ordering.Hash // order hash of the last final record
	chains map[string]*signedChain
}

// signedChain is the verified part of one origin's chain.
type signedChain struct {
	end     ordering.Ref      // the last entry
	forked  bool              // there are several branches
	entries []*ordering.Entry // entries after the origin's last checked line
	// hidden has the stamps of the messages that are signed but have no record so far, such as repeats (L7).
	hidden map[ordering.EntryID]*ordering.Stamp
}

// checkLine is like check, but also verifies the line's digest.
func (ev *verifier) checkLine(l *archive.Line) (*ordering.Entry, *ordering.Payload, error) {
	e, p, err := ev.check(&l.Record)
	if err != nil {
		return nil, nil, err
	}
	if digest, err := archive.DigestOf(l.Object); err != nil || digest != l.Digest {
		return nil, nil, changed(&l.Record, "its node or other metadata differs from what was exported")
	}
	return e, p, nil
}

// check verifies the next record and returns its entry and its payload, if any. An error is a *chat.Error
// that describes the modification.
func (ev *verifier) check(r *archive.Record) (*ordering.Entry, *ordering.Payload, error) {
	ev.tail = ev.tail || r.Index == 0
	ev.index++
	misnumbered := r.Index != ev.index
	if ev.tail { // tentative records have no number
		misnumbered = r.Index != 0 || r.SeqNumber != 0
	}
	if misnumbered {
		return nil, nil, chat.Errorf(chat.CodeInvalid, "Message %d is followed by message %d.", ev.index-1, r.Index).
			WithHint("Messages are missing or out of order.")
	}
	r.Index = ev.index
	for _, b := range r.Runs {
		if !ev.take(b) {
			return nil, nil, changed(r, "its signature is invalid, or an earlier entry is missing")
		}
	}
	e := ev.entry(r)
	if e == nil {
		return nil, nil, changed(r, "there is no signed message with its id")
	}
	p, err := checkWords(r, e)
	if err != nil {
		return nil, nil, err
	}
	hash := ""
	if !ev.tail {
		ev.order = ordering.NextOrderHash(ev.order, e.Hash())
		hash = ev.order.String()
	}
	switch {
	case r.Timestamp != archive.Seconds(e.WallMS):
		return nil, nil, changed(r, "its time differs from the signed time")
	case r.Lamport != e.TS, r.SeqNumber != 0 && r.SeqNumber != r.Index, r.OrderHash != hash:
		return nil, nil, changed(r, "its position differs from its original position")
	}
	return e, p, nil
}

func changed(r *archive.Record, what string) error {
	return chat.Errorf(chat.CodeInvalid, "Message %d (%s) was changed: %s.", r.Index, quote(r), what)
}

// quote describes a record for an error message.
func quote(r *archive.Record) string {
	if r.Type != archive.Chat {
		return r.Type
	}
	return r.Sender + ": “" + entrytext.Beginning(r.Message) + "”"
}

// take reports whether the encoded run b is validly signed and continues its author's chain without a gap. It
// keeps the entries until their lines are checked.
func (ev *verifier) take(b []byte) bool {
	run, err := ordering.DecodeRun(b)
	if err != nil {
		return false
	}
	if _, err := ordering.VerifyRun(run); err != nil {
		return false
	}
	if ev.chains == nil {
		ev.room = entrytext.RoomOf(run.First())
		ev.order, ev.chains = ordering.Hash(ev.room), make(map[string]*signedChain)
	}
	tag := ordering.OriginTag(run.Origin())
	c := ev.chains[tag]
	if c == nil {
		c = &signedChain{hidden: make(map[ordering.EntryID]*ordering.Stamp)}
		ev.chains[tag] = c
	}
	c.entries = append(c.entries, run.Entries...)
	for _, e := range run.Entries {
		if e.Kind.Said() {
			c.hidden[e.ID()] = e.Client
		}
	}
	return entrytext.RoomOf(run.First()) == ev.room && c.follows(run)
}

// follows reports whether run continues the chain or the chain has forked, and advances c.end.
func (c *signedChain) follows(run ordering.Run) bool {
	first := run.First()
	c.forked = c.forked || first.Seq <= c.end.Seq
	whole := c.forked || first.Seq == c.end.Seq+1 && first.Prev == c.end.Hash
	if last := run.Last(); last.Seq > c.end.Seq {
		c.end = last.Ref()
	}
	return whole
}

// entry returns the signed entry of a record, nil if there is none.
func (ev *verifier) entry(r *archive.Record) (found *ordering.Entry) {
	tag, seq, err := ordering.ParseEntryID(r.ID)
	c := ev.chains[tag]
	if err != nil || c == nil {
		return nil
	}
	for _, e := range c.entries {
		// An author that forked has several entries with one seq.
		if e.Seq == seq && (found == nil || ordering.NextOrderHash(ev.order, e.Hash()).String() == r.OrderHash) {
			found = e
		}
	}
	if found == nil {
		return nil
	}
	delete(c.hidden, found.ID())
	c.entries = slices.DeleteFunc(c.entries, func(e *ordering.Entry) bool { return e.Seq <= seq })
	return found
}

// hiddenTarget returns the stamp of the message that p answers or changes, if the export has that message only as a signed
// entry and not as a line. That is the case for the second copy of a resent message. Otherwise it returns nil.
func (ev *verifier) hiddenTarget(p *ordering.Payload) *ordering.Stamp {
	if p == nil || p.ReplyTo == nil {
		return nil
	}
	c := ev.chains[ordering.OriginTag(p.ReplyTo.Origin)]
	if c == nil {
		return nil
	}
	return c.hidden[*p.ReplyTo]
}

// checkWords checks a record's type, sender, text and other visible fields against the signed entry.
func checkWords(r *archive.Record, e *ordering.Entry) (*ordering.Payload, error) {
	if r.Type != typeOf(e) {
		return nil, changed(r, "its type differs from the signed type")
	}
	if !e.Kind.Encrypted() {
		if name, text := signedText(e, nil); r.Message != text || r.Sender != name {
			return nil, changed(r, "its text differs from the signed text, “"+text+"”")
		}
		return nil, nil
	}
	if r.Unreadable {
		// The name has no signature of its own; only the digest covers it.
		if r.Message+r.ReplyTo != "" {
			return nil, changed(r, "its text was not signed")
		}
		return nil, nil
	}
	p, err := ordering.DecodePayload(r.Signed)
	if err != nil || e.Client == nil {
		return nil, changed(r, "its signed part cannot be read")
	}
	replyTo := ""
	if p.ReplyTo != nil {
		replyTo = p.ReplyTo.String()
	}
	p.Text = r.Message
	switch {
	case r.Sender != p.Name:
		return nil, changed(r, "its sender's name differs from the signed name, “"+p.Name+"”")
	case r.Bot != p.Bot:
		return nil, changed(r, "its bot flag differs from the signed flag")
	case r.ReplyTo != replyTo:
		return nil, changed(r, "it was originally a reply to a different message")
	case sha256.Sum256(p.Encode()) != e.Client.Hash:
		return nil, changed(r, "its text differs from the signed text")
	}
	return &p, nil
}
