package cards

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file has the commands of a formal meeting.

var meetingCommands = []Command{
	{
		Usage: "/roll [PATH]",
		What: "show the voter roll, or add the names and weights from an .xlsx or CSV file; " +
			"switches before the path: --names=2 --votes=3 --skip=1,9 --keep=4",
		cardType: chat.CardRoll,
	},
	{
		Usage:         "/enrol NAME[=VOTES] | …",
		What:          "add people to the roll, or change their weights",
		cardType:      chat.CardRoll,
		do:            chat.DoEnrol,
		parseArgument: text,
	},
	{
		Usage:         "/strike NAME",
		What:          "remove a person from the voter roll",
		cardType:      chat.CardRoll,
		do:            chat.DoStrike,
		parseArgument: entry,
	},
	{
		Usage:         "/present [NAME [| PERSON]]",
		What:          "mark a person as present, or everybody who is online; PERSON is their name in the room",
		cardType:      chat.CardRoll,
		do:            chat.DoPresent,
		parseArgument: entry,
	},
	{
		Usage:         "/absent NAME",
		What:          "mark somebody as absent; /absent all also ends all proxies",
		cardType:      chat.CardRoll,
		do:            chat.DoAbsent,
		parseArgument: entry,
	},
	{
		Usage:         "/proxy NAME [| HOLDER]",
		What:          "let HOLDER vote for NAME, or end that proxy",
		cardType:      chat.CardRoll,
		do:            chat.DoProxy,
		parseArgument: entry,
	},
	{
		Usage:         "/quorum RULE",
		What:          "set the roll's quorum: 7, 2/3, 50%, >50% or 0",
		cardType:      chat.CardRoll,
		do:            chat.DoQuorum,
		parseArgument: text,
	},

	{
		Usage:    "/agenda [TITLE | ITEM | …]",
		What:     "open an agenda, or show the open one",
		cardType: chat.CardAgenda,
		fillSpec: options,
	},
	{
		Usage:         "/add ITEM",
		What:          "add an item to the agenda",
		cardType:      chat.CardAgenda,
		do:            chat.DoAdd,
		parseArgument: text,
	},
	{
		Usage: "/draft NUMBER TITLE [| TEXT]",
		What: "draft a motion for item 2, or an amendment to motion 2.1; " +
			"also --mover=Ana --seconder=Bo --majority=two-thirds; --seats=2 TITLE | A | B drafts an election",
		cardType:      chat.CardAgenda,
		do:            chat.DoAdd,
		parseArgument: pointWithText,
	},
	{
		Usage:         "/revise NUMBER TITLE [| TEXT]",
		What:          "edit an item or a draft, with the switches of /draft; number 0 is the title of the agenda",
		cardType:      chat.CardAgenda,
		do:            chat.DoRevise,
		parseArgument: pointWithText,
	},
	{
		Usage:         "/propose NUMBER TITLE [| TEXT]",
		What:          "suggest a motion for an item, an amendment to a motion, or a candidate in an election",
		cardType:      chat.CardAgenda,
		do:            chat.DoPropose,
		parseArgument: pointWithText,
	},
	{
		Usage:         "/admit NUMBER",
		What:          "accept a proposal; /drop declines it",
		cardType:      chat.CardAgenda,
		do:            chat.DoAdmit,
		parseArgument: point,
	},
	{
		Usage:         "/note NUMBER TEXT",
		What:          "set an item's note for the minutes; /note 2 none removes it",
		cardType:      chat.CardAgenda,
		do:            chat.DoNote,
		parseArgument: pointWithNote,
	},
	{
		Usage:         "/raise NUMBER",
		What:          "move an entry up the agenda",
		cardType:      chat.CardAgenda,
		do:            chat.DoRaise,
		parseArgument: point,
	},
	{
		Usage:         "/drop NUMBER",
		What:          "remove an entry from the agenda",
		cardType:      chat.CardAgenda,
		do:            chat.DoDrop,
		parseArgument: point,
	},
	{
		Usage:         "/begin [NUMBER]",
		What:          "start an agenda item, or the next item",
		cardType:      chat.CardAgenda,
		do:            chat.DoBegin,
		parseArgument: point,
	},
	{
		Usage:         "/show [NUMBER]",
		What:          "put an item or a draft on the projector; also /show roll, agenda, speakers or questions",
		cardType:      chat.CardAgenda,
		do:            chat.DoShow,
		parseArgument: shown,
	},

	{
		Usage: "/put NUMBER [TITLE | TEXT]",
		What: "put a draft to the vote, with the switches of /motion; " +
			"TITLE and TEXT give the motion's wording including its adopted amendments; " +
			"a repeated vote keeps the earlier rules",
		cardType: chat.CardAgenda,
		opens:    putDraft,
	},
	{
		Usage: "/motion TITLE [| TEXT]",
		What: "open a motion, with the switches of /decide; --tellers=Ana,Bo makes it a paper ballot, " +
			"--by-hands a show of hands, and --exclude=Ana,Bo records a conflict of interest",
		cardType: chat.CardMotion,
		fillSpec: worded,
	},
	{
		Usage: "/elect TITLE | A | B",
		What: "open an election; switches before the title: " +
			"--seats=2 --majority=simple --quorum=50% --exclude=Ana --tellers=Ana,Bo --by-hands --live",
		cardType: chat.CardElection,
		fillSpec: options,
	},
	{
		Usage: "/runoff [SWITCHES]",
		What: "open a run-off election between the tied candidates, " +
			"or between the leading candidates if they lack a majority",
		cardType: chat.CardElection,
		opens:    runoff,
	},
	{
		Usage: "/tally TOTALS",
		What: "enter the totals of a paper ballot or show of hands, abstentions last: 7 4 1; " +
			"with several seats, add the number of ballots: 9 7 4 1 of 12",
		cardType:      chat.CardMotion,
		do:            chat.DoTally,
		parseArgument: totals,
	},
	{
		Usage:         "/attest TOTALS",
		What:          "confirm the entered totals as a teller",
		cardType:      chat.CardMotion,
		do:            chat.DoAttest,
		parseArgument: totals,
	},
	{
		Usage:         "/void REASON",
		What:          "void the open motion or election, or a closed one as in /void #12 REASON",
		cardType:      chat.CardMotion,
		do:            chat.DoVoid,
		parseArgument: text,
	},
}

// missing holds the errors for commands that find no card of their type.
var missing = map[chat.CardType]error{
	chat.CardRoll: chat.Errorf(chat.CodeNotFound, "The room has no official voter roll.").
		WithHint("An administrator can create a voter roll with /roll PATH or /enrol Ana | Bo."),
	chat.CardAgenda: chat.Errorf(chat.CodeNotFound, "The room has no open agenda.").
		WithHint("Open an agenda with /agenda TITLE | ITEM | ITEM."),
	chat.CardMotion: chat.Errorf(chat.CodeNotFound, "No such motion or election is open.").
		WithHint("For a closed motion or election, give its message number, as in /void #12 REASON."),
	chat.CardElection: errNoTie,
}

var errNoTotals = chat.Errorf(chat.CodeNotFound, "No vote by a show of hands or on paper is open.").
	WithHint("Other votes are counted automatically, and end with /close.")

var errNoTie = chat.Errorf(chat.CodeNotFound, "There is no tie to resolve.").
	WithHint(
		"/runoff applies to the newest election. For another election, give its message number, as in /runoff #12.")

// Read is like node.Cards, but a long roll comes with its entries too.
func Read(ctx context.Context, node chat.Cards, q chat.CardQuery) ([]chat.Card, error) {
	found, err := node.Cards(ctx, q)
	for i := range found {
		if c := &found[i]; c.Type == chat.CardRoll && len(c.Roll.Entries) < c.Listed {
			whole, err := node.Cards(ctx, chat.CardQuery{
				Room:     q.Room,
				Username: q.Username,
				IDs:      []string{c.ID},
				Names:    true,
			})
			if err != nil {
				return nil, err
			}
			copy(found[i:i+1], whole)
		}
	}
	return found, err
}

// newest keeps only the newest official card or, if none is official, the newest card.
func newest(cards []chat.Card) []chat.Card {
	for i, c := range slices.Backward(cards) {
		if !c.Unofficial {
			return cards[i : i+1]
		}
	}
	return cards[max(len(cards)-1, 0):]
}

// prepare reads the entries for a roll, and replaces the type of card that /show names with its id among found.
func (a *Asked) prepare(found []chat.Card) (err error) {
	switch {
	case a.do == chat.DoEnrol:
		a.entries, err = typedEntries(a.argument)
	case a.do == "" && a.cardType == chat.CardRoll && a.argument != "":
		a.table, err = tableIn(a.argument)
	case a.do == chat.DoShow:
		for _, c := range slices.Backward(found) {
			if string(c.Type) == a.argument {
				a.argument = "#" + c.ID
			}
		}
	}
	return err
}

func typedEntries(argument string) (entries []chat.RollEntry, err error) {
	for part := range strings.SplitSeq(argument, "|") {
		name, votes, weighted := strings.Cut(part, "=")
		e := chat.RollEntry{Name: strings.TrimSpace(name)}
		if weighted {
			e.Weight, err = chat.ParseWeight(strings.TrimSpace(votes))
			if err != nil || e.Weight == 0 {
				return nil, cmp.Or[error](err, chat.Errorf(chat.CodeInvalid,
					"The voting weight of %s must be greater than 0.", e.Name).
					WithHint("Use /strike to remove a person from the voter roll."))
			}
		}
		entries = append(entries, e)
	}
	return entries, nil
}

// enrolment returns the draft that adds a.entries to the room's roll, or starts a roll with them.
func (a *Asked) enrolment() *chat.Draft {
	if len(a.cards) == 0 {
		return &chat.Draft{Card: &chat.CardSpec{Type: chat.CardRoll, Title: "Members", Entries: a.entries}}
	}
	return &chat.Draft{Kind: chat.KindMove, ReplyTo: a.cards[0].ID, Move: &chat.Move{Do: chat.DoEnrol, Roll: a.entries}}
}

// entry parses a name on the roll and, for /present and /proxy, a second name.
func entry(m *chat.Move, c *chat.Card, _ numbers, argument string) error {
	if m.Do == chat.DoAbsent && argument == "all" {
		return nil
	}
	name := argument
	if m.Do == chat.DoPresent || m.Do == chat.DoProxy {
		name, m.Text, _ = strings.Cut(argument, "|")
	}
	name, m.Text = strings.TrimSpace(name), strings.TrimSpace(m.Text)
	i := slices.IndexFunc(c.Roll.Entries, func(e chat.RollEntry) bool { return card.IsSameName(e.Name, name) })
	if i < 0 {
		return chat.Errorf(chat.CodeNotFound, "%q is not on the voter roll.", name).
			WithHint("/roll shows the voter roll. Separate two names with |.")
	}
	m.Item = c.Roll.Entries[i].Name
	return nil
}

func worded(s *chat.CardSpec, parts []string) {
	s.Title, s.Text = parts[0], strings.Join(trimmed(parts[1:]), "\n")
}

// runoff keeps the settings of the election, so that a secret vote stays on paper.
func runoff(s *chat.CardSpec, c *chat.Card, rest string) error {
	candidates, seats := card.SecondRound(c)
	switch {
	case len(candidates) == 0 && !c.Closed:
		return chat.Errorf(chat.CodeNotFound, "The election is still open.").WithHint("Close it first, with /close.")
	case len(candidates) == 0:
		return errNoTie
	case rest != "":
		return chat.Errorf(chat.CodeInvalid, "/runoff accepts only switches, not a title or candidates.").
			WithHint("To choose an election, give its message number, as in /runoff #12.")
	}
	s.Type = chat.CardElection
	s.Title = c.Title + " (run-off)"
	s.Seats = seats
	s.Language = c.Language
	s.Draft = c.Draft
	s.QuorumRule = cmp.Or(s.QuorumRule, c.Roll.QuorumRule)
	keepRules(s, c)
	for _, n := range candidates {
		s.Options = append(s.Options, c.Options[n-1])
	}
	return nil
}

// totals parses a paper count. Only spaces separate its numbers, because a comma may be a decimal mark.
func totals(m *chat.Move, _ *chat.Card, _ numbers, argument string) (err error) {
	counts, cast, hasCast := strings.Cut(argument, " of ")
	for word := range strings.FieldsSeq(counts) {
		total, err := chat.ParseWeight(strings.TrimSuffix(word, ","))
		if err != nil {
			return err
		}
		m.Totals = append(m.Totals, total)
	}
	if hasCast {
		m.Cast, err = chat.ParseWeight(strings.TrimSpace(cast))
	}
	return err
}

// ballot parses a vote. In a motion or an election it may abstain, and may name the owner of the ballot after a | or
// "as".
func ballot(m *chat.Move, c *chat.Card, n numbers, argument string) error {
	if c.Tally == nil {
		return choices(m, c, n, argument)
	}
	if !strings.Contains(argument, "|") && optionCalled(c, argument) == 0 {
		argument = strings.Replace(argument, " as ", "|", 1)
	}
	argument, giver, byProxy := strings.Cut(argument, "|")
	argument, m.For = strings.TrimSpace(argument), strings.TrimSpace(giver)
	if byProxy && m.For == "" {
		return chat.Errorf(chat.CodeInvalid, "A name is missing after the |.")
	}
	for _, b := range slices.Concat(c.Tally.Ballots, c.Tally.Deviceless, c.Tally.Enterable) {
		if card.IsSameName(b.For, m.For) {
			m.For = b.For
		}
	}
	m.Abstain = strings.EqualFold(argument, "abstain")
	if m.Abstain {
		return nil
	}
	err := choices(m, c, n, argument)
	if c.Type == chat.CardElection && slices.Equal(m.Choices, []int{len(c.Items)}) {
		m.Choices, m.Abstain = nil, true
	}
	return err
}
