package action

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roster"
)

// cardForms builds the forms and buttons that open cards and make moves in one room.
type cardForms struct {
	Set
	room chat.Room
}

// section returns the offered actions, under a heading.
func (f cardForms) section(heading string, all ...Action) []Action {
	all = offered(all...)
	if len(all) > 0 {
		all[0].Heading = f.tr(heading)
	}
	return all
}

func (f cardForms) tr(text string, args ...locale.Args) string { return f.Lang.Tr(text, args...) }

func (f cardForms) field(id string, kind FieldKind, label, value string) Field {
	return Field{ID: id, Kind: kind, Label: f.tr(label), Value: value}
}

func (f cardForms) check(id, label string, ticked bool) Field {
	if ticked {
		return f.field(id, Check, label, Checked)
	}
	return f.field(id, Check, label, "")
}

// onceField is the ID of the hidden field that holds a form's idempotency key.
const onceField = "once"

// form returns an action that opens a form. The form has an idempotency key, so that a retry never has its effect twice.
func (f cardForms) form(
	id,
	title string,
	icon Icon,
	button string,
	fields []Field,
	run func(context.Context, Values) error,
) Action {
	return Action{
		ID:    id,
		Label: f.tr(title),
		Icon:  icon,
		Dialog: &Dialog{
			Title: f.tr(title), Fields: append(fields, Field{ID: onceField, Kind: Hidden, Value: rand.Text()}),
			Submit: f.submit(button, func(ctx context.Context, v Values) (Result, error) {
				return Result{}, run(ctx, v)
			}),
		},
	}
}

// open opens a card from the form with the values v.
func (f cardForms) open(ctx context.Context, v Values, spec chat.CardSpec) error {
	spec.Title, spec.Language = strings.TrimSpace(spec.Title), string(f.Lang)
	if spec.Title == "" && spec.Draft == "" {
		return f.invalid(phrase.ChairNeedsTitle)
	}
	_, err := f.Node.Send(ctx, chat.Draft{Room: f.room.ID, Card: &spec, ClientID: v.Get(onceField)})
	return err
}

// play makes a move on c from the form with the values v, which may be nil.
func (f cardForms) play(ctx context.Context, v Values, c *chat.Card, move chat.Move) error {
	_, err := f.Node.Send(ctx, chat.Draft{
		Room:     f.room.ID,
		Kind:     chat.KindMove,
		ReplyTo:  c.ID,
		Move:     &move,
		ClientID: v.Get(onceField),
	})
	return err
}

// newOnce returns values that have only a new idempotency key.
func newOnce() Values { return Values{onceField: {rand.Text()}} }

// opens returns the effect of a button that opens a card without a form.
func (f cardForms) opens(spec chat.CardSpec) func(context.Context, Values) (Result, error) {
	v := newOnce()
	return effect(func(ctx context.Context) error { return f.open(ctx, v, spec) })
}

// plays returns the effect of a button that makes a move.
func (f cardForms) plays(c *chat.Card, move chat.Move) func(context.Context, Values) (Result, error) {
	return effect(func(ctx context.Context) error { return f.play(ctx, nil, c, move) })
}

func (f cardForms) move(id, label string, icon Icon, c *chat.Card, move chat.Move) Action {
	return Action{ID: id, Label: f.tr(label), Icon: icon, Run: f.plays(c, move)}
}

// askMove is like move for a move that takes something away. It asks the question first.
func (f cardForms) askMove(id, label, question string, c *chat.Card, move chat.Move) Action {
	call := func(ctx context.Context) error { return f.play(ctx, nil, c, move) }
	return Action{
		ID:     id,
		Label:  f.tr(label),
		Icon:   IconTrash,
		Danger: true,
		Dialog: f.confirm(f.tr(label), question, label, call),
	}
}

func (f cardForms) weight(w chat.Weight) string { return f.Lang.Weight(w) }

// parseWeight reads a number with the reader's decimal mark. The other mark is refused, because it may separate thousands.
func (f cardForms) parseWeight(text string) (chat.Weight, error) {
	text = strings.TrimSpace(text)
	number := text
	if f.Lang.DecimalMark() == "," {
		number = strings.NewReplacer(",", ".", ".", ",").Replace(text)
	}
	w, err := chat.ParseWeight(cmp.Or(number, "0"))
	if err != nil {
		return 0, f.invalid(phrase.ChairNoNumber, locale.Args{"Text": markup.VisibleLine(text)})
	}
	return w, nil
}

// people returns the people in the room, sorted by name and without bots. A reader who has not written there has no key in the
// room yet, so that entry has the reader's name as its ID, which the node also accepts.
func (f cardForms) people(ctx context.Context) (list []chat.Person, err error) {
	view, err := f.Node.View(ctx)
	if err != nil {
		return nil, err
	}
	members, err := f.Node.Members(ctx, f.room.ID)
	seen := map[string]bool{}
	for _, member := range chat.ByPerson(roster.Staying(members)) {
		isReader := func(p chat.Person) bool { return !p.Phone && p.Name == view.Username }
		if member.Self && !slices.ContainsFunc(member.People, isReader) {
			list = append(list, chat.Person{ID: view.Username, Name: view.Username})
		}
		for _, p := range member.People {
			if !p.Bot && !seen[p.ID] {
				list, seen[p.ID] = append(list, p), true
			}
		}
	}
	slices.SortStableFunc(list, func(a, b chat.Person) int {
		return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	return list, err
}

// majorityChoices lists the majorities in the order in which forms offer them.
var majorityChoices = []chat.Majority{
	chat.MajoritySimple, chat.MajorityTwoThirds, chat.MajorityAbsolute, chat.MajorityUnanimous,
}

func (f cardForms) majorityField(chosen chat.Majority) Field {
	return f.MajorityField(cardview.MotionMajorities, chosen)
}

// MajorityField asks which majority a decision needs. The key of each option is a chat.Majority, and names has its phrase.
// An empty chosen stands for the simple majority.
func (s Set) MajorityField(names map[chat.Majority]string, chosen chat.Majority) Field {
	field := Field{ID: "majority", Kind: One, Label: s.Lang.Tr(phrase.MeetMajority)}
	for _, key := range majorityChoices {
		field.Options = append(field.Options, Option{
			Key:    string(key),
			Label:  s.Lang.Tr(names[key]),
			Chosen: key == cmp.Or(chosen, chat.MajoritySimple),
		})
	}
	return field
}

// mostVotes is the key of the option that elects without a majority.
const mostVotes = "most"

// candidateMajorityField asks what a candidate needs. chosen is empty for the most votes.
func (f cardForms) candidateMajorityField(chosen chat.Majority) Field {
	field := f.field("majority", One, phrase.ChairElectedBy, "")
	field.Options = []Option{{Key: mostVotes, Label: f.tr(phrase.ChairMostVotes), Chosen: chosen == ""}}
	for _, key := range majorityChoices {
		field.Options = append(field.Options, Option{
			Key:    string(key),
			Label:  f.tr(cardview.CandidateMajorities[key]),
			Chosen: key == chosen,
		})
	}
	return field
}

// parseSeats reads the number of seats of an election.
func (f cardForms) parseSeats(text string) (int, error) {
	seats, err := strconv.Atoi(strings.TrimSpace(text))
	if err != nil || seats < 1 {
		return 0, f.invalid(phrase.ChairNeedsSeats)
	}
	return seats, nil
}

// linesOf returns the lines of text that are not blank.
func linesOf(text string) (lines []string) {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// joined joins the texts that are not empty into one line.
func joined(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), " · ")
}
