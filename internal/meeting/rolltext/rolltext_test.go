package rolltext

import (
	"bytes"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

func summary(entries []chat.RollEntry) string {
	var parts []string
	for _, e := range entries {
		parts = append(parts, strings.TrimSuffix(fmt.Sprintf("%s=%s", e.Name, e.Weight), "=0"))
	}
	return strings.Join(parts, "|")
}

// parse reads a table that leaves no doubt.
func parse(text string) ([]chat.RollEntry, error) {
	r, err := Read(text, Choices{})
	if err != nil {
		return nil, err
	}
	if err := r.Problem(); err != nil {
		return nil, err
	}
	return r.Entries, nil
}

func parseFile(file io.Reader) ([]chat.RollEntry, error) {
	text, err := TextOf(file)
	if err != nil {
		return nil, err
	}
	return parse(text)
}

func TestNamesAndWeightsAreReadAsSpreadsheetsWriteThem(t *testing.T) {
	for text, want := range map[string]string{
		" \n":                                  "",
		"Name\n":                               "",
		"Ana\r\n\r\n Bo  Li\t\rCy":             "Ana|Bo Li|Cy",
		"Ana, Bo, Cy":                          "Ana|Bo|Cy",
		"Nome\nSilva, Ana\nBo":                 "Silva, Ana|Bo",
		"Silva, Ana, 1.5\nLi, Bo, 2":           "Silva, Ana=1.5|Li, Bo=2",
		"\"Silva, Ana\",\"1,5\"\nBo,2":         "Silva, Ana=1.5|Bo=2",
		"Ana \"Aninha\" Silva\nBo":             "Ana \"Aninha\" Silva|Bo",
		"Ana\tCota\ta@x.org\nBo\tLi\t":         "Ana Cota|Bo Li",
		"1;Ana;2\n2;Bo;1\n3;Cy;1":              "Ana=2|Bo=1|Cy=1",
		"12B\tAna\t12,5 %\n3A\tBo\t7,125%":     "Ana=12.5|Bo=7.125",
		"Surname,First name,Flat\nLi,Bo,101":   "Bo Li",
		"Name,Votes\nAna,\nBo,":                "Ana|Bo",
		"sep=;\nName;Shares\nA;1.250\nB;2,5":   "A=1250|B=2.5",
		"Name\tShares\nA\t1,250\nB\t1,000,000": "A=1250|B=1000000",
		"\uFEFFAssembleia, 2026;;\n;;\nApto;Nome;Sobrenome;Fração ideal (%);Área\n101;Ana;Sá;0,125;70\n102;Bo;Li;3,125;80\nTotal;;;3,25": "Ana Sá=0.125|Bo Li=3.125",
	} {
		if got, err := parse(text); err != nil || summary(got) != want {
			t.Errorf("%q: got %q, %v; want %q", text, summary(got), err, want)
		}
	}
}

func TestAmbiguousOrMalformedRollErrorNamesItsRow(t *testing.T) {
	for text, want := range map[string]string{
		"\nAna\t101\nBo\t102":         `"101" in row 2 is a number`,
		"Ana,1,5\nBo,1,5":             `"5" in row 1 is a number`,
		"Name,Power\nAna,3":           `the column "Power"`,
		"Name,Votes\nAna,1,5":         "Row 2 has more cells",
		"Name,Votes,Shares\nAna,1,5":  "Row 1 has two headings",
		"Name;Votes\nAna;2\nBo;1.250": `"1.250" in row 3 uses a decimal separator or a thousands separator`,
		"Name;Votes\nAna;2\nBo;":      `row 3 ("Bo") is a voter or a heading`,
		"Name;Votes\nAna;0":           `Row 2 has "0"`,
		"Name;Votes\nAna;-1":          `Row 2 has "-1"`,
		"Name;Votes\nAna;1/0":         `Row 2 has "1/0"`,
		"101\n102":                    "No column with names",
		"Flat,Votes\n101,2\n102,3":    "No column with names",
		"Name;Votes\nAna;0.3333333":   "Row 2 has",
		"Ana;1.5E+00\nBo;2.5E-01":     `Row 1 has "1.5E+00"`,
		"Ana;50%\nBo;0.5":             "Rows 1 and 2",
		"Name;Votes\n;2":              "Row 2 has no name",
		"Ana\nBo\nana":                "Row 3 repeats",
		"Ana\n\"Bo\nCy":               "Row 2 has a quotation mark",
		"A \"n\" a\n\"Bo\nCy":         "Row 2 has a quotation mark",
		strings.Repeat("Ana\n", 601):  "at most 600",
	} {
		if got, err := parse(text); chat.CodeOf(err) != chat.CodeInvalid || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %q, %v; want %q", text, summary(got), err, want)
		}
	}
}

func TestAnExportedRollIsReadBack(t *testing.T) {
	want := []chat.RollEntry{{Name: "Silva, Ana", Weight: 3_125_000, Present: true}, {Name: "=Bo; \"B\"", Weight: chat.OneVote, Proxy: "Silva, Ana"}}
	for _, language := range []string{"en", "pt-BR"} {
		var file bytes.Buffer
		if err := card.CSV(&file, &chat.Card{CardSpec: chat.CardSpec{Type: chat.CardRoll}, Roll: &chat.Roll{Entries: want}}, language); err != nil {
			t.Fatal(err)
		}
		if got, err := parseFile(&file); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v", language, got, err)
		}
	}
}

func TestAFileIsReadInTheEncodingsOfExcel(t *testing.T) {
	for file, want := range map[string]string{
		"Concei\xe7\xe3o\r\n":      "Conceição",
		"\xff\xfeZ\x00\xe9\x00":    "Zé",
		"\xc8\xe2\xe0\xed\n":       "", // Cyrillic
		"Ana D\x92\xc1vila\n":      "Ana D’Ávila",
		"Mar\x92a\n":               "", // Mac Roman
		"Jos\x8e\n":                "", // Mac Roman
		"Jos\xc3\xa9\nJos\xe9 B\n": "",
	} {
		if got, err := parseFile(strings.NewReader(file)); summary(got) != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q, %v; want %q", file, summary(got), err, want)
		}
	}
}
