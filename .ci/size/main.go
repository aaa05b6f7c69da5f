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

// An item is a package, type, function or file with its measured size.
type item struct {
	name string
	size int
}

// tree holds the statistics of a source tree. Generated code is excluded unless noted.
type tree struct {
	written, generated int // line counts
	fset               *token.FileSet
	packages           map[string]*pkg // keyed by directory
	methods, private   map[string]int  // counts of all and of unexported methods, by type
	functions          []item          // functions longer than longFunction
	files              []item          // files longer than longFile
	messages           []string        // types that hold message text, including generated types
}

func main() {
	dir := "."
	if len(os.Args) > 1 {
		dir = os.Args[1]
	}
	t := tree{
		fset:     token.NewFileSet(),
		packages: map[string]*pkg{},
		methods:  map[string]int{},
		private:  map[string]int{},
	}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isHiddenDir := d.IsDir() && strings.HasPrefix(d.Name(), ".")
		if isHiddenDir && path != dir {
			return fs.SkipDir
		}
		if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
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

// read adds the file at path to the statistics. name is the same path, relative to the root of the tree.
func (t *tree) read(path, name string) error {
	source, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	file, err := parser.ParseFile(t.fset, path, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	dir := filepath.Dir(name)
	lines := bytes.Count(source, []byte("\n"))
	isGenerated := ast.IsGenerated(file)
	if isGenerated {
		t.generated += lines
	} else {
		t.addFile(name, file, lines)
	}
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.GenDecl:
			t.addMessageTypes(dir, d)
		case *ast.FuncDecl:
			if !isGenerated {
				t.addFunction(dir, d)
			}
		}
	}
	return nil
}

// addFile adds a handwritten file to its package, and lists the file if it is long.
func (t *tree) addFile(name string, file *ast.File, lines int) {
	t.written += lines
	dir := filepath.Dir(name)
	p := cmp.Or(t.packages[dir], &pkg{})
	p.lines += lines
	p.files = append(p.files, file)
	t.packages[dir] = p
	if lines > longFile {
		t.files = append(t.files, item{name, lines})
	}
}

// addMessageTypes lists the types in a declaration that hold message text.
func (t *tree) addMessageTypes(dir string, d *ast.GenDecl) {
	for _, spec := range d.Specs {
		if s, ok := spec.(*ast.TypeSpec); ok && holdsMessageText(s.Type) {
			t.messages = append(t.messages, dir+"."+s.Name.Name)
		}
	}
}

// addFunction counts a method for its type, and lists a function or method if it is long.
func (t *tree) addFunction(dir string, d *ast.FuncDecl) {
	name := d.Name.Name
	if d.Recv != nil {
		owner := receiver(d.Recv.List[0].Type)
		t.methods[dir+"."+owner]++
		if !d.Name.IsExported() {
			t.private[dir+"."+owner]++
		}
		name = owner + "." + name
	}
	lines := t.fset.Position(d.End()).Line - t.fset.Position(d.Pos()).Line + 1
	if lines > longFunction {
		t.functions = append(t.functions, item{dir + "." + name, lines})
	}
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

// holdsMessageText reports whether e is a struct type with a field for message text, plain or encrypted.
func holdsMessageText(e ast.Expr) bool {
	s, ok := e.(*ast.StructType)
	if !ok {
		return false
	}
	textFields := []string{"Text", "Body", "Plain", "Payload", "Run", "Entries"}
	for _, field := range s.Fields.List {
		for _, name := range field.Names {
			if slices.Contains(textFields, name.Name) {
				return true
			}
		}
	}
	return false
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
		inCycle := p.largestCycle(t.fset)
		packages[i].name = fmt.Sprintf("%-28s %3d of %d files in one cycle", x.name, inCycle, len(p.files))
	}
	printList("packages with most lines", packages)
	printList("types with most methods", largest(t.methods, 5))
	printList("types with most private methods", largest(t.private, 10))
	printList(fmt.Sprintf("functions over %d lines", longFunction), t.functions)
	printList(fmt.Sprintf("files over %d lines", longFile), t.files)
	fmt.Printf("\n%d types that hold the words of a message\n  %s\n", len(t.messages), strings.Join(t.messages, "\n  "))
}

// largest returns the n items of the greatest size.
func largest(sizes map[string]int, n int) []item {
	var items []item
	for name, size := range sizes {
		items = append(items, item{name, size})
	}
	slices.SortFunc(items, bySize)
	return items[:min(n, len(items))]
}

func printList(title string, items []item) {
	slices.SortFunc(items, bySize)
	fmt.Printf("\n%d %s\n", len(items), title)
	for _, x := range items {
		fmt.Printf("%6d  %s\n", x.size, x.name)
	}
}

// bySize orders the largest item first, and items of equal size by name.
func bySize(a, b item) int {
	return cmp.Or(cmp.Compare(b.size, a.size), strings.Compare(a.name, b.name))
}
