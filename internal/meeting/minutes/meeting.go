package minutes

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file lays out version 3: the heading, the attendance, and the cards under their agenda items.

// meetingParts returns the parts that precede the signatures.
func (m *Minutes) meetingParts(w *words) []part {
	x := m.meetingWords()
	items, rest := m.agenda(w)
	if len(rest) > 0 {
		rest = slices.Insert(rest, 0, block{shape: section, text: cmp.Or(when(len(items) > 0, x.outside), x.business)})
	}
	parts := []part{
		{"heading", m.meetingHeading(w, x)}, {"attendance", m.attendance(w, x)}, {"decisions", m.decisions(w, x)}, {"agenda", items}, {"results", rest},
		{"others", m.results(w, isOther, block{shape: section, text: x.informal}, block{shape: paragraph, text: x.informalAre})},
	}
	if HasConversation(m.Opening) {
		parts = append(parts, part{"conversation", m.conversation(w)})
	}
	return parts
}

// Held returns when the meeting opened and ended. It opens with its first item, or with an earlier vote on an item, and ends
// when the chair closes the agenda. Where the terms have no such time within the range, that of the range applies.
func (m *Minutes) Held() (from, to time.Time) {
	t := &m.Opening.Terms
	from, to = m.From, m.To
	if m.version() < 3 {
		return from, to
	}
	var steps []int64
	for _, item := range t.Agenda {
		if item.BeganMS > 0 {
			steps = append(steps, item.BeganMS)
		}
	}
	for _, c := range m.Cards {
		if c.Tally != nil && c.Topic != "" && !c.Unofficial {
			steps = append(steps, c.Time.UnixMilli())
		}
	}
	if len(steps) > 0 {
		from = m.local(max(slices.Min(steps), from.UnixMilli()))
	}
	if t.EndedMS > 0 {
		to = m.local(t.EndedMS)
	}
	return from, to
}

func (m *Minutes) meetingHeading(w *words, x *meetingWords) []block {
	from, to := m.Held()
	t, end := &m.Opening.Terms, when(x.date(to) != x.date(from), x.date(to)+", ")+to.Format("15:04")
	head := slices.DeleteFunc([]block{
		{shape: title, label: w.minutes, text: m.Opening.Title},
		{
			shape: fact,
			label: x.day,
			text:  x.date(from) + from.Format(", 15:04 – ") + end,
			note:  from.Format("UTC-07:00"),
		},
		{shape: fact, label: x.place, text: t.Place},
		{shape: fact, label: x.chair, text: t.Chair},
		{shape: fact, label: x.secretary, text: t.Secretary},
		{
			shape: fact,
			label: w.author,
			text:  when(t.Secretary == "", m.nameOf(m.Author)),
			note:  when(m.isShared(m.Author), Digits(m.Author.Key)),
		},
	}, func(b block) bool { return b.text == "" })
	head = append(head, m.replaced()...)
	head = append(head, m.warnings()...)
	if !HasConversation(m.Opening) && m.Unshown > 0 {
		head = append(head, block{shape: warning, text: fmt.Sprintf(x.unshown, m.Unshown)})
	}
	return head
}

// attendance lists the entries of the roll by whether they attended, and then the other people who took part.
func (m *Minutes) attendance(w *words, x *meetingWords) []block {
	list := []block{{shape: section, text: x.attendance}}
	add := func(label string, names []string) {
		if len(names) > 0 {
			list = append(list, block{
				shape: group,
				label: fmt.Sprintf("%s (%d)", label, len(names)),
				text:  joined(names),
			})
		}
	}
	r := m.Roll
	if r == nil || r.Attending == 0 {
		add(w.present, m.participants(nil))
		if r != nil {
			list = append(list, block{shape: paragraph, text: x.unrecorded})
		}
		return list
	}
	here := map[string]bool{}
	for _, e := range r.Entries {
		here[e.Name] = e.Present
	}
	attended, alias := m.entriesInVotes()
	endedProxies := m.proxiesInVotes(x)
	var present, represented, partly, partlyRepresented, absent []string
	for _, e := range r.Entries {
		weight := when(e.Weight != chat.OneVote, fmt.Sprintf(x.votes, m.weight(e.Weight)))
		as := when(alias[e.Name] != "", fmt.Sprintf(x.as, alias[e.Name]))
		switch {
		case e.Proxy == "" && e.Present:
			present = append(present, annotated(e.Name, as, weight))
		case here[e.Proxy]:
			represented = append(represented, annotated(e.Name, weight, fmt.Sprintf(x.by, e.Proxy)))
		case attended[e.Name]:
			partly = append(partly, annotated(e.Name, as, weight))
		case endedProxies[e.Name] != "":
			partlyRepresented = append(partlyRepresented, endedProxies[e.Name])
		default:
			absent = append(absent, annotated(e.Name, weight))
		}
	}
	add(w.present, present)
	add(x.represented, represented)
	labels, late := m.arrivals(x)
	for _, label := range labels {
		list = append(list, block{shape: group, label: label, text: joined(late[label])})
	}
	add(x.partly, partly)
	add(m.say("By proxy for part of the meeting", "Por procuração em parte da reunião"), partlyRepresented)
	add(m.unlistedGroup())
	add(x.absent, absent)
	named := r.Entries
	if m.version() >= 4 {
		named = slices.Concat(named, m.Unlisted())
	}
	add(x.guests, m.participants(named))
	text := fmt.Sprintf(x.attending, m.weight(r.Attending), m.weight(r.Total))
	if r.Quorum > 0 {
		text += " " + fmt.Sprintf(cmp.Or(when(r.Attending >= r.Quorum, x.quorate), x.inquorate), m.quorum(r))
	}
	return append(list, block{shape: paragraph, text: sentences(text, m.changedAttendance())})
}

// entriesInVotes returns the names of the entries that were present at the opening of an official vote, and for each entry
// the name under which its person wrote, unless that is a part of the entry's name, ignoring accents and case.
func (m *Minutes) entriesInVotes() (attended map[string]bool, alias map[string]string) {
	attended, alias = map[string]bool{}, map[string]string{}
	written := map[string]card.Voter{}
	for _, v := range m.Present {
		written[personOf(v).ID] = v
	}
	for _, c := range m.Cards {
		if c.Roll == nil || c.Unofficial {
			continue
		}
		for _, e := range c.Roll.Entries {
			attended[e.Name] = attended[e.Name] || e.Present
			if v := written[e.Person.ID]; v.Name != "" && (m.isShared(v) || !strings.Contains(unaccented(e.Name), unaccented(v.Name))) {
				alias[e.Name] = m.chatName(v)
			}
		}
	}
	return attended, alias
}

// arrivals groups the names of those who were absent at one official vote before they first attended. The rolls that the
// votes copied have no times, so a label says "during" only if the votes before and after the arrival share an item.
func (m *Minutes) arrivals(x *meetingWords) (labels []string, names map[string][]string) {
	names = map[string][]string{}
	missed, came := map[string]string{}, map[string]bool{} // missed has the item of the last vote that an entry missed
	compare := func(r *chat.Roll, item, clock string) {
		for _, e := range r.Entries {
			if before, late := missed[e.Name]; !e.Present {
				missed[e.Name] = item
			} else if late && !came[e.Name] {
				label := x.arrival(before, item, clock)
				names[label] = append(names[label], e.Name)
				if len(names[label]) == 1 {
					labels = append(labels, label)
				}
			}
			came[e.Name] = came[e.Name] || e.Present
		}
	}
	for _, c := range m.Cards {
		if c.Roll != nil && !c.Unofficial && c.Roll.Attending > 0 {
			i := m.itemOf(&c)
			compare(c.Roll, when(i >= 0, strconv.Itoa(i+1)), m.arrivalClock(&c))
		}
	}
	compare(m.Roll, "", "")
	return labels, names
}

// arrival returns the words for when a latecomer arrived. missedItem is the agenda item of the last vote that the person
// missed. attendedItem is that of the first vote that the person attended, and clock is the time when that vote opened.
func (x *meetingWords) arrival(missedItem, attendedItem, clock string) string {
	switch attendedItem {
	case "":
		return x.arrived
	case missedItem:
		return fmt.Sprintf(x.arrivedDuring, attendedItem)
	}
	return annotated(fmt.Sprintf(x.arrivedBy, attendedItem), clock)
}

// participants returns the names of those who took part and are not among the entries. The entries have no keys, so a
// person is recognized by name, or by their key in an official vote.
func (m *Minutes) participants(entries []chat.RollEntry) (names []string) {
	onRoll, keys := map[string]bool{}, map[string]bool{}
	for _, e := range entries {
		onRoll[folded(e.Name)] = true
	}
	for _, c := range m.Cards {
		if c.Roll != nil && !c.Unofficial {
			for _, e := range c.Roll.Entries {
				keys[e.Person.ID] = keys[e.Person.ID] || onRoll[folded(e.Name)]
			}
		}
	}
	for _, v := range m.Present {
		if !keys[personOf(v).ID] && (!onRoll[folded(v.Name)] || m.isShared(v)) {
			names = append(names, m.displayName(v))
		}
	}
	return names
}

// agenda returns the agenda items with their speakers and cards, and the cards that belong to no item. Cards are in the
// order of their opening, so an amendment precedes its motion.
func (m *Minutes) agenda(w *words) (items, rest []block) {
	x, agenda := m.meetingWords(), m.Opening.Terms.Agenda
	turns, cards := map[int][]chat.CardItem{}, map[int][]block{} // by the index of the item, or -1
	var turnsLabel string
	for _, s := range m.messages {
		if s.board == nil || isOther(&m.Cards[s.card]) {
			continue
		}
		c := m.Cards[s.card]
		if _, hasTurns := card.Types[c.Type].Moves[chat.DoNext]; hasTurns && !c.Unofficial {
			c.Items = nil
			turnsLabel, _ = card.Types[c.Type].Record(&c, card.In(w.language), m.displayNames)
			for _, turn := range m.Cards[s.card].Items {
				if i := m.itemAt(turn.Time); i >= 0 && (turn.Done || turn.Now) {
					turns[i] = append(turns[i], turn)
				} else {
					c.Items = append(c.Items, turn)
				}
			}
			if len(c.Items) == 0 {
				continue
			}
			if !m.servedOneItem(&m.Cards[s.card]) { // the remainder of a list for many items belongs to none
				c.Topic = ""
			}
		}
		i := m.itemOf(&c)
		cards[i] = append(cards[i], m.record(w, s, &c)...)
	}
	opened, _ := m.Held()
	for i, item := range agenda {
		heading, began := block{shape: section, text: item.Topic}, m.local(item.BeganMS)
		if item.BeganMS > 0 {
			heading.note = when(x.date(began) != x.date(opened), x.date(began)+", ") + began.Format("15:04")
		} else if len(cards[i]) == 0 && item.Note == "" {
			heading.note = x.notReached
		}
		items = append(items, heading)
		if item.Note != "" {
			items = append(items, block{shape: account, text: item.Note})
		}
		slices.SortStableFunc(turns[i], func(a, b chat.CardItem) int { return a.Time.Compare(b.Time) })
		var names []string
		for _, turn := range turns[i] {
			names = append(names, m.displayNames(turn.By))
		}
		if len(names) > 0 {
			items = append(items, block{shape: group, label: turnsLabel, text: joined(names)})
		}
		items = append(items, cards[i]...)
	}
	return items, cards[-1]
}

// itemAt returns the index of the agenda item that began last at or before a time, or -1.
func (m *Minutes) itemAt(at time.Time) int {
	found, latest := -1, int64(1)
	for i, item := range m.Opening.Terms.Agenda {
		if item.BeganMS >= latest && item.BeganMS <= at.UnixMilli() {
			found, latest = i, item.BeganMS
		}
	}
	return found
}

// itemOf returns the index of a card's agenda item, or -1. The item may have been renumbered or reworded since the card
// was opened. In the latter case, the time of the opening decides.
func (m *Minutes) itemOf(c *chat.Card) int {
	if c.Topic == "" {
		return -1
	}
	for _, key := range []func(string) string{
		func(topic string) string { return topic },
		func(topic string) string { return strings.TrimLeft(topic, "0123456789") },
	} {
		if i := slices.IndexFunc(m.Opening.Terms.Agenda, func(item card.AgendaItem) bool { return key(item.Topic) == key(c.Topic) }); i >= 0 {
			return i
		}
	}
	return m.itemAt(c.Time)
}

// ballot returns the record of a motion or an election. state says who opened and closed it.
func (m *Minutes) ballot(w *words, s *recordedMessage, c *chat.Card, state string) []block {
	x, t := m.meetingWords(), c.Tally
	label := cmp.Or(when(c.Unofficial, m.addedWords().vote), when(c.Type == chat.CardElection, x.election), when(t.Amends != "", x.amendment), x.motion)
	earlier := m.earlierVerdicts(c)
	repeat := len(earlier) > 0 && slices.Contains([]chat.Verdict{chat.Voided, chat.NoQuorum}, earlier[len(earlier)-1])
	list := slices.DeleteFunc([]block{
		{
			shape: subject,
			label: notes(label, when(repeat, x.repeat), when(c.Verdict == chat.Voided, x.void)),
			text:  c.Title,
		},
		{shape: paragraph, text: sentences(
			when(t.Amends != "", fmt.Sprintf(x.amends, quoted(t.Amends))), when(t.Mover != "", fmt.Sprintf(x.moved, t.Mover)), when(t.Seconder != "", fmt.Sprintf(x.seconded, t.Seconder)),
		)},
		{shape: remark, text: x.amendments(c)},
		{shape: remark, text: when(t.Original != "", x.original)},
		{shape: wording, text: t.Original},
		{shape: remark, text: when(t.Original != "", x.asAmended)},
		{shape: wording, text: when(t.Original != "", c.Title+when(c.Text != "", "\n")) + c.Text},
	}, func(b block) bool { return b.text == "" })
	list = append(list, m.ballotCounts(w, c)...)

	late := lateOn(s)
	latecomers := slices.Concat(late.uncounted, late.changed)
	list = append(list, block{shape: paragraph, text: sentences(
		when(c.Seats > 0, fmt.Sprintf(x.seats, c.Seats)),
		m.turnout(c), m.share(c),
		m.majorityRule(w, c),
		m.chairsPart(c),
		state,
		when(c.HideCounts && !c.Closed, w.hidden),
		when(len(latecomers) > 0, fmt.Sprintf(x.late, cmp.Or(when(namesVoters(c), m.displayNames(latecomers...)), fmt.Sprint(len(latecomers))))),
		when(c.Verdict == chat.Voided, fmt.Sprintf(x.voidedBy, m.displayNames(t.VoidedBy))),
	)})
	if len(t.Tellers) > 0 {
		var tellers []string
		for _, teller := range t.Tellers {
			tellers = append(tellers, annotated(m.displayNames(teller.Person), when(!teller.Confirmed, x.unconfirmed)))
		}
		pending := slices.ContainsFunc(t.Tellers, func(teller chat.Teller) bool { return !teller.Confirmed })
		list = append(list, block{
			shape: remark,
			text:  sentences(x.paper, fmt.Sprintf(cmp.Or(when(pending, x.tellers), x.confirmed), joined(tellers))),
		})
	} else if c.ByHands {
		list = append(list, block{shape: remark, text: x.byHands})
	}
	if !c.Closed || c.Unofficial && c.Verdict != chat.Voided {
		return list
	}
	outcome := m.outcome(w, c)
	if c.IsEntered() && c.Verdict != chat.Voided {
		outcome = outcome[:len(outcome)-1] // the remark has said how it was counted
	}
	for _, line := range outcome {
		list = append(list, block{shape: verdict, text: line})
	}
	return list
}

// amendments names the carried amendments of a motion. They take precedence over a wording that the chair left as it was.
func (x *meetingWords) amendments(c *chat.Card) string {
	var names []string
	for _, amendment := range c.Tally.Amended {
		names = append(names, quoted(amendment))
	}
	return when(len(names) > 0, sentences(fmt.Sprintf(x.amended, strings.Join(names, ", ")), when(c.Text != "" && c.Tally.Original == "", x.overrides)))
}

// earlierVerdicts returns the verdicts of the official votes on the draft of c that were opened before it.
func (m *Minutes) earlierVerdicts(c *chat.Card) (verdicts []chat.Verdict) {
	for i := 0; c.Draft != "" && !c.Unofficial && m.Cards[i].ID != c.ID; i++ {
		if d := &m.Cards[i]; d.Draft == c.Draft && !d.Unofficial {
			verdicts = append(verdicts, d.Verdict)
		}
	}
	return verdicts
}

// namesVoters reports whether the record of a motion or an election says who voted how.
func namesVoters(c *chat.Card) bool { return !c.HideNames && c.Type != chat.CardElection }

// ballotCounts returns a row for each option of a motion or an election. Candidates are sorted by their votes.
func (m *Minutes) ballotCounts(w *words, c *chat.Card) (rows []block) {
	x := m.meetingWords()
	casters := m.casterNotes(c)
	voters := func(people []chat.Person) string {
		var names []string
		for _, p := range people {
			names = append(names, annotated(p.Name, casters[p.Name]))
		}
		return when(namesVoters(c), joined(names))
	}
	items := slices.Clone(c.Items)
	if c.Type == chat.CardElection {
		slices.SortStableFunc(items[:len(c.Options)], func(a, b chat.CardItem) int {
			return cmp.Compare(b.Weight, a.Weight)
		})
		items[len(items)-1].Text = w.choices[chat.VoteAbstain-1]
		if c.Tally.Majority != "" {
			items[len(c.Options)].Text = card.Against(len(c.Options), w.language)
		}
	}
	counted := (c.Closed || !c.HideCounts) && (!c.IsEntered() || c.Tally.Entered)
	for i, item := range items {
		var ballots string
		if c.Type == chat.CardMotion {
			item.Text = w.choices[i]
			ballots = when(c.Roll.Weighted && !c.IsEntered() && item.Count > 0, cmp.Or(when(item.Count == 1, x.oneBallot), fmt.Sprintf(x.ballots, item.Count)))
		}
		rows = append(rows, block{
			shape: count,
			label: item.Text,
			text:  when(counted, m.weight(item.Weight)),
			note:  notes(ballots, voters(item.People)),
		})
	}
	rows = append(rows, m.blankRow(c)...)
	if len(c.Missing) > 0 {
		rows = append(rows, block{
			shape: count,
			label: w.missing,
			text:  m.weight(c.Roll.Eligible() - c.Tally.Cast),
			note:  voters(c.Missing),
		})
	}
	return rows
}

func (m *Minutes) weight(w chat.Weight) string { return card.WeightIn(w, m.Opening.Language) }

// quorum returns the quorum of a roll. With fractional weights, a rule such as ">50%" gives a number such as 6.750001, which
// reads better as "more than 6.75".
func (m *Minutes) quorum(r *chat.Roll) string {
	if strings.HasPrefix(r.QuorumRule, ">") && r.Quorum%chat.OneVote != 0 {
		return fmt.Sprintf(m.meetingWords().moreThan, m.weight(r.Quorum-1))
	}
	return m.weight(r.Quorum)
}

// annotated returns a name, followed by the non-empty details in brackets.
func annotated(name string, details ...string) string {
	text := notes(details...)
	return name + when(text != "", " ("+text+")")
}

// joined separates names by commas, or by semicolons if a name such as "Silva, Ana" contains a comma.
func joined(names []string) string {
	if slices.ContainsFunc(names, func(name string) bool { return strings.Contains(name, ", ") }) {
		return strings.Join(names, "; ")
	}
	return strings.Join(names, ", ")
}

func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}
