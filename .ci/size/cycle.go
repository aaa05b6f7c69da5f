package main

import (
	"go/ast"
	"go/token"
	"go/types"
)

// pkg holds the non-generated code of one directory, ignoring build constraints.
type pkg struct {
	lines int
	files []*ast.File
}

// cycle returns the size of the largest set of files that all depend on each other, or 0.
func (p *pkg) cycle(set *token.FileSet) int {
	// Imports stay unresolved: only the package's own names matter.
	info := types.Info{Uses: make(map[*ast.Ident]types.Object)}
	config := types.Config{Error: func(error) {}}
	_, _ = config.Check("", set, p.files, &info)

	type use struct{ from, to *token.File }
	reaches := make(map[use]bool)
	for name, object := range info.Uses {
		reaches[use{set.File(name.Pos()), set.File(object.Pos())}] = true
	}
	var files []*token.File
	for _, f := range p.files {
		files = append(files, set.File(f.Pos()))
	}
	for _, via := range files { // Warshall's transitive closure
		for _, from := range files {
			for _, to := range files {
				if reaches[use{from, via}] && reaches[use{via, to}] {
					reaches[use{from, to}] = true
				}
			}
		}
	}
	most := 0
	for _, a := range files {
		others := 0
		for _, b := range files {
			if a != b && reaches[use{a, b}] && reaches[use{b, a}] {
				others++
			}
		}
		if others > 0 {
			most = max(most, others+1)
		}
	}
	return most
}
