package card

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// The node that closed a card posts its result as a reply, because earlier versions can only show text. Readers
// recognize that message by its client id, ignore its text, and show their own count instead.

// Report returns the result of a card as text for people, in the given language. Unlike Result, it has the title and
// says whether the count is final, so it can be read without the card. Its wording may change between versions.
func Report(c *chat.Card, language string) string {
	lang := locale.Match(language)
	w := wordsOf(language)
	head := Types[c.Type].emoji + " "
	switch {
	case !c.Closed:
		return head + lang.Tr(phrase.ReportOpen) + ": " + oneLine(c.Title)
	case c.Type == chat.CardAgenda:
		return meetingEnded(language)
	case c.State != chat.Final:
		head += lang.Tr(phrase.ReportProvisional)
	default:
		head += pick(c.Type.IsVote(), w.result, w.closed)
	}
	translated := *c
	translated.Language = language
	translated.Items = itemsIn(c, language)
	for i := range translated.Items {
		translated.Items[i].Text = oneLine(translated.Items[i].Text) // so that an option cannot fake a verdict line
	}
	lines := strings.Split(Result(&translated), "\n")
	if c.Tally != nil {
		// Keep the heading and the line of each item, and replace the outcome with the more precise Verdict.
		lines = append(lines[:1+len(c.Items)], Verdict(c, language)...)
	}
	isFormalVote := c.Verdict != "" || c.Tally != nil
	if isFormalVote && c.Unofficial {
		head += lang.Tr(phrase.ReportUnofficial) // quotes and previews cut off the last line
		lines = append(lines, lang.Tr(phrase.ReportOpenedBy, locale.Args{"Name": c.Author.Called()}))
	}
	lines[0] = head + ": " + oneLine(c.Title)
	return strings.Join(lines, "\n")
}

// itemsIn returns a copy of a card's items, in which the choices of a decision are in the given language.
func itemsIn(c *chat.Card, language string) []chat.CardItem {
	items := slices.Clone(c.Items)
	if c.Type == chat.CardElection && len(items) > 0 {
		items[len(items)-1].Text = wordsOf(language).choices[chat.VoteAbstain-1]
	}
	if c.Tally != nil && c.Tally.Majority != "" {
		items[len(c.Options)].Text = Against(len(c.Options), language)
	}
	if c.Majority != "" {
		for i := range min(len(items), chat.VoteAbstain) {
			items[i].Text = wordsOf(language).choices[i]
		}
	}
	return items
}

// oneLine trims text, and replaces each run of white space, including line breaks, with one space.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
