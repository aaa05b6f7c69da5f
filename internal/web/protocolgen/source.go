package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strings"
)

// declarations holds Go types by their qualified names, such as "view.Row".
type declarations map[string]*declaration

// declaration is a Go type as its source declares it.
type declaration struct {
	doc       string
	expr      ast.Expr // nil if only constants of the type have been read
	constants []string // the quoted values of its non-empty string constants
}

// addFolder adds the types of a package, without those of its tests.
func (d declarations) addFolder(pkg, folder string) error {
	paths, err := filepath.Glob(filepath.Join(folder, "*.go"))
	if err != nil {
		return err
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err != nil {
			return err
		}
		d.addFile(pkg, file)
	}
	return nil
}

func (d declarations) addFile(pkg string, file *ast.File) {
	for _, decl := range file.Decls {
		group, ok := decl.(*ast.GenDecl)
		if !ok {
			continue
		}
		for _, spec := range group.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				entry := d.entry(pkg + "." + spec.Name.Name)
				entry.doc = group.Doc.Text()
				entry.expr = spec.Type
			case *ast.ValueSpec:
				d.addConstant(pkg, spec)
			}
		}
	}
}

// addConstant records the value of spec, if that is a non-empty string of a type of the package.
func (d declarations) addConstant(pkg string, spec *ast.ValueSpec) {
	typeName, isNamed := spec.Type.(*ast.Ident)
	if !isNamed || len(spec.Values) != 1 {
		return
	}
	value, isLiteral := spec.Values[0].(*ast.BasicLit)
	if isLiteral && value.Kind == token.STRING && value.Value != `""` {
		entry := d.entry(pkg + "." + typeName.Name)
		entry.constants = append(entry.constants, value.Value)
	}
}

// entry returns the declaration with the given name, and creates it if needed.
func (d declarations) entry(name string) *declaration {
	if d[name] == nil {
		d[name] = &declaration{}
	}
	return d[name]
}
