package locale

import (
	"bytes"
	"cmp"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"strings"
	"sync"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/language"
)

// translations holds one file for each language, named after its tag. A file is a JSON object that maps each key to a
// text, or to the plural forms of a text. Most keys are the English text itself, so en.json has few entries.
//
//go:embed translations/*.json
var translations embed.FS

// nameKey is the key of the language's name for itself. It comes first in each file, so that it can be read without
// parsing the rest.
const nameKey = "language name"

// files lists the languages, English first.
var files = filesIn(translations)

// file is the file of one language. Its functions read the file on their first call.
type file struct {
	language Language
	name     func() string
	catalog  func() *catalog
}

// filesIn lists the files in the folder translations of fsys, which must include en.json.
func filesIn(fsys fs.FS) []*file {
	english := newFile(fsys, English, nil)
	all := []*file{english}
	names, _ := fs.Glob(fsys, "translations/*.json") // the pattern is valid
	for _, name := range names {
		lang := Language(strings.TrimSuffix(path.Base(name), ".json"))
		if lang != English {
			all = append(all, newFile(fsys, lang, english))
		}
	}
	return all
}

// newFile returns the file of a language. fallback supplies the texts that the file lacks, and may be nil.
func newFile(fsys fs.FS, lang Language, fallback *file) *file {
	read := func() []byte {
		data, err := fs.ReadFile(fsys, "translations/"+string(lang)+".json")
		if err != nil {
			panic(err) // the file is embedded
		}
		return data
	}
	load := func() *catalog {
		c := &catalog{texts: map[string]string{}, plurals: map[string]plurals{}}
		if fallback != nil {
			maps.Copy(c.texts, fallback.catalog().texts)
			maps.Copy(c.plurals, fallback.catalog().plurals)
		}
		if err := c.add(lang, read()); err != nil {
			panic(fmt.Errorf("locale: %s.json: %w", lang, err)) // a test parses every file
		}
		return c
	}
	return &file{
		language: lang,
		name:     sync.OnceValue(func() string { return cmp.Or(nameIn(read()), string(lang)) }),
		catalog:  sync.OnceValue(load),
	}
}

// nameIn parses a file up to the entry of nameKey, and returns its text or "".
func nameIn(data []byte) string {
	d := json.NewDecoder(bytes.NewReader(data))
	_, _ = d.Token() // the opening brace; an error recurs below
	for d.More() {
		key, _ := d.Token()
		var value any
		if d.Decode(&value) != nil {
			break
		}
		if name, ok := value.(string); ok && key == nameKey {
			return name
		}
	}
	return ""
}

func (l Language) file() *file {
	for _, f := range files {
		if f.language == l {
			return f
		}
	}
	return files[0]
}

func (l Language) catalog() *catalog { return l.file().catalog() }

// catalog holds the texts of one language, and the English entries that its file lacks. It is read-only once loaded.
type catalog struct {
	texts   map[string]string // for a text with plural forms, the form "other"
	plurals map[string]plurals
}

// add adds the entries of a file. An empty text counts as missing.
func (c *catalog) add(lang Language, data []byte) error {
	var entries map[string]any
	if err := json.Unmarshal(data, &entries); err != nil {
		return err
	}
	tag := language.Make(string(lang))
	for key, entry := range entries {
		switch entry := entry.(type) {
		case string:
			if entry != "" {
				c.texts[key] = entry
				delete(c.plurals, key)
			}
		case map[string]any:
			forms := formsIn(entry)
			if forms[otherForm] != "" {
				c.texts[key] = forms[otherForm]
				c.plurals[key] = plurals{tag, forms}
			}
		default:
			return fmt.Errorf("%q has neither a text nor plural forms", key)
		}
	}
	return nil
}

func formsIn(entry map[string]any) map[string]string {
	forms := make(map[string]string, len(entry))
	for name, value := range entry {
		if text, _ := value.(string); text != "" {
			forms[name] = text
		}
	}
	return forms
}

// otherForm is the plural form that every language has. It also replaces a missing form.
const otherForm = "other"

// formNames holds the names that the Unicode CLDR gives to the plural forms.
var formNames = [...]string{
	plural.Other: otherForm,
	plural.Zero:  "zero",
	plural.One:   "one",
	plural.Two:   "two",
	plural.Few:   "few",
	plural.Many:  "many",
}

// plurals holds the forms of a text by name, and the language whose rules choose among them.
type plurals struct {
	rules language.Tag
	forms map[string]string
}

// form returns the form for the number n, or "" if it is missing.
func (p plurals) form(n int) string {
	return p.forms[formNames[plural.Cardinal.MatchPlural(p.rules, max(n, -n), 0, 0, 0, 0)]]
}
