// Package rolltext reads the entries of a voter roll from text that was typed or pasted, from a CSV file, or from an
// Excel workbook.
//
// It decides by the structure of the table: the type of each column, and the rows that differ from the others. Known
// headings and words are only supporting evidence. Where a wrong guess would add a voter or change a weight, it
// reports a doubt, which the chair of the meeting resolves with [Choices].
package rolltext

import (
	"slices"
	"strings"

	"tertulia/chat"
)

// MaxBytes limits the size of a text or a file.
const MaxBytes = 1 << 20

var errTooLong = chat.Errorf(chat.CodeInvalid, "A voter roll can have at most %d entries.", chat.MaxRoll)

// None stands for a column that a table lacks.
const None = -1

// Columns says which columns of a table are used. It holds their indexes, counting from 0, or None.
type Columns struct {
	Name                   []int // the parts of a name, in the order in which they are joined
	Weight, Present, Proxy int
}

// Choices overrides what [Read] would infer. Its zero value overrides nothing.
type Choices struct {
	Name   []int        // as in Columns
	Weight *int         // as in Columns
	Voters map[int]bool // whether a row is a voter, by the row's number
}

// Reason says why a row is not taken for a voter.
type Reason string

// The reasons.
const (
	Title   Reason = "title"   // the row stands above the header, or by itself above the names
	Header  Reason = "header"  // the row names the columns
	Total   Reason = "total"   // the row adds up other rows
	Unusual Reason = "unusual" // the row differs from the others, as a heading or a remark does
	Chosen  Reason = "chosen"  // Choices leaves out a row that would be a voter
)

// Remark describes a row that is not a voter, or may not be one.
type Remark struct {
	Row      int // counting from 1
	Text     string
	Reason   Reason
	Doubtful bool // the row could also be a voter, and Choices does not decide it
	Kept     bool // Choices makes the row a voter all the same
}

// Reading is the result of [Read]: the entries of a table, and how its rows and columns were interpreted.
type Reading struct {
	Entries []chat.RollEntry // the weights are 0 if the table has none
	Labels  []string         // for each column its heading, or else its first cell
	Columns Columns
	Remarks []Remark

	// IsExport reports that the table has the header of an exported roll, and so stands for the whole roll.
	IsExport bool
	// ColumnDoubt says why Columns may be wrong. It is nil if they are certain.
	ColumnDoubt error
	// Fault says why the rows cannot be read with Columns. Entries is empty then.
	Fault error
}

// Read reads a table with one voter in each row. Cells are separated by tabs, semicolons or commas. It returns an
// error only if text cannot be read as a table; see [Reading.Problem] for doubts and faults in the content.
func Read(text string, choices Choices) (*Reading, error) {
	if len(text) > MaxBytes {
		return nil, errTooLong
	}
	t, err := split(text)
	if err != nil {
		return nil, err
	}
	if len(t.rows) > maxRows {
		return nil, errTooLong
	}
	r := new(Reading)
	t.findHeader(choices)
	t.splitSingleLine()
	r.Labels = t.labels()
	r.IsExport = t.isExport()
	r.Columns, r.ColumnDoubt = t.chooseColumns(choices)
	if column := t.missingColumn(r.Columns); column >= 0 {
		return nil, chat.Errorf(chat.CodeInvalid, "The table has no column %d.", column+1)
	}
	var voters []row
	voters, r.Remarks = t.sortRows(r.Columns, choices)
	r.Entries, r.Fault = t.entries(voters, r.Columns)
	return r, nil
}

// Problem returns the first doubt or the fault of a reading, or nil if it can be used without asking.
func (r *Reading) Problem() error {
	if r.ColumnDoubt != nil {
		return r.ColumnDoubt
	}
	i := slices.IndexFunc(r.Remarks, func(remark Remark) bool { return remark.Doubtful })
	if i < 0 {
		return r.Fault
	}
	doubt := r.Remarks[i]
	if doubt.Reason == Total {
		return chat.Errorf(chat.CodeInvalid,
			"It is not clear whether row %d (%q) is a voter or a total.", doubt.Row, doubt.Text)
	}
	return chat.Errorf(chat.CodeInvalid,
		"It is not clear whether row %d (%q) is a voter or a heading.", doubt.Row, doubt.Text)
}

// entries converts the rows of the voters.
func (t *table) entries(voters []row, c Columns) (entries []chat.RollEntry, err error) {
	if len(voters) > chat.MaxRoll {
		return nil, errTooLong
	}
	weights, err := weightsOf(voters, c.Weight, t.decimalMark())
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for i, r := range voters {
		if err := t.checkWidth(r); err != nil {
			return nil, err
		}
		mark := r.cell(c.Present)
		e := chat.RollEntry{
			Name:    t.nameIn(r, c),
			Weight:  weights[i],
			Present: yes.MatchString(mark),
			Proxy:   r.cell(c.Proxy),
		}
		key := strings.ToLower(e.Name)
		switch {
		case e.Name == "":
			return nil, chat.Errorf(chat.CodeInvalid, "Row %d has no name.", r.number)
		case seen[key]:
			return nil, chat.Errorf(chat.CodeInvalid, "Row %d repeats the name %q.", r.number, e.Name).
				WithHint("Use distinct names, or combine their votes in one row.")
		case !e.Present && !no.MatchString(mark):
			return nil, chat.Errorf(chat.CodeInvalid,
				"Row %d has %q in the attendance column, which must be yes or no.", r.number, mark)
		case e.Present && e.Proxy != "":
			return nil, chat.Errorf(chat.CodeInvalid,
				"Row %d says that %q is both present and represented.", r.number, e.Name).
				WithHint("Clear one of the two cells.")
		}
		seen[key] = true
		entries = append(entries, e)
	}
	return entries, nil
}

// checkWidth refuses a row with more cells than the header, because a comma may have split one of them.
func (t *table) checkWidth(r row) error {
	fits := len(r.cells) <= len(t.header.cells)
	if fits || !t.hasHeadings() || t.separator != ',' {
		return nil
	}
	return chat.Errorf(chat.CodeInvalid, "Row %d has more cells than the header.", r.number).
		WithHint("Give every column a heading, and put quotation marks around cells that contain a comma.")
}
