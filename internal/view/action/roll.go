package action

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// rollActions creates the chair's actions for a voter roll.
type rollActions struct {
	cardForms
	members []chat.Member
}

// attendance returns the panel's lines about the roll c, which may be nil.
func (m rollActions) attendance(c *chat.Card) []Action {
	if c == nil {
		return []Action{m.enrol(nil)}
	}
	label, below := m.quorum(c.Roll)
	list := m.CardMenu(m.room.ID, c.ID)
	list.ID = "roll"
	list.Label = label
	list.Below = below
	list.Icon = IconPeople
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
	args := locale.Args{
		"Some":  m.weight(r.Attending),
		"All":   m.weight(r.Total),
		"Count": cardview.QuorumText(m.Lang, r),
	}
	return m.tr(attendance, args), m.tr(quorum, args)
}

func (m rollActions) markOnline(c *chat.Card) Action {
	return m.move("online", phrase.ChairMarkOnline, IconTick, c, chat.Move{Do: chat.DoPresent})
}

// rollList lists the entries of the roll c. One click marks an entry as present or absent.
func (m rollActions) rollList(c *chat.Card) *Dialog {
	rule := []Field{m.quorumField(c.Roll.QuorumRule)}
	d := &Dialog{
		Title: m.tr(phrase.CardRoll),
		Text:  joined(m.quorum(c.Roll)),
		Live:  true,
		Items: []Action{
			m.markOnline(c), m.enrol(c),
			m.form("quorum", phrase.MeetQuorum, IconEdit, phrase.Save, rule, func(ctx context.Context, v Values) error {
				return m.play(ctx, v, c, chat.Move{Do: chat.DoQuorum, Text: m.quorumRule(v)})
			}),
			m.askMove("reset", phrase.ChairReset, m.tr(phrase.ChairResetSure), c, chat.Move{Do: chat.DoAbsent}),
		},
	}
	var entries []Action
	for i := range c.Roll.Entries {
		e, do := &c.Roll.Entries[i], chat.DoPresent
		if e.Present {
			do = chat.DoAbsent
		}
		entries = append(entries, Action{
			ID:    string(do) + " " + e.Name,
			Label: markup.VisibleLine(e.Name),
			Below: m.about(e, c.Roll),
			On:    &e.Present,
			Run:   m.plays(c, chat.Move{Do: do, Item: e.Name}),
			More: &Action{
				ID:   "entry " + e.Name,
				Load: func(context.Context) (*Dialog, error) { return m.entryMenu(c, e), nil },
			},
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
	person := Action{
		ID:    "person",
		Label: m.tr(phrase.ChairPerson),
		Icon:  IconPeople,
		Load: func(ctx context.Context) (*Dialog, error) {
			d := &Dialog{Title: m.tr(phrase.ChairPerson), Text: m.tr(phrase.ChairPersonAbout, name), OneOf: true}
			people, err := m.people(ctx)
			for _, p := range people {
				if own := p.ID == e.Person.ID; own || !isLinked(c.Roll.Entries, p) {
					d.Items = append(d.Items, Action{
						ID:    p.ID,
						Label: markup.VisibleLine(p.Called()),
						On:    &own,
						Run:   m.plays(c, change(chat.RollEntry{Person: p})),
					})
				}
			}
			return d, err
		},
	}
	holders := &Dialog{Title: m.tr(phrase.ChairProxy), Text: m.tr(phrase.ChairProxyAbout, name)}
	proxy := Action{ID: "proxy", Label: holders.Title, Icon: IconForward, Dialog: holders}
	if e.Proxy != "" {
		proxy = m.move("unproxy", phrase.ChairEndProxy, IconForward, c, chat.Move{Do: chat.DoProxy, Item: e.Name})
	}
	for i := range c.Roll.Entries {
		if h := &c.Roll.Entries[i]; h != e && h.Proxy == "" {
			holders.Items = append(holders.Items, Action{
				ID:    "to " + h.Name,
				Label: markup.VisibleLine(h.Name),
				Below: m.about(h, c.Roll),
				Run:   m.plays(c, chat.Move{Do: chat.DoProxy, Item: e.Name, Text: h.Name}),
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
	return strings.ReplaceAll(rule, m.Lang.DecimalMark(), ".")
}
