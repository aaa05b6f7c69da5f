package locale

import (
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

const portuguese Language = "pt-BR"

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
	out := slices.Clone(toolkitTexts)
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

func TestMemberCountsAndRelativeDaysAreFormatted(t *testing.T) {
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
	for lang, want := range map[Language]string{English: "Join, 1,200 members", portuguese: "Entrar, 1.200 membros", "": "Join, 1,200 members"} {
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
