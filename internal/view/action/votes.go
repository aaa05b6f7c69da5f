package action

import (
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

// This file has the chair's actions for motions and elections.

var verdicts = map[chat.Verdict]string{
	chat.Carried: phrase.Carried, chat.NotCarried: phrase.NotCarried, chat.NoQuorum: phrase.NoQuorum, chat.Voided: phrase.Voided,
}

// voteLine says how far a vote is, and opens its menu.
func (m *meeting) voteLine(c *chat.Card) Action {
	a := Action{ID: "vote " + c.ID, Label: markup.VisibleLine(c.Title), Below: m.progress(c), Icon: IconVote}
	if c.Tally != nil && c.Verdict != chat.Voided {
		a.Dialog = m.voteMenu(c)
	}
	return a
}

func (m *meeting) voteMenu(c *chat.Card) *Dialog {
	return &Dialog{Title: markup.VisibleLine(c.Title), Text: m.progress(c), Items: offered(m.tally("tally", c), m.runOff(c), m.void(c))}
}

// progress returns the turnout of an open vote, or the result of a closed motion or election.
func (m *meeting) progress(c *chat.Card) string {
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
		return card.Outcome(c, string(m.Lang))[0]
	case c.Verdict != "":
		return m.tr(verdicts[c.Verdict])
	case c.Closed:
		return joined(m.tr(phrase.CardClosed), list(phrase.ChairElected, candidates(c, c.Tally.Elected)), list(phrase.ChairTied, candidates(c, c.Tally.Tied)))
	case onPaper(c):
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

func onPaper(c *chat.Card) bool { return c.Tally != nil && len(c.Tally.Tellers) > 0 }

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
func (m *meeting) finish(c *chat.Card) Action {
	if onPaper(c) && !c.Tally.Entered {
		return m.tally("tally "+c.ID, c)
	} else if onPaper(c) && len(unconfirmed(c)) > 0 {
		return Action{}
	}
	id := "close " + c.ID
	return Action{ID: id, Label: m.tr(phrase.PollEnd), Icon: IconTick, Run: func(ctx context.Context, v Values) (Result, error) {
		closes := m.plays(c, chat.Move{Do: chat.DoClose})
		if v.Get("sure") != "" || onPaper(c) || c.Listed > 0 && c.Voted == c.Listed {
			return closes(ctx, nil)
		}
		// The question's button has the same ID, so that it still works after the last vote has arrived.
		question := &Dialog{
			Title: m.tr(phrase.PollEnd), Text: m.progress(c) + ". " + m.tr(phrase.CardEndSure), Fields: []Field{{ID: "sure", Kind: Hidden, Value: Checked}},
			Submit: Action{ID: id, Label: m.tr(phrase.PollEnd), Danger: true, Run: closes},
		}
		if c.Tally != nil && c.Roll.Turnout(c.Tally.Cast) < c.Roll.Quorum {
			question.Text = m.tr(phrase.MeetNoQuorum, locale.Args{"Some": m.weight(c.Roll.Turnout(c.Tally.Cast)), "All": cardview.QuorumText(m.Lang, c.Roll)}) + " " + question.Text
		}
		return Result{Dialog: question}, nil
	}}
}

// voteForm returns an action that opens a vote. Its form has the given fields, and then those that all votes share. earlier is
// the tally whose tellers are chosen in advance.
func (m *meeting) voteForm(id, title string, fields []Field, earlier *chat.Tally, specOf func(Values) (chat.CardSpec, error)) Action {
	return Action{ID: id, Label: m.tr(title), Icon: IconVote, Load: func(ctx context.Context) (*Dialog, error) {
		paper, tellers := m.field("paper", Check, phrase.ChairPaper, ""), m.field("tellers", Many, phrase.ChairTellers, "")
		paper.About, tellers.Needs = m.tr(phrase.ChairPaperAbout), paper.ID
		people, err := m.people(ctx)
		for _, p := range people {
			chosen := slices.ContainsFunc(earlier.Tellers, func(t chat.Teller) bool { return t.Person.ID == p.ID })
			if tellers.Options = append(tellers.Options, Option{Key: p.ID, Label: markup.VisibleLine(p.Called()), Chosen: chosen}); chosen {
				paper.Value = Checked
			}
		}
		all := append(slices.Clip(fields), m.field("hide", Check, phrase.MeetHideCounts, ""), paper, tellers)
		return m.form(id, title, IconVote, phrase.ChairOpenVote, all, func(ctx context.Context, v Values) error {
			spec, err := specOf(v)
			if spec.HideCounts = v.Get("hide") == Checked; v.Get("paper") == Checked {
				if spec.Tellers = v["tellers"]; len(spec.Tellers) == 0 {
					return m.invalid(phrase.ChairNeedsTellers)
				}
			}
			if err != nil {
				return err
			}
			return m.open(ctx, v, spec)
		}).Dialog, err
	}}
}

// putToVote asks how the draft p is voted on.
func (m *meeting) putToVote(id string, p *chat.CardItem) Action {
	majority := m.field("majority", One, phrase.MeetMajority, "")
	for i, key := range []chat.Majority{chat.MajoritySimple, chat.MajorityTwoThirds, chat.MajorityAbsolute, chat.MajorityUnanimous} {
		majority.Options = append(majority.Options, Option{Key: string(key), Label: m.tr(cardview.Majorities[key]), Chosen: i == 0})
	}
	return m.voteForm(id, phrase.ChairPutHow, []Field{majority}, &chat.Tally{}, func(v Values) (chat.CardSpec, error) {
		return chat.CardSpec{Type: chat.CardMotion, Draft: p.ID, Majority: chat.Majority(v.Get("majority"))}, nil
	})
}

func (m *meeting) newElection() Action {
	return m.election("election", phrase.ChairElection, "", nil, 1, &chat.Tally{})
}

// runOff opens an election between the tied candidates of c, for the seats that are left.
func (m *meeting) runOff(c *chat.Card) Action {
	if len(c.Tally.Tied) == 0 {
		return Action{}
	}
	title := m.tr(phrase.ChairRunOffOf, locale.Args{"Title": c.Title})
	return m.election("runoff", phrase.ElectionRunoff, title, candidates(c, c.Tally.Tied), c.Seats-len(c.Tally.Elected), c.Tally)
}

func (m *meeting) election(id, label, title string, names []string, seats int, earlier *chat.Tally) Action {
	fields := []Field{
		m.field("title", Text, phrase.MeetTitle, title), m.field("candidates", Lines, phrase.ChairCandidates, strings.Join(names, "\n")),
		m.field("seats", Text, phrase.ChairSeats, strconv.Itoa(seats)),
	}
	return m.voteForm(id, label, fields, earlier, func(v Values) (chat.CardSpec, error) {
		seats, err := strconv.Atoi(strings.TrimSpace(v.Get("seats")))
		if err != nil || seats < 1 {
			return chat.CardSpec{}, m.invalid(phrase.ChairNeedsSeats)
		}
		return chat.CardSpec{Type: chat.CardElection, Title: v.Get("title"), Options: linesOf(v.Get("candidates")), Seats: seats}, nil
	})
}

func (m *meeting) void(c *chat.Card) Action {
	if c.Verdict == chat.Voided {
		return Action{}
	}
	a := m.form("void", phrase.ChairVoid, IconBlock, phrase.ChairVoid, []Field{m.field("reason", Text, phrase.ChairReason, "")}, func(ctx context.Context, v Values) error {
		return m.play(ctx, v, c, chat.Move{Do: chat.DoVoid, Text: strings.TrimSpace(v.Get("reason"))})
	})
	a.Danger, a.Dialog.Submit.Danger, a.Dialog.Text = true, true, m.tr(phrase.ChairVoidAbout, named(c.Title))
	return a
}

// tally asks for the totals of a paper ballot. An empty field counts as zero.
func (m *meeting) tally(id string, c *chat.Card) Action {
	if c.Closed || !onPaper(c) {
		return Action{}
	}
	var fields []Field
	ask := func(id, label string, entered chat.Weight) {
		if fields = append(fields, Field{ID: id, Kind: Text, Label: markup.VisibleLine(label)}); c.Tally.Entered {
			fields[len(fields)-1].Value = m.weight(entered)
		}
	}
	for i := range c.Items {
		ask(c.Items[i].ID, c.Items[i].Text, c.Items[i].Weight)
	}
	if c.Seats > 1 {
		ask("cast", m.tr(phrase.ChairCast), c.Tally.Cast)
	}
	a := m.form(id, phrase.ChairTally, IconEdit, phrase.Save, fields, func(ctx context.Context, v Values) (err error) {
		totals := make([]chat.Weight, len(c.Items)+1) // the last one is the number of ballots
		for i := range fields {
			if totals[i], err = m.parseWeight(v.Get(fields[i].ID)); err != nil {
				return err
			}
		}
		return m.play(ctx, v, c, chat.Move{Do: chat.DoTally, Totals: totals[:len(c.Items)], Cast: totals[len(c.Items)]})
	})
	if a.Dialog.Text = m.tr(phrase.ChairTallyAbout); c.Roll.Weighted {
		a.Dialog.Notes = []string{m.tr(phrase.ChairTallyWeights)}
	}
	return a
}
