package action

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/rolltext"
	"tertulia/internal/text/markup"
)

// This file has the form that adds names to a roll. Its button first shows what was understood, and saves only entries that
// have been shown in this way.

// Limits of what the form repeats.
const (
	maxPreviewed    = 30 // entries, or skipped rows
	maxDoubtfulRows = 40 // rows that can be ticked as voters
)

// The IDs of the fields that the review adds.
const (
	nameColumnField   = "name column"
	weightColumnField = "weight column"
	rowField          = "row "     // followed by the row's number
	reviewedField     = "reviewed" // the digest of the text to which these fields apply
	shownField        = "shown"    // the digest of the changes that were shown
)

// enrolment is what the values of the form amount to.
type enrolment struct {
	text    string
	reading *rolltext.Reading
	// inferred is the reading without the chair's choices. Its doubts decide which fields the review has.
	inferred *rolltext.Reading
	entries  []chat.RollEntry // those of the table, and the people in the room if they were asked for
	changes  rolltext.Changes
}

// enrol asks for names to add to the roll c, or for a new roll if c is nil.
func (m rollActions) enrol(c *chat.Card) Action {
	title := phrase.ChairAddNames
	fields := []Field{
		m.field("names", Lines, phrase.ChairNames, ""),
		m.field("file", File, phrase.ChairRollFile, ""),
		m.field("everybody", Check, phrase.ChairEverybody, ""),
	}
	var listed []chat.RollEntry
	if c == nil {
		title, fields = phrase.ChairNewRoll, append(fields, m.quorumField(""))
	} else {
		listed = c.Roll.Entries
	}
	a := m.form("enrol", title, IconAdd, phrase.Continue, fields, nil)
	a.Dialog.Text = m.tr(phrase.ChairNamesAbout)
	a.Dialog.Submit.Run = func(ctx context.Context, v Values) (Result, error) {
		e, err := m.enrolmentOf(ctx, v, listed)
		switch {
		case err != nil:
			return Result{}, err
		case v.Get(shownField) != e.digest():
			return Result{Dialog: m.review(a.Dialog, v, e)}, nil
		case e.reading.Fault != nil:
			return Result{}, e.reading.Fault
		case len(e.entries) == 0:
			return Result{}, m.invalid(phrase.ChairNeedsNames)
		case c == nil:
			spec := chat.CardSpec{
				Type:       chat.CardRoll,
				Title:      m.tr(phrase.CardRoll),
				Entries:    e.changes.Enrol,
				QuorumRule: m.quorumRule(v),
			}
			return Result{}, m.open(ctx, v, spec)
		}
		return m.change(ctx, v, c, e.changes)
	}
	return a
}

// change makes the moves that change the roll c.
func (m rollActions) change(ctx context.Context, v Values, c *chat.Card, changes rolltext.Changes) (Result, error) {
	moves := changes.Moves()
	if len(moves) == 0 {
		return Result{Notice: m.tr(phrase.ChairRollUnchanged)}, nil
	}
	for _, move := range moves {
		once := v
		if move.Do != chat.DoEnrol { // a retry computes the strikes that are left
			once = nil
		}
		if err := m.play(ctx, once, c, move); err != nil {
			return Result{}, err
		}
	}
	return Result{}, nil
}

// enrolmentOf reads the form. listed are the entries that the roll has.
func (m rollActions) enrolmentOf(ctx context.Context, v Values, listed []chat.RollEntry) (e enrolment, err error) {
	e.text, err = m.tableIn(v)
	if err != nil {
		return e, err
	}
	e.inferred, err = rolltext.Read(e.text, rolltext.Choices{})
	if err != nil {
		return e, err
	}
	e.reading = e.inferred
	if v.Get(reviewedField) == digestOf(e.text) {
		e.reading, err = rolltext.Read(e.text, choicesIn(v, e.inferred))
	}
	if err != nil {
		return e, err
	}
	if e.reading.Fault != nil && len(e.reading.Labels) < 2 && len(doubtfulRows(e.inferred)) == 0 { // no choice could help
		return e, e.reading.Fault
	}
	e.changes, err = e.reading.ChangesTo(listed)
	if err != nil {
		return e, err
	}
	e.entries = e.reading.Entries
	if v.Get("everybody") == Checked {
		others, err := m.unlistedPeople(ctx, slices.Concat(listed, e.entries))
		if err != nil {
			return e, err
		}
		e.entries = slices.Concat(e.entries, others)
		e.changes.Enrol = append(e.changes.Enrol, others...)
	}
	if len(e.entries)+len(e.reading.Remarks) == 0 && e.reading.Fault == nil {
		return e, m.invalid(phrase.ChairNeedsNames)
	}
	return e, nil
}

// tableIn returns the text that was typed, or that of the chosen file.
func (m rollActions) tableIn(v Values) (string, error) {
	text, file := strings.ReplaceAll(v.Get("names"), "\r\n", "\n"), v.Get("file")
	switch {
	case file == "":
		return text, nil
	case strings.TrimSpace(text) != "":
		return "", m.invalid(phrase.ChairRollFileAndNames)
	}
	text, err := rolltext.TextOf(base64.NewDecoder(base64.StdEncoding, strings.NewReader(file)))
	return strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), err
}

// unlistedPeople returns an entry for each person in the room who has none in listed.
func (m rollActions) unlistedPeople(
	ctx context.Context,
	listed []chat.RollEntry,
) (entries []chat.RollEntry, err error) {
	people, err := m.people(ctx)
	for _, p := range people {
		hasName := func(e chat.RollEntry) bool { return card.IsSameName(e.Name, p.Called()) }
		if !isLinked(listed, p) && !slices.ContainsFunc(listed, hasName) {
			entries = append(entries, chat.RollEntry{Name: p.Called(), Person: p})
		}
	}
	return entries, err
}

// choicesIn returns the choices in the fields of the review. A column that the chair has left as it was is inferred again,
// because a row that becomes a voter can change it.
func choicesIn(v Values, inferred *rolltext.Reading) rolltext.Choices {
	choices := rolltext.Choices{Voters: map[int]bool{}}
	for _, remark := range doubtfulRows(inferred) {
		choices.Voters[remark.Row] = v.Get(rowField+strconv.Itoa(remark.Row)) == Checked
	}
	if name := v.Get(nameColumnField); name != keyOfColumns(inferred.Columns.Name) {
		for key := range strings.FieldsSeq(name) {
			if column, err := strconv.Atoi(key); err == nil && column >= 0 {
				choices.Name = append(choices.Name, column)
			}
		}
	}
	if column, err := strconv.Atoi(v.Get(weightColumnField)); err == nil && column >= rolltext.None {
		choices.Weight = &column
	}
	return choices
}

// doubtfulRows returns the rows that the review lets the chair tick.
func doubtfulRows(r *rolltext.Reading) []rolltext.Remark {
	rows := slices.DeleteFunc(slices.Clone(r.Remarks), func(remark rolltext.Remark) bool { return !remark.Doubtful })
	return rows[:min(len(rows), maxDoubtfulRows)]
}

func keyOfColumns(columns []int) string { return strings.Trim(fmt.Sprint(columns), "[]") }

func digestOf(text string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.TrimSpace(text))))
}

func (e *enrolment) digest() string {
	return digestOf(fmt.Sprintf("%v %q %v", e.entries, e.changes.Strike, e.reading.Fault))
}

// review returns form again with the values v, what was understood, and the choices that can correct it.
func (m rollActions) review(form *Dialog, v Values, e enrolment) *Dialog {
	d := *form
	d.Submit.Label = m.tr(phrase.Save)
	d.Text, d.Notes = m.understood(e)
	if v.Get(shownField) != "" {
		d.Text = m.tr(phrase.ChairRollChanged) + " " + d.Text
	}
	d.Fields = m.columnFields(e)
	reasons := map[rolltext.Reason]string{rolltext.Title: phrase.ChairRollTitle, rolltext.Total: phrase.ChairRollTotal}
	for _, remark := range doubtfulRows(e.inferred) {
		isKept := slices.ContainsFunc(e.reading.Remarks, func(now rolltext.Remark) bool {
			return now.Row == remark.Row && now.Kept
		})
		tick := m.check(rowField+strconv.Itoa(remark.Row), phrase.Save, isKept)
		tick.Label = m.tr(phrase.ChairRollIsVoter, locale.Args{
			"Count": remark.Row,
			"Text":  markup.VisibleLine(remark.Text),
		})
		tick.About = m.tr(cmp.Or(reasons[remark.Reason], phrase.ChairRollHeading))
		d.Fields = append(d.Fields, tick)
	}
	for _, f := range form.Fields {
		f.Value = v.Get(f.ID)
		if f.ID == "names" {
			f.Value = e.text
		}
		if f.Kind != File {
			d.Fields = append(d.Fields, f)
		}
	}
	d.Fields = append(d.Fields,
		Field{ID: reviewedField, Kind: Hidden, Value: digestOf(e.text)},
		Field{ID: shownField, Kind: Hidden, Value: e.digest()},
	)
	return &d
}

// columnFields lets the chair choose the columns of a table that has several.
func (m rollActions) columnFields(e enrolment) []Field {
	labels, columns := e.reading.Labels, e.reading.Columns
	if len(labels) < 2 || e.reading.IsExport {
		return nil
	}
	option := func(of []int, chosen bool) Option {
		var parts []string
		for _, column := range of {
			parts = append(parts, m.tr(phrase.ChairRollColumn, locale.Args{
				"Count": column + 1,
				"Text":  markup.VisibleLine(labels[column]),
			}))
		}
		return Option{Key: keyOfColumns(of), Label: strings.Join(parts, " + "), Chosen: chosen}
	}
	name := m.field(nameColumnField, One, phrase.ChairRollNameColumn, "")
	weight := m.field(weightColumnField, One, phrase.ChairRollWeightColumn, "")
	weight.Options = []Option{{
		Key:    strconv.Itoa(rolltext.None),
		Label:  m.tr(phrase.ChairRollNoWeights),
		Chosen: columns.Weight == rolltext.None,
	}}
	joint := e.inferred.Columns.Name
	nextIsFree := len(joint) == 1 && joint[0]+1 < len(labels) && joint[0]+1 != columns.Weight
	if nextIsFree && e.inferred.ColumnDoubt != nil {
		joint = []int{joint[0], joint[0] + 1} // perhaps a first name and a surname
	}
	if len(joint) > 1 {
		name.Options = append(name.Options, option(joint, slices.Equal(columns.Name, joint)))
	}
	for column := range labels {
		name.Options = append(name.Options, option([]int{column}, slices.Equal(columns.Name, []int{column})))
		weight.Options = append(weight.Options, option([]int{column}, columns.Weight == column))
	}
	return []Field{name, weight}
}

// understood returns the totals of an enrolment, and notes with its first entries and with what it skips or strikes.
func (m rollActions) understood(e enrolment) (totals string, notes []string) {
	var (
		total          chat.Weight
		lines, skipped []string
	)
	for _, entry := range e.entries {
		total += cmp.Or(entry.Weight, chat.OneVote)
		lines = append(lines, m.describe(entry))
	}
	totals = m.tr(phrase.ChairUnderstood, locale.Args{"Count": len(e.entries), "All": m.weight(total)})
	if e.reading.Fault != nil {
		totals = m.explain(e.reading.Fault)
	}
	if e.inferred.ColumnDoubt != nil || len(doubtfulRows(e.inferred)) > 0 {
		totals += " " + m.tr(phrase.ChairRollDoubt)
	}
	if len(lines) > 0 {
		notes = append(notes, m.firstOf(lines))
	}
	for _, remark := range e.reading.Remarks {
		if !remark.Kept {
			skipped = append(skipped, markup.VisibleLine(remark.Text))
		}
	}
	if len(skipped) > 0 {
		notes = append(notes, m.tr(phrase.ChairRollSkipped, locale.Args{"Text": m.firstOf(skipped)}))
	}
	if struck := e.changes.Strike; len(struck) > 0 && e.reading.Fault == nil {
		notes = append(notes, m.tr(phrase.ChairRollStrikes, locale.Args{"Names": markup.VisibleLine(m.firstOf(struck))}))
	}
	return totals, notes
}

// describe returns the name of an entry, with whatever else the table says about it.
func (m rollActions) describe(e chat.RollEntry) string {
	var details []string
	if e.Weight != 0 {
		details = append(details, m.weight(e.Weight))
	}
	if e.Present {
		details = append(details, m.tr(phrase.RollHere))
	}
	if e.Proxy != "" {
		details = append(details, m.tr(phrase.RollRepresented, named(e.Proxy)))
	}
	if len(details) == 0 {
		return markup.VisibleLine(e.Name)
	}
	return markup.VisibleLine(e.Name) + " (" + strings.Join(details, ", ") + ")"
}

// firstOf joins the first of a list of texts, and says how many it leaves out.
func (f cardForms) firstOf(texts []string) string {
	if more := len(texts) - maxPreviewed; more > 0 {
		texts = append(slices.Clone(texts[:maxPreviewed]), f.tr(phrase.MeetMore, locale.Args{"Count": more}))
	}
	return joined(slices.Clone(texts)...)
}

// explain returns the message of an error and its hint, in the reader's language.
func (m rollActions) explain(err error) string {
	message, hint := m.Lang.Explain(err)
	return strings.TrimSpace(markup.VisibleLine(message) + " " + hint)
}
