package composer

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/chat/emoji/catalog"
	"tertulia/chat/search"
	"tertulia/internal/text/markup"
)

// completion suggests people after "@" and emoji after ":" in the composer.
type completion struct {
	People func() []chat.Person
	OnPick func(suggestion) // called after the word was replaced

	composer *Field
	List     *suggestions
	word     string // the word before the cursor that List completes
}

func newCompletion(in *Field) *completion {
	c := &completion{composer: in, List: newSuggestions()}
	c.List.OnPick = c.pick
	return c
}

// update updates the suggestions after the text or the cursor has changed.
func (c *completion) update() {
	if word := c.wordAtCursor(); word != c.word {
		c.word = word
		c.List.set(c.suggest(word))
	}
}

// wordAtCursor returns the part of a word before the cursor; "" within code, and while something is selected.
func (c *completion) wordAtCursor() string {
	in := c.composer
	if !strings.ContainsAny(in.Text, "@:") || in.Disabled() || in.SelectedText() != "" {
		return ""
	}
	caret, _ := in.Selection()
	before := in.Text[:caret]
	if strings.Count(before, "`")%2 == 1 {
		return ""
	}
	rest := strings.TrimRightFunc(before, func(r rune) bool {
		isEmoji := emoji.Is(r) || unicode.Is(unicode.Variation_Selector, r)
		return !unicode.IsSpace(r) && r != '(' && !isEmoji
	})
	return before[len(rest):]
}

func (c *completion) suggest(word string) (items []suggestion) {
	if emoji.ForEmoticon(word) != "" { // no suggestions, so that Enter sends the emoticon
		return nil
	}
	for _, e := range catalog.Complete(word) {
		items = append(items, suggestion{text: e.Text, title: ":" + e.Codes[0] + ":", note: emojiName(e)})
	}
	name, ok := strings.CutPrefix(word, "@")
	if last, _ := utf8.DecodeLastRuneInString(name); !ok || unicode.IsPunct(last) { // "@Ana?" is complete
		return items
	}
	for _, p := range c.People() {
		if !search.HasWords(p.Name, name) {
			continue
		}
		at := len(items)
		if strings.EqualFold(p.Name, name) {
			at = 0
		}
		items = slices.Insert(items, at, suggestion{
			text:  "@" + p.Name + " ",
			title: markup.VisibleLine(p.Name),
			note:  p.Tag,
			who:   p.ID,
		})
	}
	return items
}

// typed replaces a complete emoji shortcode, such as ":smile:", when its closing colon is typed.
func (c *completion) typed(r rune) {
	if r == ':' && len(c.List.Items) == 1 {
		c.pick(c.List.Items[0])
	}
}

func (c *completion) pick(s suggestion) {
	caret, _ := c.composer.Selection()
	c.composer.Replace(caret-len(c.word), caret, s.text)
	c.OnPick(s)
}

// buildCompletion connects the source of suggestions and the emoji button.
func (e *Editor) buildCompletion() {
	c := e.Field.Completion
	c.People = func() []chat.Person {
		return slices.DeleteFunc(e.shown.People(), func(p chat.Person) bool {
			return p.Name == e.shown.View.Username && p.Tag == ""
		})
	}
	c.OnPick = func(s suggestion) {
		if s.who == "" {
			e.usedEmoji(s.text)
		}
		e.OnDone()
	}
	e.Field.onMention = func() {
		if e.shown.Opening { // the names are not known yet, so Enter would send instead of completing
			e.WhenCurrent(func() { c.List.set(c.suggest(c.word)) })
		}
	}
	e.Smiley.OnTapped = e.WriteEmoji
}
