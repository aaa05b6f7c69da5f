package card

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// A card and its result are also posted as plain text, which search, quotes and older versions display.
// Minutes abbreviate messages that match this text exactly, so changing its layout or its wording in words.go
// breaks the verification of saved minutes.

// Text returns the plain-text form of the card.
func (o *Opening) Text() string {
	if t := Types[o.Type]; t.meeting {
		return t.emoji + " " + o.Title + t.text(o)
	}
	options := o.Options
	if o.Majority != "" {
		options = wordsOf(o.Language).choices[:]
	}
	return Types[o.Type].emoji + " " + o.Title + numberedLines(options)
}

// Message returns the text that a node posts for the card. It is [Opening.Text], except that a motion also lists the
// carried amendments that its text lacks. Saved minutes do not depend on that list, so its format may change.
func (o *Opening) Message() string {
	wasReworded := o.Terms.Original != ""
	if len(o.Terms.Amended) == 0 || wasReworded {
		return o.Text()
	}
	amendments := locale.Args{"Titles": strings.Join(o.Terms.Amended, "; ")}
	note := locale.Match(o.Language).Tr(phrase.MotionAmended, amendments)
	extended := *o
	extended.Terms.Text = strings.TrimSpace(o.Terms.Text + "\n" + note)
	return extended.Text()
}

// numberedLines returns a numbered list of options, with a line break before each.
func numberedLines(options []string) string {
	var list strings.Builder
	for i, option := range options {
		fmt.Fprintf(&list, "\n%d. %s", i+1, option)
	}
	return list.String()
}

// TranslateChoices returns the message of a poll in the given language if its options are those of a decision.
// It returns any other text unchanged.
func TranslateChoices(text, language string) string {
	for _, w := range allWords {
		if title, ok := strings.CutSuffix(text, numberedLines(w.choices[:])); ok {
			return title + numberedLines(wordsOf(language).choices[:])
		}
	}
	return text
}

// Result returns the plain-text result of a closed card, with at most chat.MaxOptions items. It omits the
// title, because it is posted as a reply that quotes the card.
func Result(c *chat.Card) string {
	if c.Tally != nil {
		return tallyResult(c)
	}
	if c.Type == chat.CardAgenda {
		return meetingEnded(c.Language)
	}
	w := wordsOf(c.Language)
	head := w.closed
	if c.Type == chat.CardPoll {
		head = w.result
	}
	lines := []string{Types[c.Type].emoji + " " + head}
	for i, item := range c.Items[:min(len(c.Items), chat.MaxOptions)] {
		line := fmt.Sprintf("%s: %d", item.Text, item.Count)
		if item.Text == "" {
			line = item.By.Called()
		}
		if item.Done || slices.Contains(c.Answer, i+1) {
			line += " ✓"
		}
		lines = append(lines, line)
	}
	if len(c.Items) > chat.MaxOptions {
		lines = append(lines, "…")
	}
	if c.Verdict != "" {
		lines = append(lines, w.verdicts[c.Verdict])
	}
	return strings.Join(lines, "\n")
}
