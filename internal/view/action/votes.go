package action

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// voteActions creates the chair's actions for motions and elections.
type voteActions struct {
	cardForms
	members                []chat.Member
	roll, agenda, speakers *chat.Card // nil if the room has none
}

var verdicts = map[chat.Verdict]string{
	chat.Carried:    phrase.Carried,
	chat.NotCarried: phrase.NotCarried,
	chat.NoQuorum:   phrase.NoQuorum,
	chat.Voided:     phrase.Voided,
}

// line says how far a vote is, and opens its menu.
func (m voteActions) line(c *chat.Card) Action {
	a := Action{ID: "vote " + c.ID, Label: markup.VisibleLine(c.Title), Below: m.progress(c), Icon: IconVote}
	if c.Tally != nil && c.Verdict != chat.Voided {
		a.Dialog = m.menu(c)
	}
	return a
}

func (m voteActions) menu(c *chat.Card) *Dialog {
	return &Dialog{
		Title: markup.VisibleLine(c.Title),
		Text:  m.progress(c),
		Items: offered(m.tally("tally", c), m.deviceless("deviceless", c), m.runOff(c), m.void(c)),
	}
}

// progress returns the turnout of an open vote, or the result of a closed motion or election.
func (m voteActions) progress(c *chat.Card) string {
	list := func(text string, names []string) string {
		if len(names) == 0 {
			return ""
		}
		return m.tr(text, locale.Args{"Names": markup.VisibleLine(strings.Join(names, ", "))})
	}
	switch {
	case c.Closed && c.State != chat.Final:
		final := *c
		final.State = chat.Final
		return joined(m.progress(&final), m.tr(phrase.CardProvisional))
	case c.Verdict == chat.NoQuorum:
		return card.Verdict(c, string(m.Lang))[0]
	case c.Verdict != "":
		return m.tr(verdicts[c.Verdict])
	case c.Closed:
		elected := list(phrase.ChairElected, candidates(c, c.Tally.Elected))
		tied := list(phrase.ChairTied, candidates(c, c.Tally.Tied))
		return joined(m.tr(phrase.CardClosed), elected, tied)
	case c.ByHands && c.Tally.Entered:
		return m.tr(phrase.BallotCast, locale.Args{"Count": m.weight(c.Tally.Cast)})
	case c.ByHands:
		return m.tr(phrase.HandsKind)
	case c.IsEntered():
		return joined(m.tr(phrase.PaperKind), list(phrase.ChairAwaitsTellers, unconfirmed(c)))
	case c.Listed == 0:
		return m.Lang.Plural(phrase.PluralVotes, c.Voted, locale.Args{"Count": c.Voted})
	}
	return m.tr(phrase.PollVotedOf, locale.Args{"Some": c.Voted, "All": c.Listed})
}

func candidates(c *chat.Card, numbers []int) (names []string) {
	for _, n := range numbers {
		names = append(names, c.Items[n-1].Text)
	}
	return names
}

// unconfirmed returns the names of the tellers who have not confirmed the count.
func unconfirmed(c *chat.Card) (names []string) {
	for _, t := range c.Tally.Tellers {
		if !t.Confirmed {
			names = append(names, t.Person.Called())
		}
	}
	return names
}

// finish returns the next step of an open vote, if the chair has one. Closing asks first unless all who attend have voted.
func (m voteActions) finish(c *chat.Card) Action {
	if c.IsEntered() && !c.Tally.Entered {
		return m.tally("tally "+c.ID, c)
	} else if c.IsEntered() && len(unconfirmed(c)) > 0 {
		return Action{}
	}
	id := "close " + c.ID
	return Action{
		ID:    id,
		Label: m.tr(phrase.PollEnd),
		Icon:  IconTick,
		Run: func(ctx context.Context, v Values) (Result, error) {
			closes := m.plays(c, chat.Move{Do: chat.DoClose})
			countIsPlausible := c.IsEntered() && cardview.DoubtAboutCount(c, m.Lang) == ""
			allVoted := c.Listed > 0 && c.Voted == c.Listed
			if v.Get("sure") != "" || countIsPlausible || allVoted {
				return closes(ctx, nil)
			}
			// The question's button has the same ID, so that it still works after the last vote has arrived.
			question := &Dialog{
				Title:  m.tr(phrase.PollEnd),
				Text:   cardview.CloseQuestion(c, m.members, m.Lang),
				Fields: []Field{{ID: "sure", Kind: Hidden, Value: Checked}},
				Submit: Action{ID: id, Label: m.tr(phrase.PollEnd), Danger: true, Run: closes},
			}
			return Result{Dialog: question}, nil
		},
	}
}

func (m voteActions) void(c *chat.Card) Action {
	if c.Verdict == chat.Voided {
		return Action{}
	}
	fields := []Field{m.field("reason", Text, phrase.ChairReason, "")}
	submit := func(ctx context.Context, v Values) error {
		return m.play(ctx, v, c, chat.Move{Do: chat.DoVoid, Text: strings.TrimSpace(v.Get("reason"))})
	}
	a := m.form("void", phrase.ChairVoid, IconBlock, phrase.ChairVoid, fields, submit)
	a.Danger = true
	a.Dialog.Submit.Danger = true
	a.Dialog.Text = m.tr(phrase.ChairVoidAbout, named(c.Title))
	return a
}

// tally asks for the totals of a paper ballot or a show of hands. An empty field counts as zero.
func (m voteActions) tally(id string, c *chat.Card) Action {
	if c.Closed || !c.IsEntered() {
		return Action{}
	}
	var fields []Field
	ask := func(id, label string, entered chat.Weight) {
		fields = append(fields, Field{ID: id, Kind: Text, Label: markup.VisibleLine(label)})
		if c.Tally.Entered {
			fields[len(fields)-1].Value = m.weight(entered)
		}
	}
	for i := range c.Items {
		ask(c.Items[i].ID, c.Items[i].Text, c.Items[i].Weight)
	}
	if c.Seats > 1 {
		ask("cast", m.tr(phrase.ChairCast), c.Tally.Cast)
	} else if !c.ByHands {
		fields = append(fields, m.field("cast", Text, phrase.ChairCastSpoiled, ""))
	}
	a := m.form(id, phrase.ChairTally, IconEdit, phrase.Save, fields, func(ctx context.Context, v Values) (err error) {
		totals := make([]chat.Weight, len(c.Items)+1) // the last one is the number of ballots
		for i := range fields {
			totals[i], err = m.parseWeight(v.Get(fields[i].ID))
			if err != nil {
				return err
			}
		}
		return m.play(ctx, v, c, chat.Move{Do: chat.DoTally, Totals: totals[:len(c.Items)], Cast: totals[len(c.Items)]})
	})
	if !c.ByHands {
		a.Dialog.Text = m.tr(phrase.ChairTallyAbout)
	}
	if c.Roll.Weighted {
		a.Dialog.Text = strings.TrimSpace(a.Dialog.Text + " " + m.tr(phrase.ChairTallyWeights))
		a.Dialog.Notes = []string{m.weightsOf(c.Roll)}
	}
	return a
}

// weightsOf lists the weights of the first entries of a roll that take part in a vote.
func (m voteActions) weightsOf(roll *chat.Roll) string {
	var list []string
	for _, e := range roll.Entries {
		if roll.Attending == 0 || e.Present || e.Proxy != "" {
			list = append(list, markup.VisibleLine(e.Name)+" ("+m.weight(e.Weight)+")")
		}
	}
	return m.firstOf(list)
}

// deviceless lists the ballots that the chair can enter: first those of the people without a device, and then those whose
// owners have not voted themselves.
func (m voteActions) deviceless(id string, c *chat.Card) Action {
	if c.Tally == nil || c.Closed || len(c.Tally.Deviceless)+len(c.Tally.Enterable) == 0 {
		return Action{}
	}
	d := &Dialog{Title: m.tr(phrase.ChairEnterBallots), Text: m.tr(phrase.ChairEnterAbout), Live: true}
	entered := 0
	for _, b := range c.Tally.Deviceless {
		d.Items = append(d.Items, m.enterBallot(c, b))
		if b.Abstained || len(b.Choices) > 0 {
			entered++
		}
	}
	var others []Action
	for _, b := range c.Tally.Enterable {
		others = append(others, m.enterBallot(c, b))
	}
	a := Action{ID: id, Label: d.Title, Icon: IconEdit, Dialog: d}
	if len(d.Items) > 0 {
		a.Below = m.tr(phrase.PollVotedOf, locale.Args{"Some": entered, "All": len(d.Items)})
		others = m.section(phrase.ChairHaveDevice, others...)
	}
	d.Items = append(d.Items, others...)
	return a
}

// enterBallot asks for the choices of the ballot b. A single choice takes one click, and none is made in advance.
func (m voteActions) enterBallot(c *chat.Card, b chat.Ballot) Action {
	abstention := len(c.Items) // the last option of every vote
	vote := func(numbers ...int) chat.Move {
		choices := slices.DeleteFunc(slices.Clone(numbers), func(n int) bool { return n == abstention })
		return chat.Move{Do: chat.DoVote, For: b.For, Choices: choices, Abstain: len(choices) < len(numbers)}
	}
	ticks, d := Field{ID: "choices", Kind: Many}, &Dialog{OneOf: true}
	var chosen []string
	for i := range c.Items {
		o := Option{
			Key:    c.Items[i].ID,
			Label:  markup.VisibleLine(c.Items[i].Text),
			Chosen: slices.Contains(b.Choices, i+1) || b.Abstained && i+1 == abstention,
		}
		ticks.Options = append(ticks.Options, o)
		if o.Chosen {
			chosen = append(chosen, o.Label)
		}
		d.Items = append(d.Items, Action{ID: o.Key, Label: o.Label, On: &o.Chosen, Run: m.plays(c, vote(i+1))})
	}
	if c.Several {
		d = m.form("", phrase.Save, "", phrase.Save, []Field{ticks}, func(ctx context.Context, v Values) error {
			var numbers []int
			for _, key := range v[ticks.ID] {
				number, _ := strconv.Atoi(key) // the id of an option is its number
				numbers = append(numbers, number)
			}
			return m.play(ctx, v, c, vote(numbers...))
		}).Dialog
	}
	d.Title, d.Text = markup.VisibleLine(b.For), markup.VisibleLine(c.Title)
	return Action{
		ID:     "ballot " + b.For,
		Label:  d.Title,
		Below:  cmp.Or(strings.Join(chosen, ", "), m.tr(phrase.ChairNoBallot)),
		Icon:   IconVote,
		Dialog: d,
	}
}
