package card

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
)

// A card and its result are also posted as plain text, which search, quotes and older versions display.
// Minutes abbreviate messages that match this wording exactly, so changing it breaks the verification of
// saved minutes.

// words holds the fixed strings of a card's text form in one language.
type words struct {
	result, closed string
	choices        [chat.VoteAbstain]string
	verdicts       map[chat.Verdict]string
}

var (
	english = words{
		"Result", "Closed", [...]string{"For", "Against", "Abstain"},
		map[chat.Verdict]string{
			chat.Carried:    "Carried",
			chat.NotCarried: "Not carried",
			chat.NoQuorum:   "Not carried: too few voted",
			chat.Voided:     "Void",
		},
	}
	portuguese = words{
		"Resultado", "Encerrado", [...]string{"A favor", "Contra", "Abstenção"},
		map[chat.Verdict]string{
			chat.Carried:    "Aprovada",
			chat.NotCarried: "Rejeitada",
			chat.NoQuorum:   "Não aprovada: faltou quórum",
			chat.Voided:     "Anulada",
		},
	}
)

func wordsOf(language string) *words {
	if strings.HasPrefix(language, "pt") {
		return &portuguese
	}
	return &english
}

// Translator selects the English or Portuguese version of a text.
type Translator func(english, portuguese string) string

// In returns the [Translator] function for a language.
func In(language string) Translator {
	return func(en, pt string) string { return pick(wordsOf(language) == &english, en, pt) }
}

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
	for _, w := range []*words{&english, &portuguese} {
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
	} else if c.Type == chat.CardAgenda {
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
