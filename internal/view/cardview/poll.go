package cardview

import (
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

func init() {
	TypeSpecs[chat.CardPoll] = TypeSpec{
		draw:     drawPoll,
		Noun:     "poll",
		How:      "/vote NUMBER casts your vote; the author can /close the poll",
		Numbered: true,
	}
}

// Majorities maps each majority rule to the phrase that names it.
var Majorities = map[chat.Majority]string{
	chat.MajoritySimple: phrase.MajoritySimple, chat.MajorityTwoThirds: phrase.MajorityTwoThirds,
	chat.MajorityAbsolute: phrase.MajorityAbsolute, chat.MajorityUnanimous: phrase.MajorityUnanimous,
}

var (
	verdicts = map[chat.Verdict]string{
		chat.Carried:    phrase.Carried,
		chat.NotCarried: phrase.NotCarried,
		chat.NoQuorum:   phrase.NoQuorum,
		chat.Voided:     phrase.Voided,
	}
	choices = []string{phrase.PollFor, phrase.PollAgainst, phrase.PollAbstain}
)

func drawPoll(v *View, c *chat.Card, r Reader, open bool) {
	votes, counted := open && !c.Barred, c.Closed || !c.HideCounts
	voted := slices.ContainsFunc(c.Items, func(i chat.CardItem) bool { return i.Chosen })
	v.Kind = r.tr(phrase.CardPoll)
	v.Status = r.tr(phrase.PollNoVotes)
	v.Due = votes && !voted
	if c.Quiz {
		v.Kind = r.tr(phrase.CardQuiz)
	}
	if c.Voted > 0 {
		v.Status = r.count(phrase.PluralVotes, c.Voted)
	}
	for i := range c.Items {
		v.Items = append(v.Items, option(c, i, r, votes, counted))
	}
	if c.Majority != "" {
		drawDecision(v, c, r)
	}
	if tied := tiedOptions(c); len(tied) > 1 {
		v.Verdict = r.tr(phrase.PollTie, locale.Args{"Names": r.Lang.Names(tied)})
	}
	if c.Several {
		v.Kind = join(v.Kind, r.tr(phrase.CardSeveral))
	}
	drawProgress(v, c, r, open, voted)
}

// tiedOptions returns the options that have the most votes in a closed poll. A quiz and a decision have none.
func tiedOptions(c *chat.Card) (texts []string) {
	if !c.Closed || c.Quiz || c.Majority != "" {
		return nil
	}
	most := 1
	for i := range c.Items {
		most = max(most, c.Items[i].Count)
	}
	for i := range c.Items {
		if c.Items[i].Count == most {
			texts = append(texts, markup.VisibleLine(c.Items[i].Text))
		}
	}
	return texts
}

// drawProgress adds what all votes share: the notes on secrecy and finality, and the actions.
func drawProgress(v *View, c *chat.Card, r Reader, open, voted bool) {
	votes, counted := open && !c.Barred, c.Closed || !c.HideCounts
	if c.HideNames && !c.IsEntered() {
		v.Kind, v.Notes = join(v.Kind, r.tr(phrase.CardUnnamed)), append(v.Notes, r.tr(phrase.PollNotSecret))
	}
	switch {
	case v.Final && c.Verdict == chat.Voided: // a void vote has no result
	case v.Final:
		v.Status = join(r.tr(phrase.CardFinal), v.Status)
	case c.Closed:
		v.Status = join(r.tr(phrase.CardProvisional), v.Status)
		v.Notes = append(v.Notes, r.tr(phrase.CardProvisionalWhy))
	case c.HideCounts:
		v.Notes = append(v.Notes, r.tr(phrase.PollHidden))
	}
	r.addLateVotes(v, c)
	if votes && c.Several {
		v.Actions = append(v.Actions, Action{
			Label:   r.tr(phrase.PollVote),
			Do:      chat.DoVote,
			Needs:   NeedsChoices,
			Primary: true,
		})
	}
	if open && c.Chair && !awaitsCount(c) {
		v.Actions = append(v.Actions, Action{Label: r.tr(phrase.PollEnd), Do: chat.DoClose, Sure: closeQuestion(c, r)})
	}
	if votes && voted {
		v.More = append(v.More, Action{Label: r.tr(phrase.PollRetract), Do: chat.DoVote})
	}
	namesVoters := counted && c.Voted > 0 && !c.HideNames
	manyMissing := c.Listed-c.Voted > maxNames && !c.IsEntered()
	if namesVoters || manyMissing {
		v.More = append(v.More, Action{Label: r.tr(phrase.PollNames), Needs: NeedsNames})
	}
	if counted {
		v.More = append(v.More, Action{Label: r.tr(phrase.PollCSV), Needs: NeedsCSV})
	}
}

// VotesForOthers reports whether the reader of a card may send ballots of other people, as a proxy or as the chair.
func VotesForOthers(c *chat.Card) bool {
	if c.Tally == nil {
		return false
	}
	ballots := slices.Concat(c.Tally.Ballots, c.Tally.Deviceless, c.Tally.Enterable)
	return slices.ContainsFunc(ballots, func(b chat.Ballot) bool { return b.For != "" })
}

func option(c *chat.Card, i int, r Reader, votes, counted bool) Item {
	o := &c.Items[i]
	item := Item{ID: o.ID, Mark: MarkRadio, Chosen: o.Chosen, Text: markup.VisibleLine(o.Text), Bar: counted}
	if c.Several {
		item.Mark = MarkCheck
	} else if votes {
		item.Tap = &Action{Label: r.tr(phrase.PollVote), Do: chat.DoVote, Choices: []int{i + 1}}
	}
	if counted {
		item.Count, item.Percent = r.number(o.Count), (200*o.Count+c.Voted)/(2*max(c.Voted, 1))
	}
	// Decisions show no percentage, because it would include abstentions and so differ from how the majority
	// is measured.
	if counted && c.Majority == "" {
		item.Share = strconv.Itoa(item.Percent) + "%"
	}
	if len(o.People) > 0 {
		item.Detail = r.names(o.People, o.Count)
	}
	switch {
	case !c.Closed:
	case c.Quiz && slices.Contains(c.Answer, i+1):
		says := phrase.PollRight
		if o.Chosen {
			says = phrase.PollOwnRight
		}
		item.Grade = Right
		item.Strong = true
		item.Text = join(item.Text, r.tr(says))
	case c.Quiz:
		item.Grade = Wrong
		if o.Chosen {
			item.Text = join(item.Text, r.tr(phrase.PollOwnWrong))
		}
	case c.Majority == "":
		hasMoreVotes := func(other chat.CardItem) bool { return other.Count > o.Count }
		item.Strong = o.Count > 0 && !slices.ContainsFunc(c.Items, hasMoreVotes)
	}
	return item
}

func drawDecision(v *View, c *chat.Card, r Reader) {
	v.Kind = r.tr(phrase.CardDecision)
	for i := range min(len(choices), len(v.Items)) {
		v.Items[i].Text = r.tr(choices[i])
	}
	needs := r.tr(phrase.PollNeeds, locale.Args{"Majority": r.tr(Majorities[c.Majority])})
	if c.Quorum > 0 {
		needs = join(needs, r.tr(phrase.PollQuorum, locale.Args{"Count": r.number(c.Quorum)}))
	}
	v.Notes = append(v.Notes, needs)
	drawUnofficial(v, c, r)
	drawVoters(v, c, r)
	if c.Barred && r.Plays && !c.Closed {
		v.Warning = r.tr(phrase.PollBarred, locale.Args{"Count": r.number(c.Listed)})
		if c.Listed == 1 {
			v.Warning = r.tr(phrase.PollBarredOne)
		}
	}
	if c.Verdict != "" {
		v.Verdict, v.Carried = r.tr(verdicts[c.Verdict]), c.Verdict == chat.Carried
	}
}

// drawVoters says how many of the eligible people have voted, and who has not.
func drawVoters(v *View, c *chat.Card, r Reader) {
	v.Status = r.tr(phrase.PollVotedOf, locale.Args{"Some": r.number(c.Voted), "All": r.number(c.Listed)})
	if len(c.Missing) > 0 {
		v.Notes = append(v.Notes, r.tr(phrase.PollMissing, locale.Args{"Names": r.names(c.Missing, c.Listed-c.Voted)}))
	}
}

// drawUnofficial marks a card that no administrator opened.
func drawUnofficial(v *View, c *chat.Card, r Reader) {
	if c.Unofficial {
		v.Unofficial, v.Kind = true, join(v.Kind, r.tr(phrase.CardUnofficialKind)) // also in Kind, because card lists omit the notes
		v.Notes = append(v.Notes, r.tr(phrase.CardUnofficial, locale.Args{"Name": nameOf(&c.Author)}))
	}
}

// addLateVotes says which votes came after the close, or from a computer that was left behind.
// Until the result is final, such a vote may still get an earlier position.
// The final text names the closer, because another chair may have closed the vote too, with more votes.
func (r Reader) addLateVotes(v *View, c *chat.Card) {
	args := locale.Args{"Count": r.number(c.LateVoters), "Name": nameOf(&c.ClosedBy)}
	late, lateVoters := phrase.CardLate, phrase.CardLateVoters
	if !c.Until.IsZero() && !c.ClosedAt.Before(c.Until) {
		late, lateVoters = phrase.CardLateAtDeadline, phrase.CardLateVotersAtDeadline
	}
	switch {
	case c.Late && !v.Final:
		v.Warning = r.tr(phrase.CardMaybeLate)
	case c.Late && VotesForOthers(c):
		v.Warning = r.tr(phrase.CardLateBallots)
	case c.Late:
		v.Warning = r.tr(late, args)
	case c.LateVoters > 0 && !v.Final:
		v.Notes = append(v.Notes, r.tr(phrase.CardMaybeLateVoters, args))
	case c.LateVoters > 0:
		v.Notes = append(v.Notes, r.tr(lateVoters, args))
	}
	if c.LeftBehindVoters > 0 {
		v.Notes = append(v.Notes, r.tr(phrase.CardLeftBehindVoters, locale.Args{"Count": r.number(c.LeftBehindVoters)}))
	}
	v.Late = c.Late && v.Final
}
