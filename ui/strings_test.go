package ui

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/lang"
)

// texts returns what the window can show: each constant of strings.go named text… or
// plural…, and words of the toolkit.
func texts(t *testing.T) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "strings.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	out := []string{"Cut", "Paste", "Select all", "Undo", "Redo"}                                                                 // the toolkit's, in the menu of a field
	out = append(out, "Folder", "New Folder", "Create Folder", "Enter filename", "Show Hidden Files", "file.name", "file.parent") // and where files are chosen
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 || strings.HasSuffix(spec.Names[0].Name, "Fallback") {
			return true
		}
		name := spec.Names[0].Name
		literal, ok := spec.Values[0].(*ast.BasicLit)
		if !ok || !strings.HasPrefix(name, "text") && !strings.HasPrefix(name, "plural") {
			return true
		}
		text, err := strconv.Unquote(literal.Value)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, text)
		return true
	})
	for d := time.Sunday; d <= time.Saturday; d++ {
		out = append(out, d.String())
	}
	for m := time.January; m <= time.December; m++ {
		out = append(out, m.String())
	}
	return out
}

func translation(t *testing.T, name string) map[string]any {
	t.Helper()
	data, err := translations.ReadFile("translations/" + name + ".json")
	if err != nil {
		t.Fatal(err)
	}
	var out map[string]any
	if err := json.Unmarshal(data, &out); err != nil {
		t.Fatal(err)
	}
	return out
}

// blanks lists what a text has to be filled with.
func blanks(v any) []string {
	field := regexp.MustCompile(`\{\{\.\w+\}\}`)
	switch v := v.(type) {
	case string:
		out := field.FindAllString(v, -1)
		slices.Sort(out)
		return out
	case map[string]any:
		return append(append([]string{}, blanks(v["one"])...), blanks(v["other"])...)
	}
	return []string{"neither a text nor its plural forms"}
}

func TestEveryTextIsInBothLanguages(t *testing.T) {
	all := texts(t)
	if len(all) < 100 {
		t.Fatalf("only %d texts found in strings.go", len(all))
	}
	english := translation(t, "en")
	for name, file := range map[string]map[string]any{"en": english, "pt-BR": translation(t, "pt-BR")} {
		for _, text := range all {
			if v, ok := file[text]; !ok || v == "" {
				t.Errorf("%s.json lacks %q", name, text)
			} else if got, want := blanks(v), blanks(english[text]); !slices.Equal(got, want) {
				t.Errorf("%s.json: %q has the blanks %v, want %v", name, text, got, want)
			}
		}
		for key := range file {
			if !slices.Contains(all, key) {
				t.Errorf("%s.json has %q, which is nowhere shown", name, key)
			}
		}
	}
	for key, text := range english {
		if s, ok := text.(string); ok && s != key {
			t.Errorf("en.json says %q for %q", s, key)
		}
	}
}

func TestEveryTextIsShownSomewhere(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	uses := map[string]int{} // of an identifier, where it is declared included
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if id, ok := n.(*ast.Ident); ok {
				uses[id.Name]++
			}
			return true
		})
	}
	for name, n := range uses {
		if n == 1 && (strings.HasPrefix(name, "text") || strings.HasPrefix(name, "plural")) {
			t.Errorf("nothing shows %s", name)
		}
	}
}

func TestTheMenuOfAFieldSpeaksTheChosenLanguage(t *testing.T) {
	inPortuguese(t)
	if got := lang.L("Cut") + ", " + lang.L("Select all"); got != "Recortar, Selecionar tudo" {
		t.Errorf("the toolkit says %q", got)
	}
}

func TestCountsAndDaysInWords(t *testing.T) {
	for n, want := range map[int]string{1: "1 member", 2: "2 members", 1200: "1,200 members"} {
		if got := textOfMembers(n); got != want {
			t.Errorf("textOfMembers(%d) = %q, want %q", n, got, want)
		}
	}
	day := time.Date(2026, 3, 2, 12, 0, 0, 0, time.Local)
	for now, want := range map[time.Time]string{
		day: "Today", day.AddDate(0, 0, 1): "Yesterday", day.AddDate(0, 1, 0): "Monday, 2 March", day.AddDate(1, 0, 0): "Monday, 2 March 2026",
	} {
		if got := textOfDay(day, now); got != want {
			t.Errorf("textOfDay = %q, want %q", got, want)
		}
	}
}

func TestEveryChoiceHasAName(t *testing.T) {
	var all []any
	all = append(all, anys(allLanguages)...)
	all = append(all, anys(allLooks)...)
	all = append(all, anys(allTextSizes)...)
	all = append(all, anys(allAccents)...)
	all = append(all, anys(allAlerts)...)
	for _, choice := range all {
		if choiceNames[choice] == "" {
			t.Errorf("%T %v has none", choice, choice)
		}
	}
}

func anys[T any](values []T) (out []any) {
	for _, v := range values {
		out = append(out, v)
	}
	return out
}

func TestEveryChoiceOfARoomHasAName(t *testing.T) {
	for _, n := range notifies {
		if notifyName(n) == string(n) {
			t.Errorf("%q has none", n)
		}
	}
	for _, o := range allOrders {
		if orderName(o) == string(o) {
			t.Errorf("%q has none", o)
		}
	}
}
