// Gonames prints the exported Go names of one tree that are gone or changed in another:
//
//	go run -modfile=.ci/tools.mod ./.ci/gonames OLD NEW
//
// The rules are those of golang.org/x/exp/apidiff. Its own command cannot compare two trees
// of one module: it needs WriteBundle, which golang.org/x/tools no longer supports.
package main

import (
	"cmp"
	"go/types"
	"log"
	"os"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: gonames OLD NEW")
	}
	current := load(os.Args[2])
	report := apidiff.ModuleChanges(load(os.Args[1]), current)
	aliases := aliasesOf(current)
	report.Changes = slices.DeleteFunc(report.Changes, func(c apidiff.Change) bool {
		return onlyRenamed(c.Message, aliases)
	})
	if err := report.TextIncompatible(os.Stdout, false); err != nil {
		log.Fatal(err)
	}
}

// load returns the packages of a tree that another module can import.
func load(dir string) *apidiff.Module {
	config := &packages.Config{
		Dir:        dir,
		Mode:       packages.NeedName | packages.NeedTypes,
		BuildFlags: []string{"-tags=ci"},
	}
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

// aliasesOf maps the qualified name of each type alias in a module to the type that it denotes.
func aliasesOf(module *apidiff.Module) map[string]string {
	aliases := make(map[string]string)
	for _, p := range module.Packages {
		for _, name := range p.Scope().Names() {
			if t, ok := p.Scope().Lookup(name).(*types.TypeName); ok && t.IsAlias() {
				aliases[p.Path()+"."+name] = types.Unalias(t.Type()).String()
			}
		}
	}
	return aliases
}

var (
	typeChange    = regexp.MustCompile(`: changed from (.+) to (.+)$`)
	qualifiedName = regexp.MustCompile(`[\w/]+\.\w+`)
)

// onlyRenamed reports whether a message of apidiff is only about types whose old names remain as aliases.
// Such a change breaks no program, but apidiff follows an alias only within the package that declares it.
func onlyRenamed(message string, aliases map[string]string) bool {
	match := typeChange.FindStringSubmatch(message)
	if match == nil {
		return false
	}
	oldType, newType := match[1], match[2]
	resolve := func(name string) string { return cmp.Or(aliases[name], name) }
	return oldType != newType && qualifiedName.ReplaceAllStringFunc(oldType, resolve) == newType
}
