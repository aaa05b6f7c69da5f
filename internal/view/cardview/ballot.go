package cardview

import (
	"cmp"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
)

// This file draws the votes that use a roll: motions and elections.

func init() {
	TypeSpecs[chat.CardMotion] = TypeSpec{
		draw:     drawMotion,
		Noun:     "motion",
		How:      "/vote for, /vote against or /vote abstain",
		Numbered: true,
		Icon:     "M9 16.2 4.8 12l-1.4 1.4L9 19 21 7l-1.4-1.4z",
	}
	TypeSpecs[chat.CardElection] = TypeSpec{
		draw:     drawElection,
		Noun:     "election",
		How:      "/vote NUMBERS or /vote abstain",
		Numbered: true,
		Icon:     "M7 3h10v10H7z M3 13h2v2h14v-2h2v8H3z",
	}
}

// Ballot is one of the ballots of a reader who holds proxies. A front end shows one ballot at a time, and sends its
// For with each vote.
type Ballot struct {
	For    string   `json:"for,omitempty"` // for chat.Move.For
	Label  string   `json:"label"`
	Chosen []string `json:"chosen,omitempty"` // the ids of the chosen items; empty until the ballot is cast
}

// WithBallot returns v with the choices of v.Ballots[i], or v itself if there is no such ballot.
func (v *View) WithBallot(i int) *View {
	if i >= len(v.Ballots) {
		return v
	}
	with := *v
	with.Items = slices.Clone(v.Items)
	for j := range with.Items {
		with.Items[j].Chosen = slices.Contains(v.Ballots[i].Chosen, with.Items[j].ID)
	}
	return &with
}

// maxExcerpt limits the wording in a view, in bytes, because the view is sent to every phone after each vote.
const maxExcerpt = 900

// Excerpt returns text, shortened at the end of a word if it is long.
func Excerpt(text string) string {
	if len(text) <= maxExcerpt {
		return text
	}
	text = strings.ToValidUTF8(text[:maxExcerpt], "")
	if end := strings.LastIndexAny(text, " \n"); end > maxExcerpt/2 {
		text = text[:end]
	}
	return strings.TrimSpace(text) + "…"
}

func drawMotion(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Text = r.tr(phrase.CardMotion), markup.Visible(c.Text)
	if short := Excerpt(v.Text); short != v.Text && !r.allNames {
		v.Text, v.Read = short, &Action{Label: r.tr(phrase.MotionRead), Needs: NeedsNames}
	}
	if c.Tally.Amends != "" {
		v.Kind = r.tr(phrase.MotionAmends, locale.Args{"Title": markup.VisibleLine(c.Tally.Amends)})
	}
	if len(c.Tally.Amended) > 0 && c.Tally.Original == "" { // otherwise the wording has the amendments
		titles := Excerpt(markup.VisibleLine(strings.Join(c.Tally.Amended, "; ")))
		v.Text = strings.TrimSpace(v.Text + "\n\n" + r.tr(phrase.MotionAmended, locale.Args{"Titles": titles}))
	}
	drawTally(v, c, r, open)
	if movers := Movers(c.Tally.Mover, c.Tally.Seconder, r.Lang); movers != "" {
		v.Notes = append(v.Notes, movers)
	}
}

// Movers returns the line that names the mover and the seconder of a motion, or "" if it has neither.
func Movers(mover, seconder string, lang locale.Language) string {
	name := func(text, name string) string {
		if name == "" {
			return ""
		}
		return lang.Tr(text, locale.Args{"Name": markup.VisibleLine(name)})
	}
	return join(name(phrase.MotionMover, mover), name(phrase.MotionSeconder, seconder))
}

func drawElection(v *View, c *chat.Card, r Reader, open bool) {
	v.Kind, v.Seats = join(r.tr(phrase.CardElection), r.count(phrase.PluralSeats, c.Seats)), c.Seats
	drawTally(v, c, r, open)
	if !c.Closed && !c.IsEntered() && !c.HideNames { // the card shows no names, so it could be taken for a secret ballot
		v.Notes = append(v.Notes, r.tr(phrase.PollNotSecret))
	}
	if !c.Closed || c.Verdict != "" {
		return
	}
	for _, n := range c.Tally.Elected {
		v.Items[n-1].Text, v.Items[n-1].Strong = join(v.Items[n-1].Text, r.tr(phrase.ElectionElected)), true
	}
	for _, n := range c.Tally.Tied {
		v.Items[n-1].Text = join(v.Items[n-1].Text, r.tr(phrase.ElectionTied))
	}
	weights := map[string]chat.Weight{}
	for _, item := range c.Items {
		weights[item.ID] = item.Weight
	}
	slices.SortStableFunc(v.Items[:card.CountCandidates(c)], func(a, b Item) int {
		return cmp.Compare(weights[b.ID], weights[a.ID])
	})
	if next, _ := card.SecondRound(c); len(next) > 0 && r.chairs(c) {
		v.Actions = append(v.Actions, Action{
			Label:   r.tr(phrase.ElectionRunoff),
			Needs:   NeedsDialog,
			Path:    []string{"runoff"},
			Primary: true,
		})
	}
}

// withoutHeldRunOff returns the view v of c without its button for a run-off, if one of the later cards is that run-off.
func withoutHeldRunOff(v *View, c *chat.Card, later []chat.Card) *View {
	next, _ := card.SecondRound(c)
	if v == nil || len(v.Actions) == 0 || len(next) == 0 {
		return v
	}
	candidate := c.Options[next[0]-1]
	if !slices.ContainsFunc(later, func(other chat.Card) bool {
		return other.Type == chat.CardElection && slices.Contains(other.Options, candidate)
	}) {
		return v
	}
	without := *v
	without.Actions = nil // a closed election has no other button
	return &without
}

// drawTally fills in what motions and elections share.
func drawTally(v *View, c *chat.Card, r Reader, open bool) {
	t, paper := c.Tally, c.IsEntered()
	votes := open && !c.Barred
	for i := range c.Items {
		v.Items = append(v.Items, weightedOption(c, i, r, votes))
	}
	if c.Roll.Weighted {
		v.Kind = join(v.Kind, r.tr(phrase.BallotWeighted))
	}
	v.Notes = mainNotes(c, r)
	v.MainNotes = len(v.Notes)
	if totals := totalsNote(c, r); totals != "" {
		v.Notes = append(v.Notes, totals)
	}
	if paper {
		drawPaper(v, c, r, open)
	} else {
		drawVoters(v, c, r)
		drawBallots(v, c, r, votes)
	}
	if t.ByChair > 0 {
		v.Notes = append(v.Notes, r.tr(phrase.BallotEnteredFor, locale.Args{"Names": r.entryNames(t.EnteredFor, t.ByChair)}))
	}
	if open && r.chairs(c) && len(t.Deviceless)+len(t.Enterable) > 0 {
		enter := Action{Label: r.tr(phrase.ChairEnterBallots), Needs: NeedsDialog, Path: []string{"deviceless"}}
		if len(t.Deviceless) > 0 {
			v.Actions = append(v.Actions, enter)
		} else {
			v.More = append(v.More, enter)
		}
	}
	drawUnofficial(v, c, r)
	drawProgress(v, c, r, open, slices.ContainsFunc(t.Ballots, isCast))
	if c.Closed {
		var lines []string
		for _, line := range card.Verdict(c, string(r.Lang)) {
			lines = append(lines, markup.VisibleLine(line))
		}
		v.Verdict = strings.Join(lines, "\n")
		v.Carried = c.Verdict == chat.Carried || c.Verdict == "" && len(t.Elected) > 0
	}
	if r.chairs(c) && c.Verdict != chat.Voided {
		v.More = append(v.More, Action{Label: r.tr(phrase.BallotVoid), Needs: NeedsDialog, Path: []string{"void"}})
	}
}

// mainNotes returns the notes without which the numbers of a vote could be misread.
func mainNotes(c *chat.Card, r Reader) []string {
	var notes []string
	if share := shareInFavour(c, r); share != "" {
		notes = append(notes, share)
	}
	notes = append(notes, ruleOf(c, r))
	if blank := (locale.Args{"Count": r.weight(c.Tally.Blank)}); c.Tally.Blank > 0 && c.Seats > 1 {
		notes = append(notes, r.tr(phrase.BallotBlankAtLeast, blank))
	} else if c.Tally.Blank > 0 {
		notes = append(notes, r.tr(phrase.BallotBlank, blank))
	}
	if len(c.Excluded) > 0 {
		notes = append(notes, r.tr(phrase.BallotExcluded, locale.Args{"Names": r.entryNames(c.Excluded, len(c.Excluded))}))
	}
	return notes
}

// entryNames is like names for entries of a roll.
func (r Reader) entryNames(names []string, all int) string {
	people := make([]chat.Person, len(names))
	for i, name := range names {
		people[i].Name = name
	}
	return r.names(people, all)
}

// shareInFavour states the percentage that the majority rule of a decided motion looks at, rounded down to a tenth.
func shareInFavour(c *chat.Card, r Reader) string {
	if c.Verdict != chat.Carried && c.Verdict != chat.NotCarried {
		return ""
	}
	inFavour := c.Items[chat.VoteFor-1].Weight
	text, base := phrase.MotionShare, inFavour+c.Items[chat.VoteAgainst-1].Weight
	if c.Majority == chat.MajorityAbsolute {
		text, base = phrase.MotionShareOfAll, c.Roll.Eligible()
		if c.Roll.Attending > 0 && c.Roll.Excluded == 0 {
			text = phrase.MotionShareOfPresent
		}
	}
	if base == 0 {
		return ""
	}
	high, low := bits.Mul64(uint64(inFavour), 1000) // the product can exceed 64 bits
	tenths, _ := bits.Div64(high, low, uint64(base))
	return r.tr(text, locale.Args{"Count": r.weight(chat.Weight(tenths) * chat.OneVote / 10)})
}

func weightedOption(c *chat.Card, i int, r Reader, votes bool) Item {
	o, paper := &c.Items[i], c.IsEntered()
	item := Item{
		ID:     o.ID,
		Chosen: o.Chosen,
		Text:   markup.VisibleLine(o.Text),
		Mark:   MarkRadio,
		Faint:  c.Verdict == chat.Voided,
	}
	vote := &Action{Label: r.tr(phrase.PollVote), Do: chat.DoVote, Choices: []int{i + 1}}
	switch {
	case c.Type == chat.CardMotion:
		item.Text = r.tr(choices[i])
	case i == len(c.Items)-1:
		item.Text = r.tr(phrase.PollAbstain)
		vote.Choices = nil
		vote.Abstain = true
	case i == card.CountCandidates(c):
		item.Text = card.Against(len(c.Options), string(r.Lang))
	case c.Several:
		item.Mark, vote = MarkCheck, nil
	}
	if votes {
		item.Tap = vote
	}
	item.Bar = c.Closed || !c.HideCounts
	if paper {
		item.Mark, item.Bar = "", c.Tally.Entered
	}
	if item.Bar {
		item.Count = r.weight(o.Weight)
	}
	if item.Bar && !item.Faint && c.Tally.Cast > 0 {
		item.Percent = int(100*float64(o.Weight)/float64(c.Tally.Cast) + 0.5)
	}
	// The voters of each candidate would make a long ballot much longer, so they are shown only on request.
	if len(o.People) > 0 && (c.Type == chat.CardMotion || r.allNames) {
		item.Detail = r.names(o.People, o.Count)
	}
	return item
}

// totalsNote states the votes cast where the number of voters does not, and the quorum.
func totalsNote(c *chat.Card, r Reader) string {
	var cast, quorum string
	paper := c.IsEntered()
	counted := !paper || c.Tally.Entered
	if counted && (paper || c.Roll.Weighted) {
		cast = r.tr(phrase.BallotCast, locale.Args{"Count": r.weight(c.Tally.Cast)})
		if c.Roll.Total > 0 {
			cast = r.tr(phrase.BallotCastOf, locale.Args{
				"Some": r.weight(c.Tally.Cast),
				"All":  r.weight(c.Roll.Eligible()),
			})
		}
	}
	if counted {
		quorum = r.quorum(c.Roll, c.Roll.Turnout(c.Tally.Cast))
	}
	if quorum != "" && c.Roll.Attending > 0 { // the quorum then depends on the attendance, not on the votes cast
		quorum = r.tr(phrase.QuorumOfPresent, locale.Args{"Count": r.weight(c.Roll.Attending), "Text": quorum})
	}
	return join(cast, quorum)
}

// quorum says whether the given weight reaches the quorum of a roll. It returns "" if the roll has no quorum.
func (r Reader) quorum(roll *chat.Roll, weight chat.Weight) string {
	switch needed := (locale.Args{"Count": QuorumText(r.Lang, roll)}); {
	case roll.Quorum == 0:
		return ""
	case weight < roll.Quorum:
		return r.tr(phrase.QuorumMissed, needed)
	default:
		return r.tr(phrase.QuorumMet, needed)
	}
}

// QuorumText returns the quorum of a roll as a number. With fractional weights, a rule such as ">50%" needs a millionth
// more than a round number, so the text then says "more than" that number.
func QuorumText(lang locale.Language, roll *chat.Roll) string {
	r := Reader{Lang: lang}
	if roll.Quorum%chat.OneVote != 0 && strings.HasPrefix(roll.QuorumRule, ">") {
		return r.tr(phrase.MoreThan, locale.Args{"Count": r.weight(roll.Quorum - 1)})
	}
	return r.weight(roll.Quorum)
}

// voteless explains why the reader casts no ballot under a roll. Unless the reader has given a proxy, that is the
// phrase otherwise.
func (r Reader) voteless(roll *chat.Roll, otherwise string) string {
	if roll.Holder != "" {
		return r.tr(phrase.BallotGiven, locale.Args{"Name": markup.VisibleLine(roll.Holder)})
	}
	return r.tr(otherwise)
}

func (r Reader) weight(w chat.Weight) string { return r.Lang.Weight(w) }

func isCast(b chat.Ballot) bool { return b.Abstained || len(b.Choices) > 0 }

// drawBallots shows the reader's ballots, and reminds the holder of proxies of those that are missing.
func drawBallots(v *View, c *chat.Card, r Reader, votes bool) {
	own := c.Tally.Ballots
	switch {
	case !r.Plays || c.Closed:
	case c.Tally.ViewerExcluded:
		v.Warning = r.tr(phrase.BallotExcludedOwn)
	case c.Barred:
		v.Warning = r.voteless(c.Roll, phrase.BallotBarred)
	case slices.ContainsFunc(own, func(b chat.Ballot) bool { return b.ByChair }):
		v.Warning = r.tr(phrase.BallotEnteredOwn)
	}
	v.Due = votes && slices.ContainsFunc(own, func(b chat.Ballot) bool { return !isCast(b) })
	if len(own) == 1 && own[0].For == "" {
		if c.Roll.Weighted {
			v.Notes = append(v.Notes, r.tr(phrase.BallotWeight, locale.Args{"Count": r.weight(own[0].Weight)}))
		}
		return
	}
	var missing, entered []string
	for _, b := range own {
		shown := Ballot{For: b.For, Label: r.tr(phrase.BallotOwn)}
		if b.For != "" {
			shown.Label = r.tr(phrase.BallotProxy, locale.Args{"Name": markup.VisibleLine(b.For)})
		}
		if !isCast(b) {
			missing = append(missing, shown.Label)
		}
		if b.ByChair {
			entered = append(entered, shown.Label)
		}
		if c.Roll.Weighted {
			shown.Label += " (" + r.weight(b.Weight) + ")"
		}
		for _, n := range b.Choices {
			shown.Chosen = append(shown.Chosen, strconv.Itoa(n))
		}
		if b.Abstained {
			shown.Chosen = []string{c.Items[len(c.Items)-1].ID}
		}
		v.Ballots = append(v.Ballots, shown)
	}
	if v.Due {
		v.Status = join(r.count(phrase.PluralBallots, len(missing)), v.Status)
		v.Warning = r.tr(phrase.BallotMissing, locale.Args{"Names": join(missing...)})
	}
	if v.Due && len(entered) > 0 {
		v.Warning = join(v.Warning, r.tr(phrase.BallotEnteredSome, locale.Args{"Names": join(entered...)}))
	}
}
