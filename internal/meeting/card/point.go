package card

import (
	"cmp"
	"strings"
	"time"

	"tertulia/chat"
)

// point is an entry of an agenda: an item, or something below an item (C9).
type point struct {
	id, parent string
	of         chat.PointType
	text       string

	began time.Time // when an item first became current
	note  string    // of an item
	noted time.Time // when the note last changed

	mover, seconder string        // of a motion or an amendment
	majority        chat.Majority // of a motion or an amendment; may be empty
	seats           int           // of an election
	proposer        *Voter        // nil unless the point awaits the chair's admission
}

// newPoint returns the point that m adds or proposes below parent. The type of the parent determines that of the point, and
// a nil parent makes it an item.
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
		p = point{id: p.id, parent: p.parent, text: p.text, mover: m.By.Name, proposer: &m.By}
	}
	switch {
	case p.id == "" || p.id == chat.AgendaTitle || len(p.id) > maxPointID:
		return p, errNoSuchMove
	case parent == nil:
		p.of = chat.PointItem
	case parent.proposer != nil:
		return p, chat.Errorf(chat.CodeInvalid, "The chair has not admitted that proposal yet.")
	case parent.of == chat.PointItem:
		p.of = pick(p.seats != 0, chat.PointElection, chat.PointMotion)
	case parent.of == chat.PointMotion:
		p.of = chat.PointAmendment
	case parent.of == chat.PointElection && proposed:
		p.of, p.mover = chat.PointNomination, ""
		election := *parent // a nomination that could not be admitted is refused at once
		return p, cmp.Or(p.check(), election.addCandidate(p.text))
	case parent.of == chat.PointElection:
		return p, chat.Errorf(chat.CodeInvalid, "An election cannot be amended.").WithHint(
			"Edit its text on the agenda instead.")
	default:
		return p, chat.Errorf(chat.CodeInvalid, "An amendment cannot be amended.").WithHint(
			"Edit its text on the agenda instead.")
	}
	return p, p.check()
}

// check returns an error if the fields of p do not fit its type, or exceed their limits.
func (p *point) check() error {
	isMotion := p.of == chat.PointMotion || p.of == chat.PointAmendment
	switch {
	case p.mover+p.seconder+string(p.majority) != "" && !isMotion:
		return chat.Errorf(chat.CodeInvalid,
			"Only a motion or an amendment can have a mover, a seconder or a required majority.")
	case (p.seats != 0) != (p.of == chat.PointElection) || p.seats < 0 || p.seats > chat.MaxCandidates:
		return chat.Errorf(chat.CodeInvalid,
			"An election must have between 1 and %d seats. Other agenda items cannot have seats.", chat.MaxCandidates)
	case p.note != "" && checkText(p.note, chat.MaxNoteText) != nil:
		return checkText(p.note, chat.MaxNoteText)
	case p.of == chat.PointNomination && strings.Contains(p.text, "\n"):
		return chat.Errorf(chat.CodeInvalid, "A nomination must be a single name on one line.")
	case p.of == chat.PointItem || p.of == chat.PointNomination:
		return checkText(p.text, chat.MaxOptionText)
	}
	title, wording := SplitMotion(p.text)
	if err := cmp.Or(checkText(p.text, chat.MaxMotionText), checkText(title, chat.MaxCardText)); err != nil {
		return err
	}
	if isMotion {
		return cmp.Or(checkMovers(p.mover, p.seconder), checkMajority(cmp.Or(p.majority, chat.MajoritySimple)))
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
		if err := checkText(name, chat.MaxOptionText); name != "" && err != nil {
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
