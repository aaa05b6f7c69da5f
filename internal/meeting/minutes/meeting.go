package minutes

import (
	"fmt"
	"slices"
	"time"
)

// This file lays out the beginning of minutes since version 3, and puts their parts in order.

// meetingParts returns the parts that precede the signatures.
func (l layout) meetingParts() []part {
	x := l.meetingWords
	agenda := agendaOf(l)
	items, unassigned := agenda.items(), agenda.cards[-1]
	if len(unassigned) > 0 {
		heading := block{shape: section, text: either(len(items) > 0, x.outside, x.business)}
		unassigned = slices.Insert(unassigned, 0, heading)
	}
	parts := []part{
		{"heading", l.meetingHeading()},
		{"attendance", attendance{l}.blocks()},
		{"decisions", l.decisions()},
		{"agenda", items},
		{"results", unassigned},
		{"others", l.unofficialResults(x.informal, x.informalAre)},
	}
	if HasConversation(l.Opening) {
		parts = append(parts, part{"conversation", l.conversation()})
	}
	return parts
}

func (l layout) meetingHeading() []block {
	w, x, t := l.words, l.meetingWords, &l.Opening.Terms
	from, to := l.Held()
	head := withoutEmpty(
		block{shape: title, label: w.minutes, text: l.Opening.Title},
		block{
			shape: fact,
			label: x.day,
			text:  x.date(from) + from.Format(", 15:04 – ") + x.clockAfter(from, to),
			note:  from.Format("UTC-07:00"),
		},
		block{shape: fact, label: x.place, text: t.Place},
		block{shape: fact, label: x.chair, text: t.Chair},
		block{shape: fact, label: x.secretary, text: t.Secretary},
		block{
			shape: fact,
			label: w.author,
			text:  when(t.Secretary == "", l.names.withoutDigits(l.Author)),
			note:  l.names.digitsIfShared(l.Author),
		},
	)
	head = append(head, l.replaced()...)
	head = append(head, l.warnings()...)
	if !HasConversation(l.Opening) && l.Unshown > 0 {
		head = append(head, block{shape: warning, text: fmt.Sprintf(x.unshown, l.Unshown)})
	}
	return head
}

// clockAfter returns the time of day of t, with its date if that is not the date of start.
func (x *meetingWords) clockAfter(start, t time.Time) string {
	return when(x.date(t) != x.date(start), x.date(t)+", ") + t.Format("15:04")
}

// shownDigits is the number of digits by which a page names the digest of replaced minutes.
const shownDigits = 16

// replaced returns a line for each of the earlier minutes that these correct.
func (l layout) replaced() (list []block) {
	if l.version() < 4 {
		return nil
	}
	form := l.revisedWords.replaces
	for _, earlier := range l.Opening.Terms.Added.Replaces {
		drawn := l.local(earlier.DrawnMS)
		text := fmt.Sprintf(form, l.meetingWords.date(drawn), drawn.Format("15:04"), earlier.Digest[:shownDigits])
		list = append(list, block{shape: remark, text: text})
	}
	return list
}
