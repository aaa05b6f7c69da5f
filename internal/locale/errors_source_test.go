package locale

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// The errors of these files and folders, with all below them, can reach the window.
var (
	reachWindow = []string{"api", "chat", "cli/internal/attach", "cli/internal/serve/api.go", "client", "desktop", "gui.go", "internal", "node", "storage", "ui"}
	// But these speak only to programs or to the terminal.
	neverInWindow = []string{"api/apitest", "api/form.go", "api/hook.go", "api/plain.go", "api/plainfile.go", "api/tertulia", "client/bench", "client/terminal", "internal/testing/fakenode"}
)

// usage is a place in the source that gives an error its message or its hint.
type usage struct {
	at     string
	text   ast.Expr
	args   []ast.Expr
	isHint bool
	keyed  bool // Errorf or WithHint keeps the arguments
	scope  scope
}

// scope is where an expression stands.
type scope struct {
	dir string
	fn  *ast.FuncDecl // nil outside of functions
}

type scoped[T ast.Node] struct {
	node  T
	scope scope
}

// source is what the tests need of the program's source. It knows names, not types.
type source struct {
	usages []usage
	calls  map[string][]scoped[*ast.CallExpr] // by the name of the function
	values map[string][]scoped[ast.Expr]      // of constants ("dir name") and fields ("dir .name")
}

func readSource(t *testing.T) *source {
	t.Helper()
	src := &source{calls: map[string][]scoped[*ast.CallExpr]{}, values: map[string][]scoped[ast.Expr]{}}
	tree, fset := os.DirFS("../.."), token.NewFileSet()
	visit := func(name string, d fs.DirEntry, err error) error {
		skip := slices.Contains(neverInWindow, name)
		switch {
		case err != nil:
			return err
		case d.IsDir() && (skip || d.Name() == "testdata"):
			return fs.SkipDir
		case skip || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(fset, name, text, parser.SkipObjectResolution)
		if err == nil {
			src.add(fset, path.Dir(name), file)
		}
		return err
	}
	for _, root := range reachWindow {
		if err := fs.WalkDir(tree, root, visit); err != nil {
			t.Fatal(err)
		}
	}
	return src
}

func (src *source) add(fset *token.FileSet, dir string, file *ast.File) {
	for _, decl := range file.Decls {
		fn, _ := decl.(*ast.FuncDecl)
		in := scope{dir, fn}
		use := func(text ast.Expr, args []ast.Expr, isHint, keyed bool) {
			src.usages = append(src.usages, usage{fset.Position(text.Pos()).String(), text, args, isHint, keyed, in})
		}
		set := func(field, value ast.Expr) {
			if name := lastName(field); name == "Message" || name == "Hint" {
				use(value, nil, name == "Hint", false)
			}
		}
		for n := range ast.Preorder(decl) {
			switch n := n.(type) {
			case *ast.CallExpr:
				name := lastName(n.Fun)
				src.calls[name] = append(src.calls[name], scoped[*ast.CallExpr]{n, in})
				if isOfChat(dir, n.Fun, "Errorf") {
					use(n.Args[1], n.Args[2:], false, true)
				} else if name == "WithHint" {
					use(n.Args[0], n.Args[1:], true, true)
				}
			case *ast.CompositeLit:
				for _, e := range n.Elts {
					if kv, ok := e.(*ast.KeyValueExpr); ok {
						key := dir + " ." + lastName(kv.Key)
						src.values[key] = append(src.values[key], scoped[ast.Expr]{kv.Value, in})
						if dir != "chat" && isOfChat(dir, n.Type, "Error") {
							set(kv.Key, kv.Value)
						}
					}
				}
			case *ast.AssignStmt:
				if dir != "chat" && fn != nil && len(n.Lhs) == len(n.Rhs) && makesError(dir, fn) {
					for i := range n.Lhs {
						set(n.Lhs[i], n.Rhs[i])
					}
				}
			case *ast.GenDecl:
				src.addConstants(n, in)
			}
		}
	}
}

func (src *source) addConstants(decl *ast.GenDecl, in scope) {
	if decl.Tok != token.CONST {
		return
	}
	for _, spec := range decl.Specs {
		v := spec.(*ast.ValueSpec)
		for i, value := range v.Values {
			key := in.dir + " " + v.Names[i].Name
			src.values[key] = append(src.values[key], scoped[ast.Expr]{value, in})
		}
	}
}

func makesError(dir string, fn *ast.FuncDecl) bool {
	for n := range ast.Preorder(fn) {
		if e, ok := n.(ast.Expr); ok && (isOfChat(dir, e, "Error") || isOfChat(dir, e, "Errorf")) {
			return true
		}
	}
	return false
}

func isOfChat(dir string, e ast.Expr, name string) bool {
	if s, ok := e.(*ast.SelectorExpr); ok {
		return lastName(s.X) == "chat" && s.Sel.Name == name
	}
	return dir == "chat" && lastName(e) == name
}

func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}

// texts returns the English texts that e can stand for. It follows constants, fields and the
// parameters of functions. A part that is not known before the program runs is "%s".
func (src *source) texts(e ast.Expr, in scope) []string {
	return src.follow(e, in, map[ast.Expr]bool{})
}

func (src *source) follow(e ast.Expr, in scope, seen map[ast.Expr]bool) (texts []string) {
	if seen[e] {
		return nil
	}
	seen[e] = true
	var from []scoped[ast.Expr]
	switch e := e.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(e.Value); err == nil && text != "" {
			return []string{text}
		}
	case *ast.BinaryExpr:
		part := func(e ast.Expr) string {
			if _, isField := e.(*ast.SelectorExpr); !isField {
				if known := src.follow(e, scope{dir: in.dir}, seen); len(known) == 1 {
					return known[0]
				}
			}
			return "%s"
		}
		return []string{part(e.X) + part(e.Y)}
	case *ast.CallExpr:
		for i, arg := range e.Args {
			if name := lastName(e.Fun); name == "Sprintf" && i == 0 || name == "Or" {
				from = append(from, scoped[ast.Expr]{arg, in})
			}
		}
	case *ast.SelectorExpr:
		if e.Sel.Name != "Message" { // too many types have one
			from = src.values[in.dir+" ."+e.Sel.Name]
		}
	case *ast.Ident:
		from = slices.Concat(src.values[in.dir+" "+e.Name], src.passedAs(e.Name, in))
	}
	for _, v := range from {
		texts = append(texts, src.follow(v.node, v.scope, seen)...)
	}
	return texts
}

func top(dir string) string {
	first, _, _ := strings.Cut(dir, "/")
	return first
}

// passedAs returns what the callers of a function pass as one of its parameters.
func (src *source) passedAs(parameter string, in scope) (passed []scoped[ast.Expr]) {
	if in.fn == nil {
		return nil
	}
	var names []string
	for _, field := range in.fn.Type.Params.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	i := slices.Index(names, parameter)
	for _, call := range src.calls[in.fn.Name.Name] {
		if i >= 0 && len(call.node.Args) >= len(names) && (call.scope.dir == in.dir || in.fn.Name.IsExported() && top(call.scope.dir) == top(in.dir)) {
			passed = append(passed, scoped[ast.Expr]{call.node.Args[i], call.scope})
		}
	}
	return passed
}
