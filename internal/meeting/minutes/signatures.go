package minutes

import (
	"cmp"
	"fmt"
	"slices"
)

// This file lays out the end of version 3. Keys and hashes stay out of the minutes proper: a printout has them only in a
// small footer, and the file explains them below that.

func (m *Minutes) meetingClosingParts(w *words) []part {
	x, s := m.meetingWords(), m.Opening.Stretch
	var keys []string
	for _, v := range m.Signers {
		keys = append(keys, m.nameOf(v.Voter)+" "+Digits(v.Key))
	}
	footer := slices.DeleteFunc([]block{
		{shape: section, text: x.verification},
		{shape: paragraph, text: sentences(x.proves[:footerParagraphs]...)},
		{shape: fact, label: w.room, text: s.Room},
		{shape: fact, label: w.author, text: m.nameOf(m.Author) + " " + Digits(m.Author.Key)},
		{shape: fact, label: x.signersKeys, text: joined(keys)},
		{shape: fact, label: x.digest, text: m.Digest},
	}, func(b block) bool { return b.text == "" })
	proof := []block{{shape: section, text: w.proof}}
	for _, text := range append(m.laterProofs(x), cmp.Or(when(HasConversation(m.Opening), x.withMessages), x.withoutMessages)) {
		proof = append(proof, block{shape: paragraph, text: text})
	}
	proof = append(proof, m.rangeFacts(w)...)
	_, end := m.Held()
	closing := block{
		shape: paragraph,
		text:  fmt.Sprintf(cmp.Or(when(m.Opening.Terms.EndedMS > 0, x.ended), x.recordEnds), x.date(end), end.Format("15:04")),
	}
	return []part{{"closing", []block{closing}}, {"signatures", m.meetingSignatures(w, x)}, {"verification", footer}, {"proof", proof}, {"keys", m.keys(w)}}
}

// footerParagraphs is how many of meetingWords.proves are printed.
const footerParagraphs = 2

// meetingSignatures returns those who have signed with their keys and, for a formal meeting, the lines on which the chair
// and the secretary sign a printout.
func (m *Minutes) meetingSignatures(w *words, x *meetingWords) []block {
	t, list := &m.Opening.Terms, []block{{shape: section, text: w.signatures}}
	if t.Chair+t.Secretary != "" || len(t.Agenda)+len(t.Roll) > 0 {
		list = append(list, block{shape: autograph, label: x.chair, text: t.Chair}, block{
			shape: autograph,
			label: x.secretary,
			text:  t.Secretary,
		})
	}
	var names []string
	for _, v := range m.Signers {
		names = append(names, annotated(m.nameOf(v.Voter), when(m.isShared(v.Voter), Digits(v.Key)), x.date(v.Time), when(!v.Present && m.Roll == nil, w.absent)))
	}
	if len(names) == 0 {
		return append(list, block{shape: paragraph, text: x.unsigned})
	}
	return append(list, block{shape: paragraph, text: fmt.Sprintf(x.signedBy, joined(names))})
}
