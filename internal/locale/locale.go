// Package locale translates texts and errors, and formats plurals, numbers, dates and lists of names. Each language
// is one file in the folder translations. A [Language] is a plain value, so one process can serve users with different
// languages. The package depends on no UI toolkit or node.
package locale

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

// Language is a supported language, identified by its IETF tag. The zero value and unknown tags behave like English.
// Its methods are safe for concurrent use.
type Language string

// English is the language of the source code, and the fallback for missing translations.
const English Language = "en"

// Portuguese is the tag of Brazilian Portuguese. Only tests need to name it.
const Portuguese Language = "pt-BR"

// Languages returns the supported languages: English, and then the others in the order of their tags.
func Languages() []Language {
	all := make([]Language, len(files))
	for i, f := range files {
		all[i] = f.language
	}
	return all
}

// Find returns the language with the given tag, or else the first one that differs only in its region or script. For
// example, "en-GB" finds English. If there is none, Find returns English and false.
func Find(tag string) (lang Language, ok bool) {
	lang = English
	for _, f := range files {
		if baseOf(string(f.language)) != baseOf(tag) {
			continue
		}
		if strings.EqualFold(string(f.language), tag) {
			return f.language, true
		}
		if !ok {
			lang, ok = f.language, true
		}
	}
	return lang, ok
}

// Match returns the language that [Find] returns for a tag.
func Match(tag string) Language {
	lang, _ := Find(tag)
	return lang
}

// baseOf returns the first part of a tag such as "en-GB" or "en_GB".
func baseOf(tag string) string {
	if end := strings.IndexAny(tag, "-_"); end >= 0 {
		return tag[:end]
	}
	return tag
}

// Name returns the language's name for itself. It does not load the translations, so a menu can cheaply list all languages.
func (l Language) Name() string { return l.file().name() }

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
	c := l.catalog()
	text := cmp.Or(c.plurals[key].form(n), c.texts[key], key)
	return fill(text, blanks)
}

// LabPrefix begins the keys of the lab's texts. It keeps them apart from equal texts of the chat, which may need other
// translations.
const LabPrefix = "lab|"

// Section returns the entries whose keys begin with prefix, for a page that translates in the browser. The keys lose
// the prefix. Each text is a map of its plural forms, in which "other" is always present.
func (l Language) Section(prefix string) map[string]map[string]string {
	c := l.catalog()
	section := map[string]map[string]string{}
	for key, text := range c.texts {
		name, ok := strings.CutPrefix(key, prefix)
		if !ok {
			continue
		}
		forms := map[string]string{otherForm: text}
		maps.Copy(forms, c.plurals[key].forms)
		section[name] = forms
	}
	return section
}

// toolkitTexts lists the keys of Fyne's own texts that the window replaces, such as those in the menu of a text field.
var toolkitTexts = []string{
	"Advanced", "Cancel", "Copy", "Create Folder", "Cut", "Enter filename", "File", "Folder", "New Folder", "Open",
	"Paste", "Quit", "Redo", "Save", "Select all", "Show Hidden Files", "Undo", "file.name", "file.parent",
}

// Catalog returns the translations of the toolkit's own texts, as a message file for Fyne.
func (l Language) Catalog() []byte {
	texts := make(map[string]string, len(toolkitTexts))
	for _, key := range toolkitTexts {
		texts[key] = l.Tr(key)
	}
	data, _ := json.Marshal(texts) // strings always encode
	return data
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
