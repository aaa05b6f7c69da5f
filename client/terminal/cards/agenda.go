package cards

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file parses the arguments of the commands that act on an agenda.

// pointNumbered returns the item, draft or proposal with a number such as 2.1.
func pointNumbered(agenda *chat.Card, number string) (*chat.CardItem, error) {
	numbers := pointNumbers(agenda)
	i := slices.IndexFunc(agenda.Items, func(item chat.CardItem) bool {
		return numbers[item.ID] == strings.TrimSuffix(number, ".")
	})
	if i < 0 {
		return nil, chat.Errorf(chat.CodeNotFound, "The agenda has no entry with the number %q.", number).
			WithHint("/agenda shows the numbers.")
	}
	return &agenda.Items[i], nil
}

// point parses the number of an item, a draft or a proposal.
func point(m *chat.Move, c *chat.Card, _ numbers, argument string) error {
	p, err := pointNumbered(c, argument)
	if err != nil {
		return err
	}
	m.Item = p.ID
	if m.Do == chat.DoAdmit && !p.Proposed {
		return chat.Errorf(chat.CodeInvalid, "%s is not a proposal.", argument).WithHint("/agenda shows the numbers.")
	}
	return nil
}

// pointWithNote parses the number of an item, and the paragraphs of its note or the word none.
func pointWithNote(m *chat.Move, c *chat.Card, _ numbers, argument string) error {
	number, rest, _ := strings.Cut(argument, " ")
	p, err := pointNumbered(c, number)
	switch {
	case err != nil:
		return err
	case p.Parent != "" || rest == "":
		return chat.Errorf(chat.CodeInvalid, "A note needs the number of an item, and a text.").
			WithHint("Write /note 2 TEXT, or /note 2 none to remove it.")
	case rest != "none":
		m.Text = paragraphs(rest)
	}
	m.Item = p.ID
	return nil
}

// pointWithText parses a number, the switches of a draft, a title, and the paragraphs of a wording or the candidates. A
// revision keeps whatever it leaves out.
func pointWithText(m *chat.Move, c *chat.Card, _ numbers, argument string) error {
	number, rest, _ := strings.Cut(argument, " ")
	if number == chat.AgendaTitle && m.Do == chat.DoRevise {
		m.Item, m.Text = number, rest
		return nil
	}
	p, err := pointNumbered(c, number)
	if err != nil {
		return err
	}
	m.Item = p.ID
	if m.Do == chat.DoRevise {
		m.Mover = p.Mover
		m.Seconder = p.Seconder
		m.Majority = p.Majority
		m.Seats = p.Seats
	}
	text, err := withDraftSwitches(m, rest)
	m.Text = paragraphs(text)
	switch _, wording, has := strings.Cut(p.Text, "\n"); {
	case m.Do != chat.DoRevise || rest == "":
	case text == "":
		m.Text = p.Text
	case has && !strings.Contains(text, "|"):
		m.Text += "\n" + wording
	}
	return err
}

func paragraphs(text string) string { return strings.Join(trimmed(strings.Split(text, "|")), "\n") }

// draftSwitch matches any switch at the start of a text, and the switches of a draft anywhere.
var draftSwitch = regexp.MustCompile(`^\s*` + anySwitch +
	`|\s--(?:mover|seconder|majority|seats)\b(?:="[^"]*"|=[^\s|]*)?`)

// withDraftSwitches applies the switches in text to m, and returns the remaining text.
func withDraftSwitches(m *chat.Move, text string) (string, error) {
	for at := draftSwitch.FindStringIndex(text); at != nil; at = draftSwitch.FindStringIndex(text) {
		word := strings.TrimSpace(text[at[0]:at[1]])
		name, value, hasValue := strings.Cut(strings.ReplaceAll(word, `"`, ""), "=")
		switch seats, _ := strconv.Atoi(value); {
		case m.Do == chat.DoPropose:
			return "", chat.Errorf(chat.CodeInvalid, "%s cannot be used.", word).WithHint(
				"A proposal does not accept switches.")
		case name == "--mover" && hasValue:
			m.Mover = value
		case name == "--seconder" && hasValue:
			m.Seconder = value
		case name == "--majority" && hasValue:
			m.Majority = chat.Majority(value)
		case name == "--seats" && seats > 0:
			m.Seats = seats
		default:
			return "", chat.Errorf(chat.CodeInvalid, "%s cannot be used.", word).
				WithHint(`The switches for a draft are ` +
					`--mover=Ana, --seconder="Bo Li" and --majority=two-thirds, or --seats=2.`)
		}
		text = text[:at[0]] + text[at[1]:]
	}
	return strings.TrimSpace(text), nil
}

// shown parses a number on the agenda, or the id of a card after a #.
func shown(m *chat.Move, c *chat.Card, n numbers, argument string) error {
	if id, isCard := strings.CutPrefix(argument, "#"); isCard {
		m.Item = id
		return nil
	}
	return point(m, c, n, argument)
}

func putDraft(s *chat.CardSpec, agenda *chat.Card, argument string) error {
	number, amended, _ := strings.Cut(argument, " ")
	p, err := pointNumbered(agenda, number)
	switch {
	case err != nil:
		return err
	case p.Parent == "":
		return chat.Errorf(chat.CodeInvalid, "%s is an item of the agenda, not a motion or an election.", number).
			WithHint("The motions and elections of this item have numbers such as %s.1. /agenda shows them.", number)
	case p.Proposed:
		return chat.Errorf(chat.CodeInvalid, "The chair has not admitted that proposal yet.").
			WithHint("Write /admit %s first.", number)
	case amended != "" && p.Point == chat.PointElection:
		return chat.Errorf(chat.CodeInvalid,
			"The wording put to the vote can differ from the agenda only if an amendment to the motion was carried.").
			WithHint("Edit its text on the agenda instead.")
	case amended != "":
		s.Title, s.Text = card.SplitMotion(paragraphs(amended))
	case p.Point == chat.PointElection:
		s.Type = chat.CardElection
		_, wording := card.SplitMotion(p.Text)
		// See card.LetOpposeSoleCandidate.
		if candidates := card.CandidatesIn(wording); len(candidates) == 1 && !p.Done {
			s.Options = candidates
		}
	}
	s.Draft = p.ID
	return nil
}
