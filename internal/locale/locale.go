// Package locale translates the texts of package phrase, and formats plurals, numbers, dates and lists of
// names. A [Language] is a plain value, so one process can serve users with different languages. The package
// depends on no UI toolkit or node.
package locale

import (
	"cmp"
	"embed"
	"fmt"
	"io/fs"
	"strings"
	"sync"

	"github.com/nicksnyder/go-i18n/v2/i18n"
	"github.com/nicksnyder/go-i18n/v2/i18n/template"
	"golang.org/x/text/language"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

// Language is a supported language, identified by its IETF tag. The zero value is English. Its methods are
// safe for concurrent use.
type Language string

// The languages.
const (
	English    Language = "en"
	Portuguese Language = "pt-BR"
)

// Match returns the language for a tag such as "pt-PT". It is English if no other fits.
func Match(tag string) Language {
	if code, _, _ := strings.Cut(tag, "-"); code == "pt" {
		return Portuguese
	}
	return English
}

//go:embed translations
var translations embed.FS

// Catalog returns the window's texts in the language, as a message file of go-i18n.
func (l Language) Catalog() []byte {
	name := "translations/en.json"
	if l == Portuguese {
		name = "translations/pt-BR.json"
	}
	data, err := translations.ReadFile(name)
	if err != nil {
		panic(err) // the file is embedded
	}
	return data
}

// catalog holds the translations of one language. It is read-only.
type catalog struct {
	texts   map[string]string // without plural forms
	plurals *i18n.Localizer
}

// Each catalog is read when its language is first used.
var english, portuguese = sync.OnceValue(English.load), sync.OnceValue(Portuguese.load)

func (l Language) catalog() *catalog {
	if l == Portuguese {
		return portuguese()
	}
	return english()
}

func (l Language) load() *catalog {
	bundle := i18n.NewBundle(language.Make(string(l)))
	c := &catalog{texts: make(map[string]string), plurals: i18n.NewLocalizer(bundle, string(l))}
	names, _ := fs.Glob(translations, "translations/*"+string(l)+".json") // the pattern is valid
	for _, name := range names {
		file, err := bundle.LoadMessageFileFS(translations, name)
		if err != nil {
			panic(err) // the file is embedded
		}
		for _, m := range file.Messages {
			c.texts[m.ID] = m.Other
		}
	}
	return c
}

// Args holds the values for the placeholders of a text, by name.
type Args map[string]any

// Tr translates a text of package phrase and fills in its placeholders. It falls back to English if there is
// no translation.
func (l Language) Tr(text string, blanks ...Args) string {
	text = cmp.Or(l.catalog().texts[text], text)
	if len(blanks) == 0 {
		return text
	}
	return fill(text, blanks[0])
}

// fill replaces the {{.Name}} placeholders in text. It avoids text/template, which is too slow for the
// hundreds of calls that a session makes per change.
func fill(text string, blanks Args) string {
	var filled strings.Builder
	filled.Grow(2 * len(text))
	for text != "" {
		before, rest, blank := strings.Cut(text, "{{.")
		name, rest, _ := strings.Cut(rest, "}}")
		filled.WriteString(before)
		if value, ok := blanks[name].(string); ok {
			filled.WriteString(value)
		} else if blank {
			fmt.Fprint(&filled, blanks[name])
		}
		text = rest
	}
	return filled.String()
}

// Plural returns the form of a text that fits the number n.
func (l Language) Plural(key string, n int, blanks Args) string {
	text, _ := l.catalog().plurals.Localize(&i18n.LocalizeConfig{MessageID: key, PluralCount: n, TemplateParser: template.IdentityParser{}}) // missing forms are caught by a test
	return fill(cmp.Or(text, key), blanks)
}

// OrderName returns the label of a room's ordering mode.
func (l Language) OrderName(o chat.Order) string {
	switch o {
	case chat.Lamport:
		return l.Tr(phrase.OrderLamport)
	case chat.Leader:
		return l.Tr(phrase.OrderLeader)
	}
	return string(o)
}

// NotifyName returns the label of a notification level.
func (l Language) NotifyName(n chat.Notify) string {
	switch n {
	case chat.NotifyAll:
		return l.Tr(phrase.AllMessages)
	case chat.NotifyMentions:
		return l.Tr(phrase.Mentions)
	case chat.NotifyNone:
		return l.Tr(phrase.None)
	}
	return string(n)
}
