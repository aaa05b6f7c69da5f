package ui

import (
	"embed"
	"strings"
	"sync"

	"github.com/nicksnyder/go-i18n/v2/i18n"
	"golang.org/x/text/language"

	"tertulia/chat"
)

// tongue is a language that has texts, named by its IETF tag. The zero value is English.
// Its methods may be called from any goroutine.
type tongue string

// The languages.
const (
	english    tongue = "en"
	portuguese tongue = "pt-BR"
)

// matchTongue returns the language for a tag such as "pt-PT". It is English if no other fits.
func matchTongue(tag string) tongue {
	if code, _, _ := strings.Cut(tag, "-"); code == "pt" {
		return portuguese
	}
	return english
}

//go:embed translations
var translations embed.FS

// catalog returns all texts of the language, as a message file of go-i18n.
func (l tongue) catalog() []byte {
	name := "translations/en.json"
	if l == portuguese {
		name = "translations/pt-BR.json"
	}
	data, err := translations.ReadFile(name)
	if err != nil {
		panic(err) // the file is part of the program
	}
	return data
}

// localizers are read only. Each is made when its language is first used.
var localizers = map[tongue]func() *i18n.Localizer{
	english:    sync.OnceValue(english.load),
	portuguese: sync.OnceValue(portuguese.load),
}

func (l tongue) load() *i18n.Localizer {
	bundle := i18n.NewBundle(language.Make(string(l)))
	bundle.MustParseMessageFileBytes(l.catalog(), string(l)+".json")
	return i18n.NewLocalizer(bundle, string(l))
}

// args fill the blanks of a text, by name.
type args map[string]any

// translate returns a text of package phrase in the language, with its blanks filled.
// A text that the language lacks stays English.
func (l tongue) translate(text string, blanks ...args) string {
	c := &i18n.LocalizeConfig{DefaultMessage: &i18n.Message{ID: text, Other: text}}
	if len(blanks) > 0 {
		c.TemplateData = blanks[0]
	}
	return l.localize(c, text)
}

// inflect returns the form of a text that fits the number n.
func (l tongue) inflect(key string, n int, blanks args) string {
	return l.localize(&i18n.LocalizeConfig{MessageID: key, PluralCount: n, TemplateData: blanks}, key)
}

func (l tongue) localize(c *i18n.LocalizeConfig, fallback string) string {
	localizer, known := localizers[l]
	if !known {
		localizer = localizers[english]
	}
	text, err := localizer().Localize(c)
	if err != nil && text == "" {
		return fallback
	}
	return text
}

// orderName names an order of a room.
func orderName(o chat.Order) string {
	switch o {
	case chat.Lamport:
		return tr(textOrderLamport)
	case chat.Leader:
		return tr(textOrderLeader)
	}
	return string(o)
}

// notifyName names a choice of the messages that a person is told of.
func notifyName(n chat.Notify) string {
	switch n {
	case chat.NotifyAll:
		return tr(textAllMessages)
	case chat.NotifyMentions:
		return tr(textMentions)
	case chat.NotifyNone:
		return tr(textNone)
	}
	return string(n)
}
