package cardview_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/view/cardview"
)

func TestEachCardTypeHasRulesTypeSpecAndDistinctActions(t *testing.T) {
	if len(card.Types) != len(cardview.TypeSpecs) {
		t.Errorf("%d types have rules, and %d a look", len(card.Types), len(cardview.TypeSpecs))
	}
	owners := map[chat.Action]chat.CardType{}
	for name, rules := range card.Types {
		if look := cardview.TypeSpecs[name]; look.Noun == "" || look.List != nil && look.List.Type != name {
			t.Errorf("%s has the look %+v", name, look)
		}
		for do := range rules.Moves {
			if owners[do] != "" && !(name.IsVote() && owners[do].IsVote()) {
				t.Errorf("%s and %s share the action %s", name, owners[do], do)
			}
			owners[do] = name
		}
	}
}

func TestListCommandsMatchMoveRules(t *testing.T) {
	fields := map[string]string{"TEXT": "text", "TIME": "seconds", "NUMBER": "item", "NAME": "item"}
	for _, l := range cardview.Lists() {
		rules := card.Types[l.Type]
		if rules.Unnamed != (l.Unnamed != "") || rules.Since > 0 && rules.Record == nil {
			t.Errorf("%s has the rules %+v and the look %+v", l.Type, rules, l)
		}
		for _, c := range l.Commands {
			_, argument, _ := strings.Cut(c.Usage, " ")
			if f, known := rules.Moves[c.Do]; !known || f.Needs != fields[argument] || f.Needs+f.Takes != fields[strings.Trim(argument, "[]")] {
				t.Errorf("%s does not fit the move %q: %+v", c.Usage, c.Do, f)
			}
		}
	}
}

func TestFrontEndsDoNotHardCodeListTypes(t *testing.T) {
	var names []string
	for _, l := range cardview.Lists() {
		names = append(names, string(l.Type))
	}
	naming := regexp.MustCompile(`(?i)(\bCard|["./])(` + strings.Join(names, "|") + `)\b`)
	root := os.DirFS("../../..")
	for _, dir := range []string{"ui", "client", "chat/jsonline", "internal/meeting/minutes", "internal/view/present", "internal/view/rowview", "internal/view/roomtext", "internal/view/roster", "internal/web"} {
		err := fs.WalkDir(root, dir, func(name string, _ fs.DirEntry, err error) error {
			if path.Base(name) == "node_modules" || path.Base(name) == "bundle" {
				return fs.SkipDir
			}
			if err != nil || strings.HasSuffix(name, "_test.go") || !slices.Contains([]string{".go", ".ts", ".tsx", ".css"}, path.Ext(name)) {
				return err
			}
			source, err := fs.ReadFile(root, name)
			if found := naming.Find(source); found != nil {
				t.Errorf("%s has %s: use card.Types or cardview.Looks", name, found)
			}
			return err
		})
		if err != nil {
			t.Error(err)
		}
	}
}
