package mutant

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// hooked lists the packages that contain mutants.
var hooked = []string{"election", "ordering/control", "ordering/dag", "ordering/lamport", "ordering/linear", "ordering/room", "ordering/sequencer"}

// constructors lists the functions that take a Mutant. It is their last parameter, and is called m.
var constructors = []string{"dag.New", "dag.newMembership", "lamport.NewChange"}

func TestMutantComparisonsAppearOnlyInHookCode(t *testing.T) { checkProgram(t, comparesOutsideHooks) }

// The program only ever copies one Mutant to another, so all of them keep the zero value, None, whatever the
// input is. The test reads the source of all platforms and build tags.
func TestNoFlagSettingOrMessageCanEnableAMutant(t *testing.T) { checkProgram(t, mayEnable) }

func TestMutantSourceChecksDetectSampleViolations(t *testing.T) {
	for _, c := range []struct {
		rule      rule
		file, src string
	}{
		{comparesOutsideHooks, "election/x.go", `var _ = cfg.Mutant != ""`},
		{comparesOutsideHooks, "election/x.go", `var _ = m == mutant.AsksOnce`},
		{comparesOutsideHooks, "election/x.go", `func f() { m := cfg.Mutant }`},
		{mayEnable, "cli/x.go", `import "tertulia/ordering/sim"`},
		{mayEnable, "cli/x.go", `import "tertulia/ordering/mutant"`},
		{mayEnable, "cli/x.go", `func f() { flag.StringVar((*string)(&cfg.Mutant), "", "", "") }`},
		{mayEnable, "node/x.go", `var _ = room.Config{Mutant: "no-seal"}`},
		{mayEnable, "node/x.go", `import core "tertulia/ordering/room"; type settings struct{ core.Config }`},
		{mayEnable, "node/x.go", `import "tertulia/ordering/dag"; var _ = dag.New(id, "no-heir")`},
		{mayEnable, "election/x.go", `import "encoding/json"`},
		{mayEnable, "election/x.go", `var _ = Config{self, 0, 0, "x"}`},
		{mayEnable, "election/x.go", `type message struct{ Mutant mutant.Mutant }`},
		{mayEnable, "election/mutants.go", `func f() { cfg.Mutant = mutant.AsksOnce }`},
	} {
		if len(violations(t, c.rule, c.file, "package p; "+c.src)) == 0 {
			t.Errorf("%s: not found: %s", c.file, c.src)
		}
	}
}

// A rule reports whether a syntax node is forbidden at its site.
type rule func(*site, ast.Node) bool

func comparesOutsideHooks(s *site, n ast.Node) bool {
	sel, ok := n.(*ast.SelectorExpr)
	if !ok || path.Base(s.file) == "mutants.go" {
		return false
	}
	if name, ok := strings.CutPrefix(s.name(sel), "mutant."); ok {
		return name != "Mutant"
	}
	if !isMutantField(sel) {
		return false
	}
	switch p := s.parent.(type) { // the field may only be passed on
	case *ast.KeyValueExpr:
		return !isMutantField(p.Key)
	case *ast.CallExpr:
		return !slices.Contains(constructors, s.name(p.Fun))
	case *ast.AssignStmt:
		return !slices.Contains(p.Lhs, ast.Expr(sel))
	}
	return true
}

func mayEnable(s *site, n ast.Node) bool {
	inCore := slices.Contains(hooked, path.Dir(s.file))
	switch n := n.(type) {
	case *ast.ImportSpec:
		banned := []string{"tertulia/ordering/mutant"}
		if inCore { // these packages can set a field without naming it
			banned = []string{"reflect", "unsafe", "encoding/json", "encoding/gob", "encoding/xml"}
		}
		return slices.Contains(append(banned, "tertulia/ordering/sim"), strings.Trim(n.Path.Value, `"`))
	case *ast.Ident:
		return !inCore && isMutantField(n)
	case *ast.UnaryExpr:
		return isMutantField(n.X)
	case *ast.KeyValueExpr:
		return isMutantField(n.Key) && !s.isCopy(n.Value)
	case *ast.AssignStmt:
		for i, left := range n.Lhs {
			if s.isCopy(left) && (len(n.Lhs) != len(n.Rhs) || !s.isCopy(n.Rhs[i])) {
				return true
			}
		}
	case *ast.CallExpr:
		return slices.Contains(constructors, s.name(n.Fun)) && !s.isCopy(n.Args[len(n.Args)-1])
	case *ast.CompositeLit:
		if isConfig(s.name(n.Type)) && len(n.Elts) > 0 {
			_, keyed := n.Elts[0].(*ast.KeyValueExpr)
			return !keyed
		}
	case *ast.SelectorExpr:
		if s.name(n) == "mutant.Mutant" { // no conversion, and no field in a message
			_, field := s.parent.(*ast.Field)
			return !field || !isConfig(s.decl) && !slices.Contains(constructors, s.decl) && s.decl != "dag.membership" && s.decl != "lamport.Change"
		}
		// A Config must not be part of a type that could be decoded. The node builds its Env in code.
		_, literal := s.parent.(*ast.CompositeLit)
		return !inCore && isConfig(s.name(n)) && !literal && s.decl != "replica.Env"
	}
	return false
}

// A site is the context of a syntax node.
type site struct {
	file    string
	aliases map[string]string // package names by import alias
	decl    string            // the enclosing function or type, as "package.Name"
	parent  ast.Node
}

// name returns e as "package.Name", or "" if e is not a name.
func (s *site) name(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return path.Base(path.Dir(s.file)) + "." + e.Name
	case *ast.SelectorExpr:
		if pkg, ok := s.aliases[types.ExprString(e.X)]; ok {
			return pkg + "." + e.Sel.Name
		}
		return types.ExprString(e)
	}
	return ""
}

// isCopy reports whether e is an existing Mutant: a field, or the parameter of a constructor.
func (s *site) isCopy(e ast.Expr) bool {
	return isMutantField(e) || slices.Contains(constructors, s.decl) && types.ExprString(e) == "m"
}

func isMutantField(e ast.Expr) bool {
	e = ast.Unparen(e)
	if sel, ok := e.(*ast.SelectorExpr); ok {
		e = sel.Sel
	}
	id, ok := e.(*ast.Ident)
	return ok && strings.EqualFold(id.Name, "mutant")
}

func isConfig(name string) bool {
	pkg, ok := strings.CutSuffix(name, ".Config")
	return ok && slices.ContainsFunc(hooked, func(dir string) bool { return path.Base(dir) == pkg })
}

func violations(t *testing.T, forbidden rule, name, src string) (found []token.Position) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, src, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	s := &site{file: name, aliases: make(map[string]string)}
	for _, imp := range file.Imports {
		if imp.Name != nil {
			s.aliases[imp.Name.Name] = path.Base(strings.Trim(imp.Path.Value, `"`))
		}
	}
	for _, decl := range file.Decls {
		s.decl = ""
		ast.PreorderStack(decl, []ast.Node{file}, func(n ast.Node, stack []ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				s.decl = s.name(n.Name)
			case *ast.TypeSpec:
				s.decl = s.name(n.Name)
			}
			if s.parent = stack[len(stack)-1]; forbidden(s, n) {
				found = append(found, fset.Position(n.Pos()))
			}
			return true
		})
	}
	return found
}

// checkProgram applies a rule to the module's source, except for tests, the simulator, this package and
// package lab. The import rules in internal/repocheck keep package lab away from real nodes.
func checkProgram(t *testing.T, forbidden rule) {
	tree, hookFiles := os.DirFS("../.."), 0
	err := fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case d.IsDir() && (d.Name()[0] == '.' || d.Name() == "node_modules" || d.Name() == "testdata" || name == "ordering/sim" || name == "ordering/mutant"):
			return fs.SkipDir
		case path.Ext(name) != ".go" || path.Dir(name) == "internal/lab" || strings.HasSuffix(name, "_test.go"):
			return nil
		case d.Name() == "mutants.go":
			hookFiles++
		}
		src, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		for _, at := range violations(t, forbidden, name, string(src)) {
			t.Errorf("%s: %s", at, strings.TrimSpace(strings.Split(string(src), "\n")[at.Line-1]))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if hookFiles != len(hooked) {
		t.Errorf("found %d files named mutants.go, want one in each of %v", hookFiles, hooked)
	}
}
