// Command size reports the size of a Go source tree, excluding tests, and lists its largest packages, types,
// functions and files:
//
//	go run ./.ci/size [DIR]
package main

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Line counts above which a function or file is reported.
const (
	longFunction = 60
	longFile     = 500
)

// A thing is a package, type, function or file with its measured size.
type thing struct {
	name string
	size int
}

// tree holds the statistics of a source tree. Generated code is excluded unless noted.
type tree struct {
	written, generated int // line counts
	set                *token.FileSet
	packages           map[string]*pkg // keyed by directory
	methods, private   map[string]int  // counts of all and of unexported methods, by type
	functions          []thing         // functions longer than longFunction
	files              []thing         // files longer than longFile
	messages           []string        // types that hold message text, including generated types
}

func main() {
	dir := "."
	if len(os.Args) > 1 {
		dir = os.Args[1]
	}
	t := tree{set: token.NewFileSet(), packages: map[string]*pkg{}, methods: map[string]int{}, private: map[string]int{}}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != dir && strings.HasPrefix(d.Name(), "."):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		name, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		return t.read(path, name)
	})
	if err != nil {
		log.Fatal(err)
	}
	t.print()
}

// read adds one file to the statistics.
func (t *tree) read(path, name string) error {
	source, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	file, err := parser.ParseFile(t.set, path, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	dir := filepath.Dir(name)
	lines, generated := bytes.Count(source, []byte("\n")), ast.IsGenerated(file)
	if generated {
		t.generated += lines
	} else {
		t.written += lines
		p := cmp.Or(t.packages[dir], &pkg{})
		p.lines, p.files, t.packages[dir] = p.lines+lines, append(p.files, file), p
		if lines > longFile {
			t.files = append(t.files, thing{name, lines})
		}
	}
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				if s, ok := spec.(*ast.TypeSpec); ok && holdsWords(s.Type) {
					t.messages = append(t.messages, dir+"."+s.Name.Name)
				}
			}
		case *ast.FuncDecl:
			if generated {
				continue
			}
			name := d.Name.Name
			if d.Recv != nil {
				owner := receiver(d.Recv.List[0].Type)
				t.methods[dir+"."+owner]++
				if !d.Name.IsExported() {
					t.private[dir+"."+owner]++
				}
				name = owner + "." + name
			}
			if n := t.set.Position(d.End()).Line - t.set.Position(d.Pos()).Line + 1; n > longFunction {
				t.functions = append(t.functions, thing{dir + "." + name, n})
			}
		}
	}
	return nil
}

// receiver names the type that a method belongs to.
func receiver(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.StarExpr:
		return receiver(e.X)
	case *ast.IndexExpr:
		return receiver(e.X)
	case *ast.Ident:
		return e.Name
	}
	return "?"
}

// holdsWords reports whether e is a struct type with a field for message text, plain or encrypted.
func holdsWords(e ast.Expr) bool {
	s, ok := e.(*ast.StructType)
	return ok && slices.ContainsFunc(s.Fields.List, func(f *ast.Field) bool {
		return slices.ContainsFunc(f.Names, func(n *ast.Ident) bool {
			return slices.Contains([]string{"Text", "Body", "Plain", "Payload", "Run", "Entries"}, n.Name)
		})
	})
}

func (t *tree) print() {
	fmt.Printf("%d lines written, %d generated\n", t.written, t.generated)
	lines := make(map[string]int)
	for dir, p := range t.packages {
		lines[dir] = p.lines
	}
	packages := largest(lines, 20)
	for i, x := range packages {
		p := t.packages[x.name]
		packages[i].name = fmt.Sprintf("%-28s %3d of %d files in one cycle", x.name, p.cycle(t.set), len(p.files))
	}
	show("packages with most lines", packages)
	show("types with most methods", largest(t.methods, 5))
	show("types with most private methods", largest(t.private, 10))
	show(fmt.Sprintf("functions over %d lines", longFunction), t.functions)
	show(fmt.Sprintf("files over %d lines", longFile), t.files)
	fmt.Printf("\n%d types that hold the words of a message\n  %s\n", len(t.messages), strings.Join(t.messages, "\n  "))
}

// largest returns the n things of the greatest size.
func largest(sizes map[string]int, n int) []thing {
	var things []thing
	for name, size := range sizes {
		things = append(things, thing{name, size})
	}
	slices.SortFunc(things, bySize)
	return things[:min(n, len(things))]
}

func show(title string, things []thing) {
	slices.SortFunc(things, bySize)
	fmt.Printf("\n%d %s\n", len(things), title)
	for _, x := range things {
		fmt.Printf("%6d  %s\n", x.size, x.name)
	}
}

func bySize(a, b thing) int {
	return cmp.Or(cmp.Compare(b.size, a.size), strings.Compare(a.name, b.name))
}
