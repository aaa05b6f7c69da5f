package action

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/fold"
	"tertulia/internal/text/markup"
)

// This file has the forms that open motions and elections.

// voteForm describes a form that opens a vote.
type voteForm struct {
	label  string // a phrase
	text   string
	fields []Field // they precede the fields that all votes share
	// like is an earlier vote, whose way of counting is chosen in advance. It may be nil.
	like *chat.Card
	// spec returns the vote that the values of fields describe.
	spec func(Values) (chat.CardSpec, error)
}

// The ways of counting a vote, as keys of the field "way".
const (
	wayDevices = "devices"
	wayHands   = "hands"
	wayPaper   = "paper"
)

// openVote returns an action that shows form, together with the choice of how the votes are counted.
func (m voteActions) openVote(id string, form voteForm) Action {
	return Action{
		ID:    id,
		Label: m.tr(form.label),
		Icon:  IconVote,
		Load: func(ctx context.Context) (*Dialog, error) {
			people, err := m.people(ctx)
			like := cmp.Or(form.like, &chat.Card{Tally: &chat.Tally{}})
			fields := slices.Concat(form.fields, m.wayFields(like, people), m.exclusionFields(like))
			d := m.form(id, form.label, IconVote, phrase.ChairOpenVote, fields, func(ctx context.Context, v Values) error {
				spec, err := form.spec(v)
				switch v.Get("way") {
				case wayHands:
					spec.ByHands = true
				case wayPaper:
					spec.Tellers = v["tellers"]
					err = cmp.Or(err, m.checkTellers(&spec, people))
				default:
					spec.HideCounts, spec.HideNames = v.Get("hide") == Checked, v.Get("unnamed") == Checked
				}
				if err != nil {
					return err
				}
				if v.Get("exclude") == Checked {
					spec.Excluded = v["excluded"]
					if len(spec.Excluded) == 0 {
						return m.invalid(phrase.ActionChoose)
					}
				}
				card.LetOpposeSoleCandidate(&spec)
				return m.start(ctx, v, spec)
			}).Dialog
			d.Text = form.text
			return d, err
		},
	}
}

// wayFields asks how a vote is counted, and for the settings of each way. Those of the vote like are chosen in advance.
func (m voteActions) wayFields(like *chat.Card, people []chat.Person) []Field {
	way := m.field("way", One, phrase.ChairWay, "")
	way.Options = []Option{
		{Key: wayDevices, Label: m.tr(phrase.ChairDevices), Chosen: !like.IsEntered()},
		{Key: wayHands, Label: m.tr(phrase.ChairHands), Below: m.tr(phrase.ChairHandsAbout), Chosen: like.ByHands},
		{
			Key:    wayPaper,
			Label:  m.tr(phrase.ChairPaper),
			Below:  m.tr(phrase.ChairPaperAbout),
			Chosen: len(like.Tally.Tellers) > 0,
		},
	}
	hide := m.check("hide", phrase.MeetHideCounts, like.HideCounts)
	unnamed := m.check("unnamed", phrase.MeetHideNames, like.HideNames)
	tellers := m.field("tellers", Many, phrase.ChairTellers, "")
	for _, p := range people {
		chosen := slices.ContainsFunc(like.Tally.Tellers, func(t chat.Teller) bool { return t.Person.ID == p.ID })
		tellers.Options = append(tellers.Options, Option{
			Key:    p.ID,
			Label:  markup.VisibleLine(p.Called()),
			Chosen: chosen,
		})
	}
	unnamed.About = m.tr(phrase.ChairUnnamedAbout)
	hide.Needs, hide.NeedsKey = way.ID, wayDevices
	unnamed.Needs, unnamed.NeedsKey = way.ID, wayDevices
	tellers.Needs, tellers.NeedsKey = way.ID, wayPaper
	return []Field{way, hide, unnamed, tellers}
}

// exclusionFields asks who has a conflict of interest. Those who were excluded from the vote like are chosen in advance.
func (m voteActions) exclusionFields(like *chat.Card) []Field {
	if m.roll == nil {
		return nil
	}
	exclude := m.check("exclude", phrase.ChairExclude, len(like.Excluded) > 0)
	exclude.About = m.tr(phrase.ChairExcludeAbout)
	excluded := m.field("excluded", Many, phrase.ChairExcluded, "")
	excluded.Needs = exclude.ID
	for _, e := range m.roll.Roll.Entries {
		excluded.Options = append(excluded.Options, Option{
			Key:    e.Name,
			Label:  markup.VisibleLine(e.Name),
			Chosen: slices.Contains(like.Excluded, e.Name),
		})
	}
	return []Field{exclude, excluded}
}

// repeating returns the action that open builds for the draft p. It passes the draft's last vote, which was void or missed
// the quorum, or else nil.
func (m voteActions) repeating(p *chat.CardItem, open func(failed *chat.Card) Action) Action {
	a := open(nil)
	node := capability.Of(m.Node).Cards
	if p.Card == "" || node == nil {
		return a
	}
	a.Load = func(ctx context.Context) (*Dialog, error) {
		found, err := node.Cards(ctx, chat.CardQuery{Room: m.room.ID, IDs: []string{p.Card}})
		if err != nil || len(found) == 0 || found[0].Tally == nil {
			return nil, cmp.Or(err, m.gone())
		}
		return open(&found[0]).Load(ctx)
	}
	return a
}

// checkTellers refuses a paper ballot without tellers, or with a teller who has the name of a candidate.
func (m voteActions) checkTellers(spec *chat.CardSpec, people []chat.Person) error {
	if len(spec.Tellers) == 0 {
		return m.invalid(phrase.ChairNeedsTellers)
	}
	for _, p := range people {
		isOwnName := func(name string) bool { return fold.String(name) == fold.String(p.Name) }
		if slices.Contains(spec.Tellers, p.ID) && slices.ContainsFunc(spec.Options, isOwnName) {
			return m.invalid(phrase.ChairTellerRuns, named(p.Called()))
		}
	}
	return nil
}

// start opens a vote, and then ends the turn of the current speaker.
func (m voteActions) start(ctx context.Context, v Values, spec chat.CardSpec) error {
	err := m.open(ctx, v, spec)
	c := m.speakers
	hasSpeaker := c != nil && len(c.Items) > 0 && c.Items[0].Now
	if err == nil && hasSpeaker {
		// Ignore the error: the speaker may just have finished, and the vote is open anyway.
		_ = m.play(ctx, nil, c, chat.Move{Do: chat.DoLower, Item: c.Items[0].ID})
	}
	return err
}

// putMotion asks how the draft p is voted on. If amendments were carried, the chair also works them into its wording.
func (m voteActions) putMotion(id string, p *chat.CardItem, carried []*chat.CardItem) Action {
	return m.repeating(p, func(failed *chat.Card) Action { return m.openVote(id, m.motionForm(p, carried, failed)) })
}

// motionForm returns the form of putMotion. It begins with the wording and the settings of the vote failed, unless that is nil.
func (m voteActions) motionForm(p *chat.CardItem, carried []*chat.CardItem, failed *chat.Card) voteForm {
	majority := m.majorityField(p.Majority)
	title, wording := card.SplitMotion(p.Text)
	amendedTitle, unchanged := title, false
	if failed != nil {
		majority = m.majorityField(failed.Majority)
		if failed.Tally.Original == p.Text {
			amendedTitle, wording = failed.Title, failed.Text
		}
		unchanged = failed.Tally.Original == "" && len(failed.Tally.Amended) == len(carried)
	}
	form := voteForm{label: phrase.ChairPutHow, text: titleOf(p), fields: []Field{majority}, like: failed}
	if len(carried) > 0 {
		lines := []string{m.tr(phrase.ChairWorkIn, named(title))}
		for _, amendment := range carried {
			lines = append(lines, markup.Visible(amendment.Text))
		}
		form.label, form.text = phrase.ChairPutAmended, strings.Join(lines, "\n\n")
		form.fields = []Field{
			m.field("title", Text, phrase.MeetTitle, amendedTitle),
			m.field("wording", Lines, phrase.ChairAmendedWording, wording),
			m.check("unchanged", phrase.ChairKeepWording, unchanged),
			majority,
		}
	}
	form.spec = func(v Values) (chat.CardSpec, error) {
		spec := chat.CardSpec{
			Type:     chat.CardMotion,
			Draft:    p.ID,
			Majority: chat.Majority(v.Get("majority")),
			Title:    v.Get("title"),
			Text:     draftText(v.Get("wording"), ""),
		}
		if len(carried) > 0 && draftText(spec.Title, spec.Text) == p.Text && v.Get("unchanged") != Checked {
			return spec, m.invalid(phrase.ChairSameWording)
		}
		return spec, nil
	}
	return form
}

// discreet has the default settings of an election, because a vote on people is not usually followed live or printed by name.
var discreet = &chat.Card{CardSpec: chat.CardSpec{HideCounts: true, HideNames: true}, Tally: &chat.Tally{}}

func (m voteActions) newElection() Action {
	return m.election("election", phrase.ChairElection, chat.CardSpec{Seats: 1}, discreet)
}

// putElection lets the chair review the draft p of an election, and opens it.
func (m voteActions) putElection(id string, p *chat.CardItem) Action {
	title, wording := card.SplitMotion(p.Text)
	spec := chat.CardSpec{Title: title, Options: card.CandidatesIn(wording), Seats: p.Seats, Draft: p.ID}
	return m.repeating(p, func(failed *chat.Card) Action {
		return m.election(id, phrase.ChairPutElection, spec, cmp.Or(failed, discreet))
	})
}

// runOff opens the second round of the election c, for the seats that are left. If c is void or missed the quorum, it repeats c.
func (m voteActions) runOff(c *chat.Card) Action {
	spec, label := chat.CardSpec{Title: c.Title, Options: c.Options, Seats: c.Seats, Draft: c.Draft}, phrase.ChairRepeat
	switch next, seats := card.SecondRound(c); {
	case len(next) > 0:
		spec.Options = candidates(c, next)
		spec.Seats = seats
		label = phrase.ElectionRunoff
		spec.Title = m.tr(phrase.ChairRunOffOf, locale.Args{"Title": c.Title})
	case c.Type != chat.CardElection || c.Verdict == "":
		return Action{}
	}
	return m.election("runoff", label, spec, c)
}

// election returns the form of an election, which begins with the values of spec.
func (m voteActions) election(id, label string, spec chat.CardSpec, like *chat.Card) Action {
	fields := []Field{
		m.field("title", Text, phrase.MeetTitle, spec.Title),
		m.field("candidates", Lines, phrase.ChairCandidates, strings.Join(spec.Options, "\n")),
		m.field("seats", Text, phrase.ChairSeats, strconv.Itoa(spec.Seats)),
		m.candidateMajorityField(like.Tally.Majority),
	}
	return m.openVote(id, voteForm{
		label:  label,
		fields: fields,
		like:   like,
		spec: func(v Values) (chat.CardSpec, error) {
			seats, err := m.parseSeats(v.Get("seats"))
			chosen := chat.CardSpec{
				Type:    chat.CardElection,
				Title:   v.Get("title"),
				Options: linesOf(v.Get("candidates")),
				Seats:   seats,
				Draft:   spec.Draft,
			}
			if majority := v.Get("majority"); majority != mostVotes {
				chosen.Majority = chat.Majority(majority)
			}
			return chosen, err
		},
	})
}
