package main

import (
	"go/parser"
	"go/token"
	"strings"
	"testing"
)

// translateSource translates the type note of a package with the given declarations. A ' stands for a backquote.
func translateSource(t *testing.T, source string) (string, error) {
	t.Helper()
	source = "package web\n" + strings.ReplaceAll(source, "'", "`")
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	types := declarations{}
	types.addFile("web", file)
	text, err := translate(types, []string{"web.note"})
	return strings.TrimPrefix(text, header), err
}

func TestAStructIsTranslatedWithTheTypesOfItsFields(t *testing.T) {
	got, err := translateSource(t, `
// note is a message.
type note struct {
	// Shown first.
	Title  string           'json:"title"'
	Marks  []*mark          'json:"marks,omitempty"'
	Seed   []byte           'json:"seed"'
	Counts map[string]int   'json:"counts"'
	Rows   []any            'json:"rows" ts:"(string | number)[]"'
	Color  int              'json:"color" tsoptional:"true"'
	ID, HideNames bool
	Secret string 'json:"-"'
	local  string
}
type mark string
const (
	none  mark = ""
	radio mark = "radio"
	check mark = "check"
)
type unused struct{ C chan int }`)
	const want = `
/** Note is a message. */
export interface Note {
  /** Shown first. */
  title: string;
  marks?: Mark[];
  seed: string;
  counts: Record<string, number>;
  rows: (string | number)[];
  color?: number;
  id?: boolean;
  hideNames?: boolean;
}

export type Mark = "radio" | "check";
`
	if err != nil || got != want {
		t.Errorf("error %v, and the output is%s", err, got)
	}
}

func TestAFieldThatCannotBeTranslatedIsAnError(t *testing.T) {
	for _, field := range []string{"A any", "A other.Type", "A func()", "embedded"} {
		if _, err := translateSource(t, "type note struct{ "+field+" }"); err == nil {
			t.Errorf("no error for the field %q", field)
		}
	}
}
