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

// largestCycle returns the size of the largest set of files that all depend on each other, or 0.
func (p *pkg) largestCycle(fset *token.FileSet) int {
	var files []*token.File
	for _, f := range p.files {
		files = append(files, fset.File(f.Pos()))
	}
	reaches := p.dependencies(fset)
	closeTransitively(reaches, files)
	most := 0
	for _, a := range files {
		others := 0
		for _, b := range files {
			isMutual := reaches[dependency{a, b}] && reaches[dependency{b, a}]
			if a != b && isMutual {
				others++
			}
		}
		if others > 0 {
			most = max(most, others+1)
		}
	}
	return most
}

// dependency means that the file from uses a name that the file to declares.
type dependency struct{ from, to *token.File }

// dependencies returns the direct dependencies between the files of the package.
func (p *pkg) dependencies(fset *token.FileSet) map[dependency]bool {
	// Imports stay unresolved, and the resulting errors are ignored: only the package's own names matter.
	info := types.Info{Uses: make(map[*ast.Ident]types.Object)}
	config := types.Config{Error: func(error) {}}
	_, _ = config.Check("", fset, p.files, &info)

	direct := make(map[dependency]bool)
	for name, object := range info.Uses {
		direct[dependency{from: fset.File(name.Pos()), to: fset.File(object.Pos())}] = true
	}
	return direct
}

// closeTransitively adds the indirect dependencies between files to reaches, using Warshall's algorithm.
func closeTransitively(reaches map[dependency]bool, files []*token.File) {
	for _, via := range files {
		for _, from := range files {
			for _, to := range files {
				if reaches[dependency{from, via}] && reaches[dependency{via, to}] {
					reaches[dependency{from, to}] = true
				}
			}
		}
	}
}
