package minutes

import (
	"cmp"
	"fmt"
	"strings"

	"tertulia/chat"
)

// This file lays out versions 1 and 2, which record a conversation with its polls, and have neither a roll nor an agenda.

// chatParts returns the parts that precede the signatures.
func (l layout) chatParts() []part {
	w := l.words
	end := strings.TrimPrefix(l.To.Format(minute), l.From.Format("2006-01-02 "))
	head := []block{
		{shape: title, label: w.minutes, text: l.Opening.Title},
		{shape: fact, label: w.room, text: l.Opening.Stretch.Room},
		{shape: fact, label: w.when, text: l.From.Format(minute) + " – " + end + l.From.Format(" (UTC-07:00)")},
		{shape: fact, label: w.author, text: l.Author.Name, note: l.names.digitsIfShared(l.Author)},
	}
	head = append(head, l.warnings()...)
	names := attendance{l}.participants(nil)
	present := []block{
		{shape: section, text: fmt.Sprintf("%s (%d)", w.present, len(names))},
		{shape: roll, text: cmp.Or(strings.Join(names, ", "), w.nobody)},
	}
	isDecision := func(c *chat.Card) bool { return c.Majority != "" && !c.Unofficial }
	needsNoMajority := func(c *chat.Card) bool { return c.Majority == "" }
	return []part{
		{"heading", head},
		{"present", present},
		{"decisions", l.results(isDecision, block{shape: section, text: w.decisions})},
		{"others", l.unofficialResults(l.addedWords.others, l.addedWords.othersAre)},
		{"results", l.results(needsNoMajority, block{shape: section, text: w.results})},
		{"conversation", l.conversation()},
	}
}

// chatClosingParts returns the signatures, the keys, and the explanation of the evidence.
func (l layout) chatClosingParts() []part {
	w := l.words
	signed := []block{{shape: section, text: w.signatures}}
	for _, v := range l.Signers {
		signed = append(signed, block{
			shape: person,
			label: v.Name,
			text:  Digits(v.Key),
			note:  notes(v.Time.Format(minute), when(!v.Present, w.absent)),
		})
	}
	if len(l.Signers) == 0 {
		signed = append(signed, block{shape: verdict, text: w.unsigned})
	}
	proof := []block{{shape: section, text: w.proof}}
	for _, text := range w.proves {
		proof = append(proof, block{shape: paragraph, text: text})
	}
	if l.version() != 1 {
		proof = append(proof, block{shape: paragraph, text: l.addedWords.administrators})
	}
	proof = append(proof, l.authorsKey())
	proof = append(proof, l.rangeFacts()...)
	proof = append(proof, block{shape: fact, label: w.digest, text: l.Digest})
	return []part{{"signatures", signed}, {"keys", l.keys()}, {"proof", proof}}
}
