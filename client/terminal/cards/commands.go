package cards

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/rolltext"
	"tertulia/internal/text/fold"
	"tertulia/internal/text/userinput"
	"tertulia/internal/view/cardview"
)

// Command is a slash command that creates a card, makes a move on one (such as a vote), or shows cards.
type Command struct {
	Usage, What string

	cardType chat.CardType // card type that the command applies to; "" for any
	fillSpec func(s *chat.CardSpec, parts []string)
	title    string // default title
	do       chat.Action
	// parseArgument is nil if the command takes no argument.
	parseArgument func(m *chat.Move, c *chat.Card, n numbers, argument string) error
	// opens returns the new card for a command that derives it from the card c, such as a run-off.
	opens func(s *chat.CardSpec, c *chat.Card, argument string) error
}

// Commands lists all card commands in the order of the help.
var Commands = slices.Concat([]Command{
	{
		Usage: "/poll TITLE | A | B",
		What: "open a poll; switches before the title: " +
			"--several --hide-counts --hide-names --answer=2 --closes-in=5m",
		cardType: chat.CardPoll,
		fillSpec: options,
	},
	{
		Usage:    "/decide TITLE [| VOTER]…",
		What:     "open a decision; additional switches before the title: --quorum=5 --majority=two-thirds",
		cardType: chat.CardPoll,
		fillSpec: voters,
	},
	{
		Usage: "/vote NUMBERS",
		What: "cast your vote; /vote abstain abstains, /vote none withdraws your vote, " +
			"and /vote 2 as NAME votes as a proxy or, for the chair, for a person without a working device",
		cardType:      chat.CardPoll,
		do:            chat.DoVote,
		parseArgument: ballot,
	},
	{
		Usage: "/close",
		What:  "close a vote or a list; to end the meeting, give the agenda's message number, as in /close #12",
		do:    chat.DoClose,
	},
}, listCommands(), meetingCommands, []Command{
	{
		Usage: "/minutes TITLE",
		What: `draw up the minutes of the meeting, or else of today; ` +
			`switches before the title: --place="Town hall" --chair=Ana --secretary=Bo --conversation`,
		cardType: chat.CardMinutes,
		fillSpec: titled,
	},
	{
		Usage:    "/sign",
		What:     "show the minutes; enter /sign again to sign them",
		cardType: chat.CardMinutes,
		do:       chat.DoSign,
	},
	{
		Usage: "/cards [#MESSAGE]",
		What:  "show the open polls and lists; if several are open, choose one by number, as in /vote #12 1",
	},
})

// listCommands builds the commands for the list-style cards in cardview.Lists.
func listCommands() (all []Command) {
	for _, l := range cardview.Lists() {
		what := "open a " + cardview.TypeSpecs[l.Type].Noun + ", or show the open one"
		all = append(all, Command{
			Usage:    "/" + string(l.Type) + " [TITLE]",
			What:     what,
			cardType: l.Type,
			fillSpec: titled,
			title:    l.Title,
		})
		for _, c := range l.Commands {
			_, argument, _ := strings.Cut(c.Usage, " ")
			all = append(all, Command{
				Usage:         c.Usage,
				What:          c.What,
				cardType:      l.Type,
				do:            c.Do,
				parseArgument: argumentParsers[strings.Trim(argument, "[]")],
			})
		}
	}
	return all
}

// argumentParsers maps each argument placeholder of a cardview.Command to its parser.
var argumentParsers = map[string]func(*chat.Move, *chat.Card, numbers, string) error{
	"NAME":   person,
	"NUMBER": numbered,
	"TEXT":   text,
	"TIME":   seconds,
}

// Find returns the command with the given name, including the slash, or nil.
func Find(name string) *Command {
	i := slices.IndexFunc(Commands, func(c Command) bool { return c.name() == name })
	if i < 0 {
		return nil
	}
	return &Commands[i]
}

func (c *Command) name() string {
	name, _, _ := strings.Cut(c.Usage, " ")
	return name
}

func (c *Command) takesArgument() bool {
	return c.fillSpec != nil || c.parseArgument != nil || c.opens != nil || c.cardType == chat.CardRoll
}

func (c *Command) takesTotals() bool { return c.do == chat.DoTally || c.do == chat.DoAttest }

// Split splits argument into a leading card reference, or "", and the rest. The reference needs a # prefix,
// unless the command takes no other argument.
func (c *Command) Split(argument string) (card, rest string) {
	first, rest, _ := strings.Cut(argument, " ")
	card, marked := strings.CutPrefix(first, "#")
	isReference := card != "" && (marked || !c.takesArgument())
	if c.fillSpec == nil && isReference {
		return card, strings.TrimSpace(rest)
	}
	return "", argument
}

// Asked is a command together with the data that [Command.Ask] fetched for it.
type Asked struct {
	*Command
	argument string
	cards    []chat.Card // cards to show, or candidates for the move
	minutes  string
	agenda   string            // id of the open agenda, if it was fetched
	recent   []chat.Card       // for /put: the newest cards, which may have an earlier vote on the draft
	entries  []chat.RollEntry  // for /enrol
	table    *rolltext.Reading // for /roll PATH
}

// Ask fetches the data that the command needs, and may be called on any goroutine. q supplies the room and
// username.
func (c *Command) Ask(ctx context.Context, node chat.Cards, q chat.CardQuery, argument string) (*Asked, error) {
	id, rest := c.Split(argument)
	a := &Asked{Command: c, argument: rest}
	if c.do == chat.DoShow && id != "" { // the card is what the agenda shows
		a.argument, id = "#"+id, ""
	}
	optional := strings.HasPrefix(c.Usage, c.name()+" [")
	lacksArgument := c.takesArgument() && !optional && rest == ""
	hasStrayArgument := !c.takesArgument() && rest != ""
	switch {
	case lacksArgument, hasStrayArgument:
		return nil, chat.Errorf(chat.CodeInvalid, "Incorrect arguments. Usage: %s", c.Usage)
	case c.fillSpec != nil && rest != "":
		return a, nil
	}
	switch {
	case id != "":
		q.IDs = []string{id}
	case c.cardType == chat.CardRoll:
		q.Roll = true
	case c.cardType == chat.CardElection:
		q.Newest = chat.MaxCards
	default:
		q.Open, q.Roll = true, c.do == chat.DoShow
		q.Agenda = c.do == chat.DoNote // notes can be corrected after the meeting
	}
	found, err := Read(ctx, node, q)
	if err != nil {
		return nil, err
	}
	if err := a.prepare(found); err != nil {
		return nil, err
	}
	a.agenda = openAgenda(found)
	a.cards = slices.DeleteFunc(found, func(card chat.Card) bool {
		return !c.appliesTo(&card) || id == "" && !c.mayMean(&card)
	})
	if c.cardType == chat.CardAgenda || c.cardType == chat.CardElection {
		a.cards = newest(a.cards)
	}
	if err := a.readClosedVotes(ctx, node, q, id != ""); err != nil {
		return nil, err
	}
	if id != "" && len(a.cards) == 0 {
		return nil, chat.Errorf(chat.CodeNotFound, "No %s has that number or id.", c.noun()).
			WithHint("/cards shows the open polls and lists. In piped input, give the full id.")
	}
	if c.do == chat.DoVote {
		a.chooseByOption()
	}
	if c.do == chat.DoSign && len(a.cards) == 1 {
		var text strings.Builder
		err = node.Minutes(ctx, q.Room, a.cards[0].ID, chat.MinutesText, &text)
		a.minutes = text.String()
	}
	return a, err
}

// openAgenda returns the id of the newest official agenda among cards that is open, or "".
func openAgenda(cards []chat.Card) string {
	for _, c := range slices.Backward(cards) {
		if c.Type == chat.CardAgenda && !c.Closed && !c.Unofficial {
			return c.ID
		}
	}
	return ""
}

// chooseByOption narrows a.cards to the polls with an option whose text matches the vote, if there are any. A
// number never selects a poll, because it may be a typo.
func (a *Asked) chooseByOption() {
	having := slices.DeleteFunc(slices.Clone(a.cards), func(c chat.Card) bool {
		return optionCalled(&c, a.argument) == 0
	})
	if _, err := numbersIn(a.argument); err != nil && a.argument != "none" && len(having) > 0 {
		a.cards = having
	}
}

// example returns the first candidate card for which the argument is valid, or else the first candidate.
func (w *Watch) example(a *Asked) *chat.Card {
	i := slices.IndexFunc(a.cards, func(c chat.Card) bool {
		if a.argument == "" || a.parseArgument == nil {
			return c.Type.IsVote()
		}
		var m chat.Move
		err := a.parseArgument(&m, &c, w.of(&c).numbers, a.argument)
		return err == nil && hasAll(&c, m.Choices)
	})
	return &a.cards[max(i, 0)]
}

// appliesTo reports whether the command can act on a card. The commands of a motion also apply to an election.
func (c *Command) appliesTo(card *chat.Card) bool {
	if c.cardType == "" || c.cardType == card.Type {
		return true
	}
	return card.Tally != nil && (c.do == chat.DoVote || c.cardType == chat.CardMotion)
}

// mayMean reports whether a card can be the command's implicit target. Minutes stay open forever, so they are
// excluded for /close and once they are replaced or signed by the user. /close also spares the agenda, which lasts
// all meeting.
func (c *Command) mayMean(card *chat.Card) bool {
	switch {
	case card.Type == chat.CardAgenda:
		return c.do != chat.DoClose
	case c.cardType == chat.CardElection && c.opens != nil: // a run-off follows the last round that stands
		return card.Verdict == ""
	case c.takesTotals():
		return card.IsEntered()
	case card.Type != chat.CardMinutes:
		return true
	}
	signed := slices.ContainsFunc(card.Items, func(i chat.CardItem) bool { return i.Own })
	return c.do != chat.DoClose && !signed && card.ReplacedBy == ""
}

func (c *Command) noun() string {
	if c.cardType == chat.CardMotion {
		return "motion or election"
	}
	return cmp.Or(cardview.TypeSpecs[c.cardType].Noun, "poll or list")
}

// Answer is the result of a command: a draft to send, or output to show.
type Answer struct {
	Draft *chat.Draft   // without its room and its author
	Then  []*chat.Draft // further drafts, which follow Draft
	Cards []chat.Card   // for JSON output
	Words []string      // text output; also used for JSON if Cards is nil
}

// Answer carries out a command.
func (w *Watch) Answer(a *Asked) (Answer, error) {
	shows := a.do == "" && a.opens == nil
	hasText := a.argument != "" || a.title != ""
	switch {
	case a.table != nil:
		return a.importTable()
	case a.entries != nil:
		return Answer{Draft: a.enrolment()}, nil
	case a.fillSpec != nil && len(a.cards) == 0 && hasText:
		spec, err := a.spec()
		if err == nil {
			card.LetOpposeSoleCandidate(spec)
		}
		return Answer{Draft: &chat.Draft{Card: spec}}, err
	case len(a.cards) == 0 && a.takesTotals():
		return Answer{}, errNoTotals
	case len(a.cards) == 0 && missing[a.cardType] != nil:
		return Answer{}, missing[a.cardType]
	case shows && len(a.cards) == 0:
		return Answer{Cards: []chat.Card{}, Words: []string{"no poll or list is open"}}, nil
	case shows:
		shown := Answer{Cards: a.cards}
		for i := range a.cards {
			shown.Words = append(shown.Words, w.full(&a.cards[i], viewOf(&a.cards[i], a.cardType != ""))...)
		}
		return shown, nil
	case len(a.cards) == 0 && a.do == chat.DoClose && a.agenda != "":
		return Answer{}, chat.Errorf(chat.CodeNotFound, "No %s is open.", a.noun()).
			WithHint("To end the meeting, close its agenda: /close %s", w.name(a.agenda))
	case len(a.cards) == 0:
		return Answer{}, chat.Errorf(chat.CodeNotFound, "No %s is open.", a.noun()).
			WithHint("/help lists the commands for opening one.")
	case len(a.cards) > 1:
		var names []string
		for _, c := range a.cards {
			names = append(names, w.name(c.ID)+" “"+c.Title+"”")
		}
		return Answer{}, chat.Errorf(chat.CodeAmbiguous,
			"More than one vote or list is open: %s.", strings.Join(names, ", ")).
			WithHint(
				"Specify which one, for example: %s",
				strings.TrimSpace(a.name()+" "+w.name(w.example(a).ID)+" "+a.argument))
	}
	c, m := &a.cards[0], &chat.Move{Do: a.do}
	if a.do == chat.DoClose && c.Abandoned {
		return Answer{}, chat.Errorf(chat.CodeForbidden,
			"Nobody can close this vote or list: %s has left, and the room has no administrator.", c.Author.Called())
	}
	if a.opens != nil {
		spec, err := a.derived(c, chat.CardMotion)
		// Only the draft tells which defaults apply.
		if err == nil && spec.Type == chat.CardElection && c.Type == chat.CardAgenda {
			spec, err = a.derived(c, chat.CardElection)
		}
		if err == nil {
			a.keepRulesOfRepeatedVote(spec)
			card.LetOpposeSoleCandidate(spec)
		}
		return Answer{Draft: &chat.Draft{Card: spec}}, err
	}
	k := w.of(c)
	if !k.read && a.do == chat.DoSign {
		k.read = true
		lines := strings.Split(strings.TrimSpace(a.minutes), "\n")
		lines = append(lines, "To sign this text, write: /sign "+w.name(c.ID))
		return Answer{Words: lines}, nil
	}
	if a.argument != "" {
		if err := a.parseArgument(m, c, k.numbers, a.argument); err != nil {
			return Answer{}, err
		}
	}
	return Answer{
		Draft: &chat.Draft{Kind: chat.KindMove, ReplyTo: c.ID, Move: m},
		Words: warnOfNumericOptions(m, c, a.argument),
	}, nil
}

func titled(s *chat.CardSpec, parts []string) { s.Title = strings.Join(parts, "|") }

func options(s *chat.CardSpec, parts []string) { s.Title, s.Options = parts[0], parts[1:] }

func voters(s *chat.CardSpec, parts []string) {
	s.Title, s.Majority = parts[0], cmp.Or(s.Majority, chat.MajoritySimple)
	for _, name := range parts[1:] {
		s.Voters = append(s.Voters, strings.TrimSpace(name))
	}
}

// choices parses a vote as option numbers or, failing that, as option texts, which may themselves be numeric.
func choices(m *chat.Move, c *chat.Card, _ numbers, argument string) (err error) {
	m.Choices, err = numbersIn(argument)
	if err == nil && hasAll(c, m.Choices) {
		return nil
	}
	for _, texts := range [][]string{{argument}, strings.Split(argument, ",")} {
		var named []int
		for _, text := range texts {
			named = append(named, optionCalled(c, strings.TrimSpace(text)))
		}
		if hasAll(c, named) {
			m.Choices = named
			return nil
		}
	}
	if argument == "none" {
		return nil
	}
	if err != nil {
		return chat.Errorf(chat.CodeInvalid, "%q is not one of the options.", argument).
			WithHint("Write the number or the text of an option: %s.", listOptions(c))
	}
	return nil // the node rejects numbers that are out of range
}

// listOptions returns the options of a vote with their numbers, on one line.
func listOptions(c *chat.Card) string {
	var all []string
	for i, option := range c.Items {
		all = append(all, fmt.Sprintf("%d %q", i+1, option.Text))
	}
	return strings.Join(all, ", ")
}

// optionCalled returns the number of the option with a text, or 0. The text may be in quotes, as listOptions shows it.
func optionCalled(c *chat.Card, text string) int {
	i := slices.IndexFunc(c.Items, func(o chat.CardItem) bool { return fold.String(o.Text) == fold.String(text) })
	if i >= 0 {
		return i + 1
	}
	if unquoted, err := strconv.Unquote(text); err == nil {
		return optionCalled(c, unquoted)
	}
	return 0
}

// warnOfNumericOptions returns a warning for each option number in a vote that is also the text of another option.
func warnOfNumericOptions(m *chat.Move, c *chat.Card, argument string) (warnings []string) {
	typed, err := numbersIn(argument)
	if m.Do != chat.DoVote || err != nil || !hasAll(c, typed) {
		return nil
	}
	for _, number := range typed {
		text := strconv.Itoa(number)
		other := optionCalled(c, text)
		if other == 0 || other == number {
			continue
		}
		warnings = append(warnings, fmt.Sprintf(
			"note: option number %d is %q. If you meant the option %q, vote again with the quotes.",
			number, c.Items[number-1].Text, text))
	}
	return warnings
}

func hasAll(c *chat.Card, choices []int) bool {
	return !slices.ContainsFunc(choices, func(n int) bool { return n < 1 || n > len(c.Items) })
}

func numbersIn(text string) (all []int, err error) {
	wrong := chat.Errorf(chat.CodeInvalid, "%q is not the number of an option.", text).
		WithHint("Write a number such as 2, or 1,3 for several options.")
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		n, err := strconv.Atoi(word)
		if err != nil {
			return nil, wrong
		}
		all = append(all, n)
	}
	if all == nil {
		return nil, wrong
	}
	return all, nil
}

// person parses a speaker, given by name or by position in the queue.
func person(m *chat.Move, c *chat.Card, _ numbers, argument string) error {
	place := 0
	for _, s := range c.Items {
		if !s.Now && !s.Done {
			place++
		}
		named := fold.String(s.By.Called()) == fold.String(strings.TrimPrefix(argument, "@"))
		atPlace := !s.Now && argument == strconv.Itoa(place)
		if !s.Done && (named || atPlace) {
			m.Item = s.ID
			return nil
		}
	}
	return errNotListed(argument)
}

func numbered(m *chat.Move, _ *chat.Card, n numbers, argument string) error {
	i, err := strconv.Atoi(argument)
	if err != nil || i < 1 || i > len(n) {
		return errNotListed(argument)
	}
	m.Item = n[i-1]
	return nil
}

func errNotListed(argument string) error {
	return chat.Errorf(chat.CodeNotFound, "%q is not on the list.", argument).WithHint("/cards shows the list.")
}

func seconds(m *chat.Move, _ *chat.Card, _ numbers, argument string) error {
	d, err := userinput.Duration(argument)
	m.Seconds = int(d.Seconds())
	return err
}

func text(m *chat.Move, _ *chat.Card, _ numbers, argument string) error {
	m.Text = argument
	return nil
}
