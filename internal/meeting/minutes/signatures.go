package minutes

import (
	"fmt"
	"slices"

	"tertulia/internal/meeting/card"
)

// This file lays out the end of minutes since version 3. Keys and hashes stay out of the minutes proper: a printout has
// them only in a small footer, and the file explains them below that.

// footerParagraphs is how many of meetingWords.proves are printed.
const footerParagraphs = 2

func (l layout) meetingClosingParts() []part {
	x := l.meetingWords
	_, end := l.Held()
	form := either(l.Opening.Terms.EndedMS > 0, x.ended, x.recordEnds)
	closing := block{shape: paragraph, text: fmt.Sprintf(form, x.date(end), end.Format("15:04"))}
	return []part{
		{"closing", []block{closing}},
		{"signatures", l.meetingSignatures()},
		{"verification", l.footer()},
		{"proof", l.meetingProof()},
		{"keys", l.keys()},
	}
}

// meetingSignatures returns those who have signed with their keys and, for a formal meeting, the lines on which the chair
// and the secretary sign a printout.
func (l layout) meetingSignatures() []block {
	x, t := l.meetingWords, &l.Opening.Terms
	list := []block{{shape: section, text: l.words.signatures}}
	hasOfficers := t.Chair != "" || t.Secretary != ""
	if hasOfficers || len(t.Agenda) > 0 || len(t.Roll) > 0 {
		list = append(list,
			block{shape: autograph, label: x.chair, text: t.Chair},
			block{shape: autograph, label: x.secretary, text: t.Secretary},
		)
	}
	var names []string
	for _, v := range l.Signers {
		name := l.names.withoutDigits(v.Voter)
		absence := when(!v.Present && l.Roll == nil, l.words.absent)
		names = append(names, annotated(name, l.names.digitsIfShared(v.Voter), x.date(v.Time), absence))
	}
	if len(names) == 0 {
		return append(list, block{shape: paragraph, text: x.unsigned})
	}
	return append(list, block{shape: paragraph, text: fmt.Sprintf(x.signedBy, joined(names))})
}

// footer returns the small print by which a printout can be matched with its file.
func (l layout) footer() []block {
	w, x := l.words, l.meetingWords
	withDigits := func(v card.Voter) string { return l.names.withoutDigits(v) + " " + Digits(v.Key) }
	var signers []string
	for _, v := range l.Signers {
		signers = append(signers, withDigits(v.Voter))
	}
	return withoutEmpty(
		block{shape: section, text: x.verification},
		block{shape: paragraph, text: sentences(x.proves[:footerParagraphs]...)},
		block{shape: fact, label: w.room, text: l.Opening.Stretch.Room},
		block{shape: fact, label: w.author, text: withDigits(l.Author)},
		block{shape: fact, label: x.signersKeys, text: joined(signers)},
		block{shape: fact, label: x.digest, text: l.Digest},
	)
}

// meetingProof returns the explanation of the evidence, which a printout leaves out.
func (l layout) meetingProof() []block {
	x := l.meetingWords
	paragraphs := slices.Clone(x.proves[footerParagraphs:])
	if l.version() >= 4 {
		paragraphs = append(paragraphs, l.revisedWords.chairBallotCounts)
	}
	paragraphs = append(paragraphs, either(HasConversation(l.Opening), x.withMessages, x.withoutMessages))
	proof := []block{{shape: section, text: l.words.proof}}
	for _, text := range paragraphs {
		proof = append(proof, block{shape: paragraph, text: text})
	}
	return append(proof, l.rangeFacts()...)
}
