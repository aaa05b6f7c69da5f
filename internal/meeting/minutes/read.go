package minutes

import (
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// Read builds minutes from evidence. It checks neither the signatures nor the digest in o. Any error is a
// *Fault.
func Read(room ordering.RoomID, author card.Voter, o *card.Opening, evidence []Exhibit) (*Minutes, error) {
	m := &Minutes{
		Room:     room,
		Opening:  o,
		Author:   author,
		evidence: evidence,
		names:    newNameBook(),
	}
	r := reading{
		Minutes: m,
		deleted: map[uint64]bool{},
		byID:    map[ordering.EntryID]*recordedMessage{},
		present: map[ordering.PersonKey]bool{},
	}
	if m.version() >= 3 {
		if err := r.checkTerms(); err != nil {
			return nil, err
		}
	}
	for _, x := range evidence {
		if x.Role == Deletion {
			r.deleted[x.Index] = true
		}
	}
	for i := range evidence {
		if err := r.take(&evidence[i]); err != nil {
			return nil, err
		}
	}
	if !HasConversation(o) {
		r.nameWriters()
	}
	for i := range m.Present {
		m.Present[i].Name = m.names.latest[m.Present[i].Key]
	}
	slices.SortFunc(m.Present, byName)
	r.showCards()
	m.names.recordRolls(m.Cards)
	m.Digest = m.digest()
	return m, nil
}

// reading is the state of Read, which fills in the Minutes.
type reading struct {
	*Minutes
	deleted map[uint64]bool // by index in the final order
	byID    map[ordering.EntryID]*recordedMessage
	present map[ordering.PersonKey]bool
}

// take adds an exhibit to the minutes. Exhibits of the other roles matter only for verification.
func (r *reading) take(x *Exhibit) error {
	if x.Role == Signature {
		r.takeSignature(x)
	}
	if x.Role == Place {
		return r.takePlace(x)
	}
	return nil
}

func (r *reading) takeSignature(x *Exhibit) {
	p, _ := ordering.DecodePayload(x.Payload) // without a payload, the signer has no name
	key := x.Entry.Client.Key
	r.Signers = append(r.Signers, Signer{
		Voter:   card.Voter{Key: key, Name: p.Name},
		Time:    r.timeOf(x),
		Present: r.present[key],
	})
}

// takePlace adds an entry of the covered range.
func (r *reading) takePlace(x *Exhibit) error {
	r.To = r.timeOf(x)
	if x.Index == r.Opening.Stretch.First {
		r.From = r.To
	}
	isMessage := x.IsMessage() && !x.IsPostedResult(r.version())
	isEdit := x.Is(ordering.LineEdited)
	isAction := x.IsMove() || x.Is(ordering.LineJoined)

	// The signed head of an entry tells a move from a message, so leaving out the conversation cannot hide a move.
	wanted := isAction || HasConversation(r.Opening)
	showsMessage := isMessage && !x.Unread && !r.deleted[x.Index]
	showsAction := isAction && !x.Unread
	showsEdit := isEdit && x.About > 0 && !r.deleted[x.About]
	shown := wanted && (showsMessage || showsAction || showsEdit)
	isStrayEdit := isEdit && x.About == 0

	p, err := ordering.DecodePayload(x.Payload)
	switch {
	case shown && err != nil, x.Gone && !r.deleted[x.Index]:
		return x.fault("The message's text is missing, and there is no evidence that it was deleted.")
	case !shown && len(x.Payload) > 0:
		return x.fault("The entry contains text that does not belong in the minutes.")
	case wanted && (x.Unread || isStrayEdit):
		r.Unshown++
	}
	if !isMessage && !isEdit && !isAction {
		return nil
	}

	by := card.Voter{Key: x.Entry.Client.Key, Name: p.Name}
	r.names.record(by)
	if !isEdit && !r.present[by.Key] {
		r.present[by.Key] = true
		r.Present = append(r.Present, by)
	}
	var target *recordedMessage
	if p.ReplyTo != nil {
		target = r.byID[*p.ReplyTo]
	}
	switch {
	case isMessage:
		r.addMessage(&recordedMessage{Exhibit: x, payload: p, deleted: r.deleted[x.Index]})
	case isEdit && shown:
		return r.applyEdit(target, x, p.Text)
	case x.IsMove() && target != nil:
		r.play(target, x, by, p.Text)
	case x.IsMove() && card.Decode(p.Text).Do == chat.DoVote:
		r.strays++
	}
	return nil
}

// applyEdit replaces the text of target, which must be the author's own message that the exhibit names.
func (r *reading) applyEdit(target *recordedMessage, edit *Exhibit, text string) error {
	isNamed := target != nil && target.Index == edit.About
	if !isNamed || target.Entry.Client.Key != edit.Entry.Client.Key {
		return edit.fault("The edit belongs to a different message.")
	}
	if text != "" && !r.skips(edit) {
		target.payload.Text = text
		target.edited = true
	}
	return nil
}

// skips reports whether the minutes ignore x as an outdated edit.
func (m *Minutes) skips(x *Exhibit) bool { return x.Outdated && m.version() >= 6 }

func (r *reading) addMessage(s *recordedMessage) {
	r.messages = append(r.messages, s)
	if r.byID[s.Entry.ID()] == nil {
		r.byID[s.Entry.ID()] = s
	}
	if s.deleted && !s.Gone {
		r.Later++
	}
}

// play applies a move to the card in the message target. Invalid moves have no effect.
func (r *reading) play(target *recordedMessage, x *Exhibit, by card.Voter, text string) {
	move := card.Decode(text)
	if target.board == nil {
		since := card.Types[move.Opens()].Since
		if target.Entry.Client.Key != by.Key || since == 0 {
			return
		}
		if move.Card.Revised && r.version() == 3 {
			r.Uncounted++
			return
		}
		if since > r.version() {
			return
		}
		target.board = card.New(target.Entry.ID().String(), by.Key)
		target.official = x.Admin
	}
	err := target.board.Play(card.Played{
		Move:  move,
		By:    by,
		Time:  r.timeOf(x),
		Admin: x.Admin,
		Home:  x.Entry.Origin.Device == target.Entry.Origin.Device,
		Index: x.Index,
	})
	switch {
	case err == nil && move.Do == chat.DoClose:
		target.closer = x.Entry.Origin.Device
		target.closed = r.timeOf(x)
	case errors.Is(err, card.ErrLate) && move.Do == chat.DoVote:
		abstains := move.Details.Abstain && target.board.Opening().Type != chat.CardPoll
		if len(move.Choices) > 0 || abstains {
			target.late = append(target.late, lateVote{Voter: by, castFor: move.Details.For})
		}
	}
}

// nameWriters records the names of those who only wrote messages, which minutes without the conversation cannot read.
func (r *reading) nameWriters() {
	for _, v := range append(slices.Clip(r.Opening.Terms.Writers), r.Author) {
		if r.names.latest[v.Key] == "" {
			r.names.record(v)
		}
	}
}

// showCards fills in Cards with the final state of each card.
func (r *reading) showCards() {
	reader := card.Reader{Names: true, Person: func(v card.Voter) chat.Person {
		r.names.record(v)
		return personOf(v)
	}}
	for _, s := range r.messages {
		if s.board == nil {
			continue
		}
		c, _ := s.board.Show(reader)
		c.Unofficial = r.version() >= 2 && !s.official
		s.card = len(r.Cards)
		r.Cards = append(r.Cards, c)
	}
}
