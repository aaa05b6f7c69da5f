package locale

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/BurntSushi/toml"
	"golang.org/x/text/language"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func shipped(t *testing.T, lang Language) []byte {
	t.Helper()
	data, err := translations.ReadFile("translations/" + string(lang) + ".json")
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// ownEntries returns the entries of each language's file, without the English fallbacks.
func ownEntries(t *testing.T) map[Language]*catalog {
	t.Helper()
	all := map[Language]*catalog{}
	for _, lang := range Languages() {
		c := &catalog{texts: map[string]string{}, plurals: map[string]plurals{}}
		if err := c.add(lang, shipped(t, lang)); err != nil {
			t.Fatalf("%s.json: %v", lang, err)
		}
		all[lang] = c
	}
	return all
}

// labTexts returns the English texts of the lab: the literals that its page passes to tr, and its teaching material.
func labTexts(t *testing.T) []string {
	t.Helper()
	out := []string{"English"} // the label of the button that selects a language
	call := regexp.MustCompile(`\btr\(\s*("(?:[^"\\]|\\.)*")`)
	names, _ := filepath.Glob("../web/page/lab/words/*.ts")
	for _, name := range names {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, found := range call.FindAllSubmatch(source, -1) {
			text, err := strconv.Unquote(string(found[1]))
			if err != nil {
				t.Fatalf("%s: %s: %v", name, found[1], err)
			}
			out = append(out, text)
		}
	}

	var material struct {
		Lessons    []struct{ Title, Question, Task, Answer string }
		Rules      []struct{ Title, About string }
		Invariants map[string]string
	}
	if _, err := toml.DecodeFile("../lab/catalog.toml", &material); err != nil {
		t.Fatal(err)
	}
	for _, l := range material.Lessons {
		out = append(out, l.Title, l.Question, l.Task, l.Answer)
	}
	for _, r := range material.Rules {
		out = append(out, r.Title, r.About)
	}
	return slices.AppendSeq(out, maps.Values(material.Invariants))
}

var placeholder = regexp.MustCompile(`\{\{\.\w+\}\}`)

func sameBlanks(a, b string) bool {
	inA, inB := placeholder.FindAllString(a, -1), placeholder.FindAllString(b, -1)
	slices.Sort(inA)
	slices.Sort(inB)
	return slices.Equal(inA, inB)
}

// checkText checks the entries of all languages for a key that is no error.
func checkText(t *testing.T, all map[Language]*catalog, key string) {
	t.Helper()
	english, listed := all[English].texts[key]
	englishForms := all[English].plurals[key].forms
	if !listed {
		english = key
	} else if english == key && englishForms == nil {
		t.Errorf("en.json needs no entry for %q", key)
	}
	for lang, c := range all {
		text, listed := c.texts[key]
		if !listed && lang != English {
			t.Errorf("%s.json lacks %q", lang, key)
		}
		if listed && !sameBlanks(text, english) {
			t.Errorf("%s.json: %q has other placeholders than %q", lang, text, english)
		}
		p := c.plurals[key]
		for name, form := range p.forms {
			if !sameBlanks(form, english) && !sameBlanks(form, englishForms[name]) {
				t.Errorf("%s.json: %q has other placeholders than %q", lang, form, english)
			}
		}
		if englishForms == nil {
			continue
		}
		p.rules = language.Make(string(lang))
		if p.forms == nil {
			p.forms = map[string]string{otherForm: text}
		}
		for n := range 200 { // these numbers select every form that whole numbers can have
			if listed && p.form(n) == "" {
				t.Errorf("%s.json: %q lacks the plural form for %d", lang, key, n)
				break
			}
		}
	}
}

func TestEveryTextIsTranslatedAndEveryTranslationIsUsed(t *testing.T) {
	all := ownEntries(t)
	keys := append(texts(t), nameKey, orInErrors, timeInErrors)
	for _, text := range labTexts(t) {
		keys = append(keys, LabPrefix+text)
	}
	for _, key := range keys {
		checkText(t, all, key)
	}

	used := map[string]bool{}
	for _, key := range slices.Concat(keys, checkErrors(t, all)) {
		used[key] = true
	}
	for lang, c := range all {
		for _, key := range slices.Sorted(maps.Keys(c.texts)) {
			if !used[key] {
				t.Errorf("%s.json has %q, which is nowhere shown", lang, key)
			}
		}
	}
}

func TestEachFileHasItsNameFirstAndOneEntryPerLine(t *testing.T) {
	for _, lang := range Languages() {
		lines := strings.Split(strings.TrimSpace(string(shipped(t, lang))), "\n")
		seen := map[string]bool{}
		for i, line := range lines[1 : len(lines)-1] {
			var entry map[string]any
			err := json.Unmarshal([]byte("{"+strings.TrimSuffix(strings.TrimSpace(line), ",")+"}"), &entry)
			if err != nil || len(entry) != 1 {
				t.Fatalf("%s.json:%d is not one entry: %v", lang, i+2, err)
			}
			for key := range entry {
				if seen[key] {
					t.Errorf("%s.json has %q twice", lang, key)
				}
				seen[key] = true
			}
			if !seen[nameKey] {
				t.Fatalf("%s.json does not begin with %q", lang, nameKey)
			}
		}
	}
}

// useFiles replaces the languages with English and the given files for the duration of a test, which must not be parallel.
func useFiles(t *testing.T, byName map[string]string) {
	t.Helper()
	fsys := fstest.MapFS{"translations/en.json": {Data: shipped(t, English)}}
	for name, text := range byName {
		fsys["translations/"+name] = &fstest.MapFile{Data: []byte(text)}
	}
	before := files
	t.Cleanup(func() { files = before })
	files = filesIn(fsys)
}

func TestANewFileIsOfferedUsedAndFallsBackToEnglish(t *testing.T) {
	useFiles(t, map[string]string{
		"pt-BR.json": string(shipped(t, portuguese)),
		"pl.json": `{
			"language name": "Polski",
			",": " ",
			".": ",",
			"02/01/06": "02.01.2006",
			"%s is you.": "{{.1}} to ty.",
			"Cut": "Wytnij",
			"Join": "Dołącz",
			"Send": "",
			"lab|Lessons": "Lekcje",
			"members": {"one": "{{.Count}} osoba", "few": "{{.Count}} osoby", "other": "{{.Count}} osób"}
		}`,
	})
	if got, want := Languages(), []Language{English, "pl", portuguese}; !slices.Equal(got, want) {
		t.Errorf("the languages are %v, want %v", got, want)
	}
	polish := Match("pl-PL")
	explain := func(format string, args ...any) string {
		message, _ := polish.Explain(chat.Errorf(chat.CodeInvalid, format, args...))
		return message
	}
	day := time.Date(2026, 3, 2, 12, 0, 0, 0, time.Local)
	var toolkit map[string]string
	if err := json.Unmarshal(polish.Catalog(), &toolkit); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ got, want string }{
		{polish.Name(), "Polski"},
		{polish.Tr(phrase.Join), "Dołącz"},
		{polish.Members(1), "1 osoba"},
		{polish.Members(22), "22 osoby"},
		{polish.Members(1200), "1 200 osób"},
		{polish.FileSize(1500), "1,5 kB"},
		{polish.ShortTime(day, day.AddDate(1, 0, 0)), "02.03.2026"},
		{explain("%s is you.", "Ana"), "Ana to ty."},
		{polish.Section(LabPrefix)["Lessons"][otherForm], "Lekcje"},
		{toolkit["Cut"], "Wytnij"},

		// The file lacks these.
		{polish.Tr(phrase.Today), "Today"},
		{polish.Tr(phrase.Send), "Send"},
		{polish.Days(1), "1 day"},
		{polish.Days(22), "22 days"},
		{explain("You were removed from this room."), "You were removed from this conversation."},
		{toolkit["file.parent"], "Parent"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}

func TestFindPrefersTheSameRegion(t *testing.T) {
	useFiles(t, map[string]string{"pt-BR.json": "{}", "pt-PT.json": "{}"})
	for tag, want := range map[string]Language{"pt": "pt-BR", "pt-AO": "pt-BR", "pt_AO": "pt-BR", "pt-pt": "pt-PT", "en-GB": English} {
		if got, ok := Find(tag); got != want || !ok {
			t.Errorf("Find(%q) = %q, %t, want %q", tag, got, ok, want)
		}
	}
	if got, ok := Find("de"); got != English || ok {
		t.Errorf(`Find("de") = %q, %t`, got, ok)
	}
}

func TestListingALanguageDoesNotParseItsTexts(t *testing.T) {
	useFiles(t, map[string]string{"es.json": `{"language name": "Español", parsing this would panic`})
	if got := Match("es-MX").Name() + ", " + English.Tr(phrase.Join); got != "Español, Join" {
		t.Errorf("got %q", got)
	}
}
