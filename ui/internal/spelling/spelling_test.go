//nolint:misspell // the misspelt words are the test data
package spelling

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// debian returns a checker that uses Debian's dictionaries.
func debian(t *testing.T, languages ...string) *Checker {
	t.Helper()
	c := New([]string{"/usr/share/hunspell"}, languages)
	if !HasLibrary() || slices.ContainsFunc(c.Dictionaries(), func(d Dictionary) bool { return !d.Installed() }) {
		testenv.Lacks(t, "libhunspell-1.7-0, hunspell-en-us and hunspell-pt-br are needed")
	}
	return c
}

func folderWith(t *testing.T, files map[string]string) []string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return []string{filepath.Join(dir, "missing"), dir}
}

func TestWordIsAcceptedIfAnyDictionaryContainsIt(t *testing.T) {
	c := debian(t, "en_US.UTF-8", "pt-BR")
	for word := range strings.FieldsSeq("ok Ok received Walking doesn't doesn’t well-known corações falávamos dá-lo Escolha-os ex-presidente VOCÊ voce\u0302 привет שלום 你好") {
		if c.Misspelt(word) {
			t.Errorf("%q is taken for misspelt", word)
		}
	}
	for word, want := range map[string]string{"recieve": "receive", "Teh": "The", "voce": "você", "excessão": "exceção", "coracao": "coração"} {
		if got := c.Suggest(word); !c.Misspelt(word) || !slices.Contains(got, want) || len(got) > maxSuggestions {
			t.Errorf("%q: misspelt = %t, suggestions %q, want %q among them", word, c.Misspelt(word), got, want)
		}
	}
	if got := c.Suggest("qqqxxxzzzqqq"); len(got) > 0 {
		t.Errorf("nonsense has the suggestions %q", got)
	}
}

func TestDictionariesInOlderEncodingsWork(t *testing.T) {
	debian(t)
	c := New(folderWith(t, map[string]string{
		"de_DE.aff": "SET ISO8859-1\nTRY \xfc\n", "de_DE.dic": "1\ngr\xfcn\n",
		"bg_BG.aff": "SET microsoft-cp1251\n", "bg_BG.dic": "1\n\xe4\xe0\n",
	}), []string{"de_DE@euro", "bg"})
	runtime.GC()
	if c.Misspelt("grün") || c.Misspelt("да") || !c.Misspelt("дъ") || !c.Misspelt("łąka") {
		t.Error("words are not converted to the dictionary's encoding")
	}
	if got := c.Suggest("grun"); !slices.Equal(got, []string{"grün"}) {
		t.Errorf("the suggestions are %q", got)
	}
}

func TestEachLanguageGetsTheNearestUsableDictionary(t *testing.T) {
	files := map[string]string{"pt_BR.dic": "1\na\n", "fr_FR.aff": "\n", "fr_FR.dic": ""} // neither is usable
	for _, name := range []string{"en_AU", "en_GB", "en_US", "es"} {
		files[name+".aff"], files[name+".dic"] = "\n", "1\na\n"
	}
	folders := folderWith(t, files)
	for languages, want := range map[string]string{
		"en_GB.UTF-8:en": "en_GB", "en_IN": "en_US", "C.UTF-8::POSIX:../x:ja_JP:es_MX": "es_", "fr_FR:pt-BR": "hunspell-fr hunspell-pt-br",
		"nb_NO:fa_IR:de_LU:fi_FI": "hunspell-no myspell-fa hunspell-de-de ",
	} {
		var got []string
		for _, d := range New(folders, strings.Split(languages, ":")).Dictionaries() {
			if d.Installed() {
				got = append(got, d.Language+"_"+d.Region)
			} else {
				got = append(got, d.Package())
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %q", languages, got, want)
		}
	}
	if New(folders, []string{"pt-BR"}).Misspelt("qqq") {
		t.Error("a word is misspelt without a dictionary")
	}
}

func TestAbbreviationsAndWordsWithMiddleDotAreNotFlagged(t *testing.T) {
	debian(t)
	c := New(folderWith(t, map[string]string{"ca.aff": "SET UTF-8\n", "ca.dic": "3\nDra.\ncol·legi\nfi\n"}), []string{"ca"})
	var wrong []string
	for _, w := range Words("Dra. col·legi fi. Dra fii.", nil) {
		if c.Misspelt(w.Checked()) {
			wrong = append(wrong, w.Text)
		}
	}
	if !slices.Equal(wrong, []string{"Dra", "fii"}) {
		t.Errorf("%q are taken for misspelt", wrong)
	}
}

func TestOnlyProseIsChecked(t *testing.T) {
	for text, want := range map[string]string{
		"**Helo**, it's (well-knwn) and/or 'so'...":                       "Helo it's well-knwn and or so",
		"see https://exmple.org/pth, ana@exmple.org or exmple.org":        "see or",
		"hi @Ana Mraia and @bobb":                                         "hi and",
		"`cde` in\n```go\nfnc\n```\n> qoted\n- __itm__":                   "in qoted itm",
		"3rd x86 #tagg /cmd :smle: snake_cse fle.txt a ~/src/prj C:\\dir": "",
		"\tone\u200b two 🙂três\u202e ℹ️":                                  "one two três",
		strings.Repeat("a", maxWordBytes+1):                               "",
	} {
		var got []string
		for _, w := range Words(text, []string{"Ana Mraia"}) {
			if got = append(got, w.Text); text[w.From:w.To] != w.Text {
				t.Errorf("%q: %q is placed at %q", text, w.Text, text[w.From:w.To])
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func BenchmarkWordsOfTheLongestMessage(b *testing.B) {
	text := strings.Repeat("some **wrds** and mroe. ", 680)
	for b.Loop() {
		Words(text, nil)
	}
}
