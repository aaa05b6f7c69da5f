package action

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/rolltext"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// rollActions creates the chair's actions for a voter roll.
type rollActions struct {
	cardForms
	members []chat.Member
}

// maxPreviewed is how many entries the form for new names repeats.
const maxPreviewed = 30

// attendance returns the panel's lines about the roll c, which may be nil.
func (m rollActions) attendance(c *chat.Card) []Action {
	if c == nil {
		return []Action{m.enrol(nil)}
	}
	label, below := m.quorum(c.Roll)
	list := m.CardMenu(m.room.ID, c.ID)
	list.ID, list.Label, list.Below, list.Icon = "roll", label, below, IconPeople
	arrivals := m.arrivals(c)
	if c.Roll.Attending > 0 && !arrivals.Offered() { // nobody is left to mark
		return []Action{list}
	}
	return []Action{list, arrivals, m.markOnline(c)}
}

// quorum describes the attendance of r, and whether it is enough.
func (m rollActions) quorum(r *chat.Roll) (attendance, quorum string) {
	attendance, quorum = phrase.RollAttending, phrase.QuorumMet
	if r.Weighted {
		attendance = phrase.RollAttendingVotes
	}
	if r.Quorum == 0 {
		quorum = ""
	} else if r.Attending < r.Quorum {
		quorum = phrase.QuorumMissed
	}
	args := locale.Args{"Some": m.weight(r.Attending), "All": m.weight(r.Total), "Count": cardview.QuorumText(m.Lang, r)}
	return m.tr(attendance, args), m.tr(quorum, args)
}

func (m rollActions) markOnline(c *chat.Card) Action {
	return m.move("online", phrase.ChairMarkOnline, IconTick, c, chat.Move{Do: chat.DoPresent})
}

// rollList lists the entries of the roll c. One click marks an entry as present or absent.
func (m rollActions) rollList(c *chat.Card) *Dialog {
	rule := []Field{m.quorumField(c.Roll.QuorumRule)}
	d := &Dialog{Title: m.tr(phrase.CardRoll), Text: joined(m.quorum(c.Roll)), Live: true, Items: []Action{
		m.markOnline(c), m.enrol(c),
		m.form("quorum", phrase.MeetQuorum, IconEdit, phrase.Save, rule, func(ctx context.Context, v Values) error {
			return m.play(ctx, v, c, chat.Move{Do: chat.DoQuorum, Text: m.quorumRule(v)})
		}),
		m.askMove("reset", phrase.ChairReset, m.tr(phrase.ChairResetSure), c, chat.Move{Do: chat.DoAbsent}),
	}}
	var entries []Action
	for i := range c.Roll.Entries {
		e, do := &c.Roll.Entries[i], chat.DoPresent
		if e.Present {
			do = chat.DoAbsent
		}
		entries = append(entries, Action{
			ID: string(do) + " " + e.Name, Label: markup.VisibleLine(e.Name), Below: m.about(e, c.Roll), On: &e.Present, Run: m.plays(c, chat.Move{Do: do, Item: e.Name}),
			More: &Action{ID: "entry " + e.Name, Load: func(context.Context) (*Dialog, error) { return m.entryMenu(c, e), nil }},
		})
	}
	d.Items = append(d.Items, m.section(phrase.ChairWhoIsHere, entries...)...)
	return d
}

// about returns what distinguishes the entry e of r from an ordinary one.
func (m rollActions) about(e *chat.RollEntry, r *chat.Roll) (text string) {
	if e.Proxy != "" {
		text = m.tr(phrase.RollRepresented, named(e.Proxy))
	} else if e.Person.ID == "" {
		text = m.tr(phrase.ChairUnlinked)
	}
	if r.Weighted {
		text = joined(m.tr(phrase.ChairVotes, locale.Args{"Count": m.weight(e.Weight)}), text)
	}
	return text
}

func (m rollActions) entryMenu(c *chat.Card, e *chat.RollEntry) *Dialog {
	name, weight := named(e.Name), []Field{m.field("weight", Text, phrase.ChairWeight, m.weight(e.Weight))}
	change := func(to chat.RollEntry) chat.Move {
		to.Name = e.Name
		return chat.Move{Do: chat.DoEnrol, Roll: []chat.RollEntry{to}}
	}
	person := Action{ID: "person", Label: m.tr(phrase.ChairPerson), Icon: IconPeople, Load: func(ctx context.Context) (*Dialog, error) {
		d := &Dialog{Title: m.tr(phrase.ChairPerson), Text: m.tr(phrase.ChairPersonAbout, name), OneOf: true}
		people, err := m.people(ctx)
		for _, p := range people {
			if own := p.ID == e.Person.ID; own || !isLinked(c.Roll.Entries, p) {
				d.Items = append(d.Items, Action{ID: p.ID, Label: markup.VisibleLine(p.Called()), On: &own, Run: m.plays(c, change(chat.RollEntry{Person: p}))})
			}
		}
		return d, err
	}}
	holders := &Dialog{Title: m.tr(phrase.ChairProxy), Text: m.tr(phrase.ChairProxyAbout, name)}
	proxy := Action{ID: "proxy", Label: holders.Title, Icon: IconForward, Dialog: holders}
	if e.Proxy != "" {
		proxy = m.move("unproxy", phrase.ChairEndProxy, IconForward, c, chat.Move{Do: chat.DoProxy, Item: e.Name})
	}
	for i := range c.Roll.Entries {
		if h := &c.Roll.Entries[i]; h != e && h.Proxy == "" {
			holders.Items = append(holders.Items, Action{
				ID: "to " + h.Name, Label: markup.VisibleLine(h.Name), Below: m.about(h, c.Roll), Run: m.plays(c, chat.Move{Do: chat.DoProxy, Item: e.Name, Text: h.Name}),
			})
		}
	}
	return &Dialog{Title: markup.VisibleLine(e.Name), Text: m.about(e, c.Roll), Items: []Action{
		proxy, person,
		m.form("weight", phrase.ChairWeight, IconEdit, phrase.Save, weight, func(ctx context.Context, v Values) error {
			w, err := m.parseWeight(v.Get("weight"))
			if err != nil || w == 0 {
				return cmp.Or(err, m.invalid(phrase.ChairNeedsWeight))
			} else if w == e.Weight {
				return nil
			}
			return m.play(ctx, v, c, change(chat.RollEntry{Weight: w}))
		}),
		m.askMove("strike", phrase.ChairStrike, m.tr(phrase.ChairStrikeSure, name), c, chat.Move{Do: chat.DoStrike, Item: e.Name}),
	}}
}

func isLinked(entries []chat.RollEntry, p chat.Person) bool {
	return slices.ContainsFunc(entries, func(e chat.RollEntry) bool { return e.Person.ID == p.ID })
}

func (m rollActions) quorumField(rule string) Field {
	f := m.field("quorum", Text, phrase.MeetQuorum, rule)
	f.About = m.tr(phrase.ChairQuorumHint)
	return f
}

func (m rollActions) quorumRule(v Values) string {
	rule := strings.ReplaceAll(v.Get("quorum"), " ", "")
	if m.Lang == locale.Portuguese {
		return strings.ReplaceAll(rule, ",", ".")
	}
	return rule
}

// enrol asks for names to add to the roll c, or for a new roll if c is nil. Its button first shows the form again with what was
// understood, and saves only entries that have been shown in this way.
func (m rollActions) enrol(c *chat.Card) Action {
	title, fields := phrase.ChairAddNames, []Field{m.field("names", Lines, phrase.ChairNames, ""), m.field("everybody", Check, phrase.ChairEverybody, "")}
	var listed []chat.RollEntry
	if c == nil {
		title, fields = phrase.ChairNewRoll, append(fields, m.quorumField(""))
	} else {
		listed = c.Roll.Entries
	}
	a := m.form("enrol", title, IconAdd, phrase.Continue, fields, nil)
	a.Dialog.Text = m.tr(phrase.ChairNamesAbout)
	a.Dialog.Submit.Run = func(ctx context.Context, v Values) (Result, error) {
		entries, err := m.entriesOf(ctx, v, listed)
		if err != nil {
			return Result{}, err
		}
		switch text, lines, digest := m.preview(entries); {
		case v.Get("shown") != digest:
			again := *a.Dialog
			again.Text, again.Notes, again.Submit.Label, again.Fields = text, []string{lines}, m.tr(phrase.Save), nil
			for _, f := range a.Dialog.Fields {
				f.Value = v.Get(f.ID)
				again.Fields = append(again.Fields, f)
			}
			again.Fields = append(again.Fields, Field{ID: "shown", Kind: Hidden, Value: digest})
			return Result{Dialog: &again}, nil
		case c == nil:
			return Result{}, m.open(ctx, v, chat.CardSpec{Type: chat.CardRoll, Title: m.tr(phrase.CardRoll), Entries: entries, QuorumRule: m.quorumRule(v)})
		}
		return Result{}, m.play(ctx, v, c, chat.Move{Do: chat.DoEnrol, Roll: entries})
	}
	return a
}

// entriesOf returns the entries that the form of enrol asks for. "Everybody" omits the people who are already listed.
func (m rollActions) entriesOf(ctx context.Context, v Values, listed []chat.RollEntry) (entries []chat.RollEntry, err error) {
	if text := v.Get("names"); strings.TrimSpace(text) != "" {
		if entries, err = rolltext.Parse(text); err != nil {
			return nil, err
		}
	}
	if v.Get("everybody") == Checked {
		people, err := m.people(ctx)
		if err != nil {
			return nil, err
		}
		listed = slices.Concat(listed, entries)
		for _, p := range people {
			if !isLinked(listed, p) && !slices.ContainsFunc(listed, func(e chat.RollEntry) bool { return strings.EqualFold(e.Name, p.Called()) }) {
				entries = append(entries, chat.RollEntry{Name: p.Called(), Person: p})
			}
		}
	}
	if len(entries) == 0 {
		return nil, m.invalid(phrase.ChairNeedsNames)
	}
	return entries, nil
}

// preview returns the totals of entries, a list of the first ones, and a digest of all.
func (m rollActions) preview(entries []chat.RollEntry) (totals, list, digest string) {
	var (
		total chat.Weight
		lines []string
	)
	for _, e := range entries {
		line := markup.VisibleLine(e.Name)
		if total += cmp.Or(e.Weight, chat.OneVote); e.Weight != 0 {
			line += " (" + m.weight(e.Weight) + ")"
		}
		lines = append(lines, line)
	}
	digest = fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(lines, "\n"))))
	if more := len(lines) - maxPreviewed; more > 0 {
		lines = append(lines[:maxPreviewed], m.tr(phrase.MeetMore, locale.Args{"Count": more}))
	}
	return m.tr(phrase.ChairUnderstood, locale.Args{"Count": len(entries), "All": m.weight(total)}), joined(lines...), digest
}
