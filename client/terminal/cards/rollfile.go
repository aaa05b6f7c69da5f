package cards

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"

	"tertulia/chat"
	"tertulia/internal/file/userfile"
	"tertulia/internal/meeting/rolltext"
	"tertulia/internal/text/markup"
)

// This file imports a roll from a file. A terminal cannot ask, so a doubt is an error that names the switch that
// settles it.

var rollSwitch = regexp.MustCompile(`(?:^|\s)--(names|votes|skip|keep)=(\S*)`)

// tableIn reads the file that the argument of /roll names.
func tableIn(argument string) (*rolltext.Reading, error) {
	choices, err := choicesIn(argument)
	if err != nil {
		return nil, err
	}
	path := userfile.Typed(strings.TrimSpace(rollSwitch.ReplaceAllString(argument, "")))
	text, err := textOfFile(path)
	if err != nil {
		return nil, err
	}
	table, err := rolltext.Read(text, choices)
	switch {
	case err != nil:
		return nil, err
	case table.Problem() != nil:
		return nil, withSwitchHint(table)
	case len(table.Entries) == 0:
		return nil, chat.Errorf(chat.CodeInvalid, "The file %s contains no names.", path)
	}
	return table, nil
}

func textOfFile(path string) (string, error) {
	if err := userfile.NoFolder(path); err != nil {
		return "", err
	}
	file, err := os.Open(path)
	if os.IsNotExist(err) {
		return "", chat.Errorf(chat.CodeNotFound, "The file %s does not exist.", path).
			WithHint("To type the names, write /enrol Ana | Bo.")
	}
	if err != nil {
		return "", chat.Errorf(chat.CodeNotFound, "The file %s cannot be read.", path).
			WithHint("To type the names, write /enrol Ana | Bo.").WithCause(err)
	}
	defer file.Close()
	return rolltext.TextOf(file)
}

// choicesIn parses the switches of /roll. They count columns and rows from 1.
func choicesIn(argument string) (rolltext.Choices, error) {
	choices := rolltext.Choices{Voters: map[int]bool{}}
	for _, found := range rollSwitch.FindAllStringSubmatch(argument, -1) {
		name, value := found[1], found[2]
		if name == "votes" && value == "none" {
			choices.Weight = new(rolltext.None)
			continue
		}
		numbers, err := numbersIn(value)
		for _, n := range numbers {
			switch {
			case n < 1, name == "votes" && len(numbers) > 1:
				err = errors.ErrUnsupported
			case name == "names":
				choices.Name = append(choices.Name, n-1)
			case name == "votes":
				choices.Weight = new(n - 1)
			default:
				choices.Voters[n] = name == "keep"
			}
		}
		if err != nil {
			return choices, chat.Errorf(chat.CodeInvalid, "%s cannot be used.", strings.TrimSpace(found[0])).
				WithHint(
					"Choose columns with --names=2,1 and --votes=3 (or --votes=none), " +
						"and rows with --skip=1,9 or --keep=4.")
		}
	}
	return choices, nil
}

// withSwitchHint returns the problem of a table. For a doubt, the hint says how to settle it.
func withSwitchHint(table *rolltext.Reading) error {
	problem, ok := errors.AsType[*chat.Error](table.Problem())
	if !ok {
		return table.Problem()
	}
	if table.ColumnDoubt != nil {
		var columns []string
		for i, label := range table.Labels {
			columns = append(columns, fmt.Sprintf("%d %q", i+1, label))
		}
		return problem.WithHint(
			"Choose the columns, as in /roll %s PATH, or use --votes=none. "+
				"The columns are %s.", switchesFor(table), strings.Join(columns, ", "))
	}
	var rows []string
	for _, remark := range table.Remarks {
		if remark.Doubtful {
			rows = append(rows, fmt.Sprint(remark.Row))
		}
	}
	if rows == nil {
		return problem
	}
	doubtful := strings.Join(rows, ",")
	return problem.WithHint("Write /roll --skip=%s PATH to leave out the doubtful rows, or --keep=%s to enrol them.",
		doubtful, doubtful)
}

// switchesFor returns the switches that choose the likeliest columns of a table.
func switchesFor(table *rolltext.Reading) string {
	var names []string
	for _, column := range table.Columns.Name {
		names = append(names, fmt.Sprint(column+1))
	}
	votes := "COLUMN"
	if table.Columns.Weight != rolltext.None {
		votes = fmt.Sprint(table.Columns.Weight + 1)
	}
	return "--names=" + cmp.Or(strings.Join(names, ","), "COLUMN") + " --votes=" + votes
}

// importTable returns the drafts that make the room's roll agree with a.table, and says what was understood.
func (a *Asked) importTable() (Answer, error) {
	var current []chat.RollEntry
	if len(a.cards) > 0 {
		current = a.cards[0].Roll.Entries
	}
	changes, err := a.table.ChangesTo(current)
	if err != nil {
		return Answer{}, err
	}
	answer := Answer{Words: understood(a.table, changes)}
	if len(a.cards) == 0 {
		a.entries = changes.Enrol
		answer.Draft = a.enrolment()
		return answer, nil
	}
	for _, move := range changes.Moves() {
		draft := &chat.Draft{Kind: chat.KindMove, ReplyTo: a.cards[0].ID, Move: &move}
		if answer.Draft == nil {
			answer.Draft = draft
		} else {
			answer.Then = append(answer.Then, draft)
		}
	}
	return answer, nil
}

// understood returns the lines that say how a table was read.
func understood(table *rolltext.Reading, changes rolltext.Changes) []string {
	var total chat.Weight
	for _, e := range table.Entries {
		total += cmp.Or(e.Weight, chat.OneVote)
	}
	var names []string
	for _, column := range table.Columns.Name {
		names = append(names, fmt.Sprint(column+1))
	}
	votes := "the file has no votes"
	if table.Columns.Weight != rolltext.None {
		votes = fmt.Sprintf("votes from column %d: %s in total", table.Columns.Weight+1, total)
	}
	nameColumns := strings.Join(names, " and ")
	lines := []string{fmt.Sprintf("names from column %s: %d; %s", nameColumns, len(table.Entries), votes)}
	reasons := map[rolltext.Reason]string{rolltext.Unusual: "heading", rolltext.Chosen: "your choice"}
	for _, remark := range table.Remarks {
		if !remark.Kept {
			reason := cmp.Or(reasons[remark.Reason], string(remark.Reason))
			text := markup.VisibleLine(remark.Text)
			lines = append(lines, fmt.Sprintf("skipped row %d (%s): %s", remark.Row, reason, text))
		}
	}
	if len(changes.Strike) > 0 {
		struck := markup.VisibleLine(strings.Join(changes.Strike, ", "))
		lines = append(lines, "removed from the roll, because they are not in this exported roll: "+struck)
	}
	if len(changes.Moves()) == 0 {
		lines = append(lines, "the voter roll already contains these entries")
	}
	return lines
}
