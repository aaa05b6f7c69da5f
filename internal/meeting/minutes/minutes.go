// Package minutes builds meeting minutes from signed room entries, called the evidence. It renders them as
// plain text or as an HTML page that embeds the evidence, and verifies such pages (docs/protocol/cards.md#minutes).
// It uses no node, disk or clock.
//
// A page is verified by rendering it again from its evidence and comparing the two. The rules, wording and
// markup of a released [Version] must therefore never change.
package minutes

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// Version is the newest format version. All earlier versions can still be read and verified.
//
// Version 2 lists decisions that no administrator opened separately, warns about open votes, renders the
// formatting of messages, and omits posted results.
//
// Version 3 adds motions, elections, the attendance and the agenda, and can leave out the conversation.
//
// Version 4 adds revised votes, the ballots that no total accounts for, and the minutes that are replaced. It names all who
// attended a vote, and words each rule as it was applied.
const Version = 4

// Role is the purpose of an [Exhibit] in the evidence.
type Role string

// The roles, in the order in which they appear in the evidence.
const (
	Opening     Role = "opening"   // the move that opens the minutes card
	Place       Role = "place"     // an entry in the range that the minutes cover
	Appointment Role = "office"    // the room's first entry, or one that appoints an administrator
	Deletion    Role = "deletion"  // deletes the message at Index, or is that message with its Release
	Signature   Role = "signature" // a move that signs the minutes
)

// Exhibit is one signed entry in the evidence. Only room members can check Admin, Gone, Unread and About, so
// those fields are included in the signed digest.
type Exhibit struct {
	Role  Role   `json:"role"`
	Index uint64 `json:"message,omitempty"` // index in the final order

	Admin  bool   `json:"admin,omitempty"`  // see card.Played.Admin; makes an opened card official
	Gone   bool   `json:"gone,omitempty"`   // the message was deleted within the covered range
	Unread bool   `json:"unread,omitempty"` // unreadable, or a move on a card deleted while open
	About  uint64 `json:"about,omitempty"`  // for an edit, index of the edited message if it is in the range

	Hash    []byte `json:"entry"`
	Payload []byte `json:"payload,omitempty"` // decrypted payload, or the body of an unencrypted entry
	Release []byte `json:"release,omitempty"`
	Run     []byte `json:"run,omitempty"` // signed run without bodies; set on the run's first exhibit

	Entry *ordering.Entry `json:"-"`
	line  int             // line number in the page
}

// IsMove reports whether the entry is a move on a card.
func (x *Exhibit) IsMove() bool {
	return x.Entry.Client != nil && x.Entry.Kind.IsMove(x.Entry.Client.ID)
}

// Is reports whether the entry has kind k and is signed by a person.
func (x *Exhibit) Is(k ordering.Kind) bool { return x.Entry.Client != nil && x.Entry.Kind == k }

// IsMessage reports whether minutes record the entry as a message. It must not use [ordering.Kind.Said]:
// every release has to render the same page from the same entries, so another kind needs a new [Version].
func (x *Exhibit) IsMessage() bool { return x.Is(ordering.LineMessage) }

// IsPostedResult reports whether the entry is a posted result that minutes of the given version leave out. Minutes
// count the votes themselves, so they need neither that text nor its edits.
func (x *Exhibit) IsPostedResult(version int) bool {
	if version < 2 || !x.IsMessage() {
		return false
	}
	if version >= 4 && clientid.Outcome.Marks(x.Entry.Kind, x.Entry.Client.ID) {
		return true
	}
	return clientid.Result.IsPrefixOf(x.Entry.Client.ID) // released formats do not check the argument
}

// Minutes is the record of a range of a room's final order.
type Minutes struct {
	Room    ordering.RoomID
	Opening *card.Opening
	Author  card.Voter
	Digest  string

	From, To time.Time // of the first and the last entry; see also [Minutes.Held]
	// Present lists everyone who joined, wrote or made a move, sorted by name. A person's name is empty if
	// all their entries were deleted.
	Present []card.Voter
	// Roll is the attendance that the author recorded. It is nil if there is none, and before version 3.
	Roll *chat.Roll
	// Cards holds the state of each card at the end of the range. Person IDs in it are full keys.
	Cards   []chat.Card
	Signers []Signer
	Later   int // number of messages deleted after the range
	Unshown int // number of messages, edits and moves omitted for other reasons
	// Uncounted is the number of revised votes in minutes of version 3, which takes them for messages.
	Uncounted int

	strays     int // number of votes on polls opened before the range
	evidence   []Exhibit
	messages   []*recordedMessage
	names      map[ordering.PersonKey]string
	nameOwners map[string]ordering.PersonKey // owner of each folded name; zero if it is shared
	rollNames  map[string]string             // by person ID, the name on the roll of the official votes; only since version 3
}

func (m *Minutes) version() int { return m.Opening.Stretch.Version }

// Signer is a person who has signed.
type Signer struct {
	card.Voter
	Time    time.Time
	Present bool
}

// recordedMessage is a message in the covered range, with the state of its card if it is one.
type recordedMessage struct {
	*Exhibit
	payload         ordering.Payload
	edited, deleted bool
	board           *card.Board        // nil unless it is a card
	official        bool               // an administrator opened the card; only since version 2
	card            int                // index in Minutes.Cards
	closer          ordering.DeviceKey // device that closed the card
	closed          time.Time          // closing time, by that device's clock
	late            []card.Voter       // people who voted after the close
}

// Read builds minutes from evidence. It checks neither the signatures nor the digest in o. Any error is a
// *Fault.
func Read(room ordering.RoomID, author card.Voter, o *card.Opening, evidence []Exhibit) (*Minutes, error) {
	m := &Minutes{
		Room:       room,
		Opening:    o,
		Author:     author,
		evidence:   evidence,
		names:      map[ordering.PersonKey]string{},
		nameOwners: map[string]ordering.PersonKey{},
		rollNames:  map[string]string{},
	}
	if m.version() >= 3 {
		if err := m.checkTerms(); err != nil {
			return nil, err
		}
	}
	r := reading{
		Minutes: m,
		deleted: map[uint64]bool{},
		byID:    map[ordering.EntryID]*recordedMessage{},
		present: map[ordering.PersonKey]bool{},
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
		m.nameWriters()
	}
	for i := range m.Present {
		m.Present[i].Name = m.names[m.Present[i].Key]
	}
	slices.SortFunc(m.Present, byName)
	m.showCards()
	m.recordRollNames()
	m.Digest = m.digest()
	return m, nil
}

// reading is the state of Read.
type reading struct {
	*Minutes
	deleted map[uint64]bool
	byID    map[ordering.EntryID]*recordedMessage
	present map[ordering.PersonKey]bool
}

func (r *reading) take(x *Exhibit) error {
	if x.Role != Place && x.Role != Signature {
		return nil
	}
	p, err := ordering.DecodePayload(x.Payload)
	if x.Role == Signature {
		key := x.Entry.Client.Key
		r.Signers = append(r.Signers, Signer{card.Voter{Key: key, Name: p.Name}, r.timeOf(x), r.present[key]})
		return nil
	}
	r.To = r.timeOf(x)
	if x.Index == r.Opening.Stretch.First {
		r.From = r.To
	}
	message := x.IsMessage() && !x.IsPostedResult(r.version())
	edit, acts := x.Is(ordering.LineEdited), x.IsMove() || x.Is(ordering.LineJoined)
	// The signed head of an entry tells a move from a message, so leaving out the conversation cannot hide a move.
	wanted := acts || HasConversation(r.Opening)
	shown := wanted && (message && !x.Unread && !r.deleted[x.Index] || acts && !x.Unread || edit && x.About > 0 && !r.deleted[x.About])
	switch {
	case shown && err != nil, x.Gone && !r.deleted[x.Index]:
		return x.fault("Its text is missing, and nothing shows that it was deleted.")
	case !shown && len(x.Payload) > 0:
		return x.fault("It has a text that does not belong in the minutes.")
	case wanted && (x.Unread || edit && x.About == 0):
		r.Unshown++
	}
	if !message && !edit && !acts {
		return nil
	}
	by := card.Voter{Key: x.Entry.Client.Key, Name: p.Name}
	r.recordName(by)
	if !edit && !r.present[by.Key] {
		r.present[by.Key], r.Present = true, append(r.Present, by)
	}
	var of *recordedMessage
	if p.ReplyTo != nil {
		of = r.byID[*p.ReplyTo]
	}
	switch {
	case message:
		r.addMessage(&recordedMessage{Exhibit: x, payload: p, deleted: r.deleted[x.Index]})
	case edit && shown && (of == nil || of.Index != x.About || of.Entry.Client.Key != by.Key):
		return x.fault("It corrects another message.")
	case edit && shown && p.Text != "":
		of.payload.Text, of.edited = p.Text, true
	case x.IsMove() && of != nil:
		r.play(of, x, by, p.Text)
	case x.IsMove() && card.Decode(p.Text).Do == chat.DoVote:
		r.strays++
	}
	return nil
}

func (r *reading) addMessage(s *recordedMessage) {
	r.messages = append(r.messages, s)
	if r.byID[s.Entry.ID()] == nil {
		r.byID[s.Entry.ID()] = s
	}
	if s.deleted && !s.Gone {
		r.Later++
	}
}

// play applies a move to the card in the message of. Invalid moves have no effect.
func (r *reading) play(of *recordedMessage, x *Exhibit, by card.Voter, text string) {
	move := card.Decode(text)
	if of.board == nil {
		since := card.Types[move.Opens()].Since
		if of.Entry.Client.Key != by.Key || since == 0 {
			return
		}
		if move.Card.Revised && r.version() == 3 {
			r.Uncounted++
			return
		}
		if since > r.version() {
			return
		}
		of.board, of.official = card.New(of.Entry.ID().String(), by.Key), x.Admin
	}
	err := of.board.Play(card.Played{
		Move:  move,
		By:    by,
		Time:  r.timeOf(x),
		Admin: x.Admin,
		Home:  x.Entry.Origin.Device == of.Entry.Origin.Device,
		Index: x.Index,
	})
	switch {
	case err == nil && move.Do == chat.DoClose:
		of.closer, of.closed = x.Entry.Origin.Device, r.timeOf(x)
	case errors.Is(err, card.ErrLate) && move.Do == chat.DoVote && (len(move.Choices) > 0 || move.Details.Abstain && of.board.Opening().Type != chat.CardPoll):
		of.late = append(of.late, by)
	}
}

// recordName records a person's name, and whether someone else uses the same name.
func (m *Minutes) recordName(v card.Voter) {
	if v.Name == "" {
		return
	}
	m.names[v.Key] = v.Name
	if other, taken := m.nameOwners[folded(v.Name)]; taken && other != v.Key {
		v.Key = ordering.PersonKey{}
	}
	m.nameOwners[folded(v.Name)] = v.Key
}

// recordRollNames fills rollNames. Anybody else who writes under such a name is marked as sharing it.
func (m *Minutes) recordRollNames() {
	for _, c := range m.Cards {
		if c.Roll == nil || c.Unofficial {
			continue
		}
		for _, e := range c.Roll.Entries {
			if e.Person.ID == "" {
				continue
			}
			m.rollNames[e.Person.ID] = e.Name
			if key, taken := m.nameOwners[folded(e.Name)]; taken && hex.EncodeToString(key[:]) != e.Person.ID {
				m.nameOwners[folded(e.Name)] = ordering.PersonKey{}
			}
		}
	}
}

func personOf(v card.Voter) chat.Person {
	return chat.Person{Name: v.Name, ID: hex.EncodeToString(v.Key[:])}
}

func (m *Minutes) showCards() {
	reader := card.Reader{Names: true, Person: func(v card.Voter) chat.Person {
		m.recordName(v)
		return personOf(v)
	}}
	for _, s := range m.messages {
		if s.board != nil {
			c, _ := s.board.Show(reader)
			c.Unofficial = m.version() >= 2 && !s.official
			s.card, m.Cards = len(m.Cards), append(m.Cards, c)
		}
	}
}

// digest returns a hash of the minutes' content. Messages are included only through the order hash, so
// deleting one later does not change the digest.
func (m *Minutes) digest() string {
	h, o, s := sha256.New(), m.Opening, m.Opening.Stretch
	fmt.Fprintf(h, "tertulia minutes v%d\n%x %x\n%x %x %x\n%d %d %s %s %d\n",
		s.Version, m.Room[:], m.Author.Key[:], s.Room, o.Title, o.Language, s.First, s.Last, s.Before, s.Order, s.Zone)
	for _, x := range m.evidence {
		if x.Role == Place {
			fmt.Fprintf(h, "%t %t %t %d\n", x.Admin, x.Gone, x.Unread, x.About)
		}
	}
	for _, c := range m.Cards {
		fmt.Fprintf(h, "%s %s %d %d %s\n", c.ID, c.Type, c.Index, c.Voted, c.Verdict)
		for _, item := range c.Items {
			fmt.Fprintf(h, "%s %d %t\n", item.ID, item.Count, item.Done)
		}
	}
	if s.Version >= 3 {
		m.digestTerms(h)
	}
	if s.Version >= 4 {
		m.digestAddedTerms(h)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// timeOf returns the author's wall-clock time of x in the minutes' time zone, clamped to a four-digit year.
func (m *Minutes) timeOf(x *Exhibit) time.Time { return m.local(x.Entry.WallMS) }

// local converts Unix milliseconds to a time in the minutes' time zone.
func (m *Minutes) local(ms int64) time.Time {
	const latest = 253370764800000 // the year 9999
	return time.UnixMilli(min(max(ms, 0), latest)).In(time.FixedZone("", m.Opening.Stretch.Zone/60*60))
}
