package card

import (
	"cmp"
	"strings"
	"time"

	"tertulia/chat"
)

// point is an entry of an agenda: an item, or something below an item (C9).
type point struct {
	id     string
	parent string // the id of the point above, or "" for an item
	kind   chat.PointType
	text   string

	began time.Time // when an item first became current
	note  string    // of an item
	noted time.Time // when the note last changed

	mover, seconder string        // of a motion or an amendment
	majority        chat.Majority // of a motion or an amendment; may be empty
	seats           int           // of an election
	proposer        *Voter        // nil unless the point awaits the chair's admission
}

// newPoint returns the point that m adds or proposes below parent. The type of the parent determines that of the point,
// and a nil parent makes it an item.
func newPoint(m *Played, parent *point) (point, error) {
	d := &m.Details
	p := point{
		id:       d.ID,
		parent:   m.Item,
		text:     m.Text,
		mover:    d.Mover,
		seconder: d.Seconder,
		majority: d.Majority,
		seats:    d.Seats,
	}
	proposed := m.Do == chat.DoPropose
	if proposed {
		// A proposal ignores the other details, and its sender is the mover.
		p = point{
			id:       d.ID,
			parent:   m.Item,
			text:     m.Text,
			mover:    m.By.Name,
			proposer: &m.By,
		}
	}
	isReservedID := p.id == "" || p.id == chat.AgendaTitle
	switch {
	case isReservedID || len(p.id) > maxPointID:
		return p, errNoSuchMove
	case parent == nil:
		p.kind = chat.PointItem
	case parent.proposer != nil:
		return p, chat.Errorf(chat.CodeInvalid, "The chair has not admitted that proposal yet.")
	case parent.kind == chat.PointItem:
		p.kind = pick(p.seats != 0, chat.PointElection, chat.PointMotion)
	case parent.kind == chat.PointMotion:
		p.kind = chat.PointAmendment
	case parent.kind == chat.PointElection && proposed:
		p.kind = chat.PointNomination
		p.mover = ""
		// Add the candidate to a copy, so that a nomination that could not be admitted is refused at once.
		election := *parent
		return p, cmp.Or(p.check(), election.addCandidate(p.text))
	case parent.kind == chat.PointElection:
		return p, chat.Errorf(chat.CodeInvalid, "An election cannot be amended.").WithHint(
			"Edit its text on the agenda instead.")
	default:
		return p, chat.Errorf(chat.CodeInvalid, "An amendment cannot be amended.").WithHint(
			"Edit its text on the agenda instead.")
	}
	return p, p.check()
}

// isMotion reports whether p is a motion or an amendment.
func (p *point) isMotion() bool { return p.kind == chat.PointMotion || p.kind == chat.PointAmendment }

// check returns an error if the fields of p do not fit its type, or exceed their limits.
func (p *point) check() error {
	isElection := p.kind == chat.PointElection
	hasMotionFields := p.mover != "" || p.seconder != "" || p.majority != ""
	hasSeats := p.seats != 0
	seatsInRange := p.seats >= 0 && p.seats <= chat.MaxCandidates
	switch {
	case hasMotionFields && !p.isMotion():
		return chat.Errorf(chat.CodeInvalid,
			"Only a motion or an amendment can have a mover, a seconder or a required majority.")
	case hasSeats != isElection || !seatsInRange:
		return chat.Errorf(chat.CodeInvalid,
			"An election must have between 1 and %d seats. Other agenda items cannot have seats.", chat.MaxCandidates)
	case p.note != "" && checkText(p.note, chat.MaxNoteText) != nil:
		return checkText(p.note, chat.MaxNoteText)
	case p.kind == chat.PointNomination && strings.Contains(p.text, "\n"):
		return chat.Errorf(chat.CodeInvalid, "A nomination must be a single name on one line.")
	case p.kind == chat.PointItem || p.kind == chat.PointNomination:
		return checkText(p.text, chat.MaxOptionText)
	}
	return p.checkDraft()
}

// checkDraft validates the text and the terms of a motion, an amendment or an election.
func (p *point) checkDraft() error {
	title, wording := SplitMotion(p.text)
	if err := cmp.Or(checkText(p.text, chat.MaxMotionText), checkText(title, chat.MaxCardText)); err != nil {
		return err
	}
	if p.isMotion() {
		majority := cmp.Or(p.majority, chat.MajoritySimple)
		return cmp.Or(checkMovers(p.mover, p.seconder), checkMajority(majority))
	}
	// The draft may have fewer candidates than seats, because more can be nominated.
	candidates := CandidatesIn(wording)
	if len(candidates) > chat.MaxCandidates {
		return errCandidates
	}
	return checkOptions(candidates)
}

// addCandidate appends a name to the draft of an election. The point must be discarded if that fails.
func (p *point) addCandidate(name string) error {
	p.text += "\n" + name
	return p.check()
}

// checkAllNotes limits the notes of an agenda together, so that they fit into the move that opens minutes.
func checkAllNotes(points []point) error {
	size := 0
	for i := range points {
		size += len(points[i].note)
	}
	if size > chat.MaxAllNotes {
		return chat.Errorf(chat.CodeInvalid,
			"The notes on this agenda total %d bytes; at most %d are allowed.", size, chat.MaxAllNotes).WithHint(
			"Shorten the text.")
	}
	return nil
}

// checkMovers validates the names of a motion's mover and seconder, which may be empty.
func checkMovers(names ...string) error {
	for _, name := range names {
		if name == "" {
			continue
		}
		if err := checkText(name, chat.MaxOptionText); err != nil {
			return err
		}
	}
	return nil
}

// SplitMotion splits the text of a draft into its title and its wording.
func SplitMotion(text string) (title, wording string) {
	title, wording, _ = strings.Cut(text, "\n")
	return strings.Trim(title, " \t\r"), strings.Trim(wording, " \t\r\n")
}

// CandidatesIn returns the candidates in the wording of an election's draft: one for each line that is not blank.
func CandidatesIn(wording string) (names []string) {
	for line := range strings.Lines(wording) {
		line = strings.Trim(line, " \t\r\n")
		if line != "" {
			names = append(names, line)
		}
	}
	return names
}
