// Gonames prints the exported Go names of one tree that are gone or changed in another:
//
//	go run -modfile=.ci/tools.mod ./.ci/gonames OLD NEW
//
// The rules are those of golang.org/x/exp/apidiff. Its own command cannot compare two trees
// of one module: it needs WriteBundle, which golang.org/x/tools no longer supports.
package main

import (
	"log"
	"os"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: gonames OLD NEW")
	}
	report := apidiff.ModuleChanges(load(os.Args[1]), load(os.Args[2]))
	if err := report.TextIncompatible(os.Stdout, false); err != nil {
		log.Fatal(err)
	}
}

// load returns the packages of a tree that another module can import.
func load(dir string) *apidiff.Module {
	config := &packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedTypes, BuildFlags: []string{"-tags=ci"}}
	all, err := packages.Load(config, "./...")
	if err != nil {
		log.Fatal(err)
	}
	if packages.PrintErrors(all) > 0 || len(all) == 0 {
		log.Fatalf("the packages in %s do not compile", dir)
	}
	module := &apidiff.Module{Path: "tertulia"}
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") {
			module.Packages = append(module.Packages, p.Types)
		}
	}
	return module
}
