package rolltext

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"tertulia/chat"
)

const (
	equal    = "Eva Lind|Omar Haddad"
	weighted = "Eva Lind=2|Omar Haddad=3"
)

func TestTitlesTotalsAndOtherColumnsAreSkipped(t *testing.T) {
	for text, want := range map[string]string{
		"Name,Votes\nEva Lind,2\nOmar Haddad,3\nAll votes together,5":                      weighted,
		"Nome;Votos\nEva Lind;2\nOmar Haddad;3\n;5":                                        weighted,
		"Name;Votes\nTotal of the house;5\nEva Lind;2\nOmar Haddad;3":                      weighted,
		"Name\nEva Lind\nOmar Haddad\n\nTotal: 2 gardeners":                                equal,
		"Allotments 2027\n\nName\nEva Lind\nOmar Haddad":                                   equal,
		"Members\nName\nEva Lind\nOmar Haddad":                                             equal,
		"Members,\nName,Mail\nEva Lind,e@example.org\nOmar Haddad,o@example.org":           equal,
		"Mitglied;Post\nEva Lind;e@example.org\nOmar Haddad;o@example.org":                 equal,
		"Plot,Tenant\n14,Eva Lind\n9,Omar Haddad":                                          equal,
		"Parzelle;Pächter\n1;Eva Lind\n2;Omar Haddad":                                      equal,
		"Flat 1\tEva Lind\nFlat 2\tOmar Haddad":                                            equal,
		"1) Eva Lind\n2) Omar Haddad":                                                      equal,
		"• Eva Lind\n• Omar Haddad":                                                        equal,
		"Lote;Inquilino;Fração ideal\n101;Eva Lind;2\n102;Omar Haddad;3":                   weighted,
		"Elm Court;\nSeason;2027\nName;Votes\nEva Lind;2\nOmar Haddad;3":                   weighted,
		"Member,Name,Votes\n71,Eva Lind,2\n18,Omar Haddad,3":                               weighted,
		"Name,First name,Votes\nLind,Eva,2\nHaddad,Omar,3":                                 weighted,
		"Name,Votes\nEva\tLind,2\nOmar Haddad,3":                                           weighted,
		"Name,Votes\nNorth side:\nEva Lind,2 votes\nSouth side:\nOmar Haddad,3 votes":      weighted,
		"Name,Votes\nA B,1\nC D,3\nSubtotal east,4\nE F,2\nG H,5\nWest together,7\nSum,11": "A B=1|C D=3|E F=2|G H=5",
		"Name,Votes\nA B,1\nC D,1\nE F,2\nG H,1":                                           "A B=1|C D=1|E F=2|G H=1",
		"Name,Part\nEva,250/1000\nOmar,750/1000\nTotal,1000/1000":                          "Eva=250|Omar=750",
		"Name,Share\nEva,1/3\nOmar,1/6\nPia,1/4":                                           "Eva=4|Omar=2|Pia=3",
		"Nome;Permilagem\nEva;62,5‰\nOmar;937,5 ‰":                                         "Eva=62.5|Omar=937.5",
		"Eva van Lind\nOmar d'Haddad\nPia":                                                 "Eva van Lind|Omar d'Haddad|Pia",
	} {
		if got, err := parse(text); err != nil || summary(got) != want {
			t.Errorf("%q: got %q, %v; want %q", text, summary(got), err, want)
		}
	}
}

func TestChoicesResolveAmbiguousRowsAndColumns(t *testing.T) {
	third, second := 2, 1
	for _, c := range []struct {
		text, doubt string
		choices     Choices
		want        string
	}{
		{"Name;Votes\nEva Lind;2\nOmar Haddad;3\nGesamt;5", "voter or a total", Choices{Voters: map[int]bool{4: false}}, weighted},
		{"Name;Votes\nEva Lind;2\nOmar Haddad;3\nPia Roth;5", "voter or a total", Choices{Voters: map[int]bool{4: true}}, weighted + "|Pia Roth=5"},
		{"Gartenfreunde\nEva Lind\nOmar Haddad", "voter or a heading", Choices{Voters: map[int]bool{1: false}}, equal},
		{"Elm Court\n\nEva Lind\nOmar Haddad", "voter or a heading", Choices{Voters: map[int]bool{1: false}}, equal},
		{"Eva Lind\nHonorary members\nOmar Haddad", "voter or a heading", Choices{Voters: map[int]bool{2: false}}, equal},
		{"Eva Lind\nOmar Haddad\nAs of 3 May", "voter or a heading", Choices{Voters: map[int]bool{3: false}}, equal},
		{"Eva Lind;none\nOmar Haddad;o@example.org", "voter or a heading", Choices{Voters: map[int]bool{1: true}, Name: []int{0}}, equal},
		{"Wer;Fläche;Stimmen\nEva Lind;300;2\nOmar Haddad;410;3", "holds votes", Choices{Weight: &third}, weighted},
		{"Wer;Stimmen\nEva Lind;2\nOmar Haddad;3", "holds votes", Choices{Weight: &second}, weighted},
		{"No;Lessor;Lessee\n1;Pia Roth;Eva Lind\n2;Jo Berg;Omar Haddad", "names are in column", Choices{Name: []int{2}}, equal},
	} {
		if got, err := parse(c.text); err == nil || !strings.Contains(err.Error(), c.doubt) {
			t.Errorf("%q: got %q, %v; want the doubt %q", c.text, summary(got), err, c.doubt)
		}
		r, err := Read(c.text, c.choices)
		if err != nil || r.Problem() != nil || summary(r.Entries) != c.want {
			t.Errorf("%q with choices: got %+v, %v; want %q", c.text, r, err, c.want)
		}
	}
}

func TestTotalRowIsNeverSilentlyParsedAsVoter(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 0))
		text, sum := "Name\tVotes\n", 0
		for i := range 2 + r.IntN(20) {
			votes := 1 + r.IntN(40)
			text += fmt.Sprintf("Person %c\t%d\n", 'A'+i, votes)
			sum += votes
		}
		label := []string{"Razem", "In All", "合計", "Итого голосов", ""}[r.IntN(5)]
		got, err := parse(fmt.Sprintf("%s%s\t%d", text, label, sum))
		if err == nil && got[len(got)-1].Name == label {
			t.Fatalf("seed %d: %q is a voter", seed, label)
		}
	}
}

func TestReimportingEditedRollExportYieldsItsChanges(t *testing.T) {
	current := []chat.RollEntry{
		{Name: "Eva", Weight: chat.OneVote, Present: true},
		{Name: "Omar", Weight: chat.OneVote, Proxy: "Eva"},
		{Name: "Pia", Weight: chat.OneVote, Present: true},
		{Name: "Jo", Weight: chat.OneVote},
	}
	for text, want := range map[string]Changes{
		"Name,Votes,Present,Represented by\nEva,1,✓,\nOmar,1,✓,\nPia,1,no,eva": {
			Enrol:  []chat.RollEntry{{Name: "Omar", Weight: chat.OneVote, Present: true}, {Name: "Pia", Weight: chat.OneVote, Proxy: "Eva"}},
			Strike: []string{"Jo"},
		},
		"Name,Votes\nOmar,2\nPia,1": {Enrol: []chat.RollEntry{{Name: "Omar", Weight: 2 * chat.OneVote, Proxy: "Eva"}}},
	} {
		r, _ := Read(text, Choices{})
		if got, err := r.ChangesTo(current); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %+v, %v", text, got, err)
		}
	}
}

func workbook(t *testing.T, sheets ...[][]any) *bytes.Buffer {
	t.Helper()
	book := excelize.NewFile()
	for i, rows := range sheets {
		sheet := fmt.Sprint("Sheet", i+1)
		if _, err := book.NewSheet(sheet); err != nil {
			t.Fatal(err)
		}
		for j, cells := range rows {
			if err := book.SetSheetRow(sheet, fmt.Sprint("B", j+2), &cells); err != nil {
				t.Fatal(err)
			}
		}
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestAWorkbookIsRead(t *testing.T) {
	roll := [][]any{{"Elm Court"}, {}, {"Name", "Share"}, {"Lind, Eva", 1.125}, {`Omar "O" Haddad`, 0.1 + 0.2}, {"Together", 1.425}}
	text, err := TextOf(workbook(t, nil, roll))
	if err != nil {
		t.Fatal(err)
	}
	r, err := Read(text, Choices{Voters: map[int]bool{7: false}})
	if err != nil || r.Problem() != nil || summary(r.Entries) != `Lind, Eva=1.125|Omar "O" Haddad=0.3` {
		t.Errorf("%q: got %+v, %v", text, r, err)
	}
	if got, err := parseFile(workbook(t, [][]any{{"Lind, Eva"}, {"Haddad, Omar"}})); summary(got) != "Lind, Eva|Haddad, Omar" {
		t.Errorf("one column: got %q, %v", summary(got), err)
	}
}

func TestAnUnusableWorkbookIsRefused(t *testing.T) {
	names := [][]any{{"Eva"}}
	long := make([][]any, maxRows+1)
	long[maxRows] = []any{"Eva"}
	for want, file := range map[string][]byte{
		"in the sheet":   workbook(t, names, names).Bytes(),
		"at most 600":    workbook(t, long).Bytes(),
		"cannot be read": workbook(t, names).Bytes()[:500],
	} {
		if _, err := TextOf(bytes.NewReader(file)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestVariantSpellingOfNameDoesNotSilentlyAddVoter(t *testing.T) {
	current := []chat.RollEntry{{Name: "Siobhán O’Neill", Weight: chat.OneVote}, {Name: "José Núñez", Weight: chat.OneVote}}
	changesTo := func(text string) (Changes, error) {
		r, _ := Read(text, Choices{})
		return r.ChangesTo(current)
	}
	if got, err := changesTo("Name,Votes\nSiobhán O'Neill,1\nJosé Núñez,1"); err != nil || got.Enrol != nil {
		t.Errorf("another apostrophe: %+v, %v", got, err)
	}
	if got, err := changesTo("Name,Votes\nJose Nunez,2\nPia,1"); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("no accents: %+v, %v", got, err)
	}
	if got, err := changesTo("Name,Votes\nJose Nunez,2\nJosé Núñez,1"); err != nil || len(got.Enrol) != 1 {
		t.Errorf("both spellings: %+v, %v", got, err)
	}
	if got, err := changesTo("Name,Votes,Present,Represented by\nJose Nunez,1,,\nSiobhán O’Neill,1,,"); err != nil || len(got.Strike) != 1 {
		t.Errorf("a corrected export: %+v, %v", got, err)
	}
}
