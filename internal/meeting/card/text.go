package card

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
)

// A card and its result are also messages in words. Search, quotes and earlier versions show those.
// Minutes shorten the messages that have these very words, so a change here makes saved pages fail.

// words are what the node itself says about a card, in the card's language.
type words struct {
	result, closed string
	choices        [chat.VoteAbstain]string
	verdicts       map[chat.Verdict]string
}

var (
	english = words{
		"Result", "Closed", [...]string{"For", "Against", "Abstain"},
		map[chat.Verdict]string{chat.Carried: "Carried", chat.NotCarried: "Not carried", chat.NoQuorum: "Not carried: too few voted"},
	}
	portuguese = words{
		"Resultado", "Encerrado", [...]string{"A favor", "Contra", "Abstenção"},
		map[chat.Verdict]string{chat.Carried: "Aprovada", chat.NotCarried: "Rejeitada", chat.NoQuorum: "Não aprovada: faltou quórum"},
	}
)

func wordsOf(language string) *words {
	if strings.HasPrefix(language, "pt") {
		return &portuguese
	}
	return &english
}

// Say chooses between the wordings of a text.
type Say func(english, portuguese string) string

// In returns the Say of a language.
func In(language string) Say {
	return func(en, pt string) string { return pick(wordsOf(language) == &english, en, pt) }
}

// Text returns the message of a card.
func (o *Opening) Text() string {
	options := o.Options
	if o.Majority != "" {
		options = wordsOf(o.Language).choices[:]
	}
	return Types[o.Type].sign + " " + o.Title + numberedLines(options)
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

// Result returns the message that tells how a closed card has ended, with its first chat.MaxOptions items. It is sent as
// a reply to the card, whose quotation has the title.
func Result(c *chat.Card) string {
	w := wordsOf(c.Language)
	head := w.closed
	if c.Type == chat.CardPoll {
		head = w.result
	}
	lines := []string{Types[c.Type].sign + " " + head}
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
