package locale

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/internal/locale/phrase"
)

// phrases returns the source of package phrase as one file.
func phrases(t *testing.T) *ast.File {
	t.Helper()
	names, _ := filepath.Glob("phrase/*.go")
	all := &ast.File{Name: ast.NewIdent("phrase")}
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		all.Decls = append(all.Decls, file.Decls...)
	}
	return all
}

// texts returns what the window can show: each constant of package phrase, and words of the toolkit.
func texts(t *testing.T) []string {
	t.Helper()
	file := phrases(t)
	out := []string{"Cut", "Paste", "Select all", "Undo", "Redo"}                                                                 // the toolkit's, in the menu of a field
	out = append(out, "Folder", "New Folder", "Create Folder", "Enter filename", "Show Hidden Files", "file.name", "file.parent") // and where files are chosen
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 {
			return true
		}
		literal, ok := spec.Values[0].(*ast.BasicLit)
		if !ok {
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
	parts, _ := fs.Glob(translations, "translations/*"+name+".json")
	var out map[string]any
	for _, part := range parts {
		data, err := translations.ReadFile(part)
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(data, &out); err != nil {
			t.Fatal(err)
		}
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
		t.Fatalf("only %d texts found in package phrase", len(all))
	}
	english := translation(t, "en")
	for _, text := range all {
		if _, listed := english[text]; !listed { // an English text is its own key
			english[text] = text
		}
	}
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

func TestCountsAndDaysInWords(t *testing.T) {
	for n, want := range map[int]string{1: "1 member", 2: "2 members", 1200: "1,200 members"} {
		if got := English.Members(n); got != want {
			t.Errorf("textOfMembers(%d) = %q, want %q", n, got, want)
		}
	}
	day := time.Date(2026, 3, 2, 12, 0, 0, 0, time.Local)
	for now, want := range map[time.Time]string{
		day: "Today", day.AddDate(0, 0, 1): "Yesterday", day.AddDate(0, 1, 0): "Monday, 2 March", day.AddDate(1, 0, 0): "Monday, 2 March 2026",
	} {
		if got := English.Day(day, now); got != want {
			t.Errorf("textOfDay = %q, want %q", got, want)
		}
	}
}

func TestEveryTextIsShownSomewhere(t *testing.T) {
	used := map[string]bool{}
	for _, dir := range []string{"../../ui", ".."} {
		err := filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			source, err := os.ReadFile(name)
			for _, use := range regexp.MustCompile(`\bphrase\.(\w+)`).FindAllSubmatch(source, -1) {
				used[string(use[1])] = true
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	file := phrases(t)
	for n := range ast.Preorder(file) {
		if spec, ok := n.(*ast.ValueSpec); ok && !used[spec.Names[0].Name] {
			t.Errorf("nothing shows %s", spec.Names[0].Name)
		}
	}
}

func TestLanguagesCanBeUsedConcurrently(t *testing.T) {
	var group sync.WaitGroup
	for lang, want := range map[Language]string{English: "Join, 1,200 members", Portuguese: "Entrar, 1.200 membros", "": "Join, 1,200 members"} {
		group.Go(func() {
			for range 100 {
				if got := lang.Tr(phrase.Join) + ", " + lang.Members(1200); got != want {
					t.Errorf("%q says %q, want %q", lang, got, want)
					return
				}
			}
		})
	}
	group.Wait()
}
