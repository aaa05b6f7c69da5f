package rolltext

import (
	"regexp"
	"slices"
	"strings"

	"tertulia/chat"
)

// notations maps each decimal mark to the numbers that are written with it. Their thousands may be grouped.
var notations = map[string]*regexp.Regexp{
	".": regexp.MustCompile(`^(\d*|[1-9]\d{0,2}(?:[, ']\d{3})+)(?:\.(\d+))?$`),
	",": regexp.MustCompile(`^(\d*|[1-9]\d{0,2}(?:[. ']\d{3})+)(?:,(\d+))?$`),
}

var ungrouped = strings.NewReplacer(".", "", ",", "", " ", "", "'", "")

// readings returns the valid weights that cell can mean, by decimal mark. "1,250" has two different ones.
func readings(cell string) map[string]chat.Weight {
	number, percent := strings.CutSuffix(cell, "%")
	found := map[string]chat.Weight{}
	for mark, notation := range notations {
		parts := notation.FindStringSubmatch(strings.TrimSpace(number))
		if parts == nil {
			continue
		}
		w, err := chat.ParseWeight("0" + ungrouped.Replace(parts[1]) + "." + strings.TrimRight(parts[2], "0"))
		if err == nil && w > 0 && w <= chat.MaxWeight && (!percent || w <= 100*chat.OneVote) {
			found[mark] = w
		}
	}
	return found
}

// weights returns the weight of each row. A number with two readings takes the decimal mark of the other rows.
func (t *table) weights(l *layout) ([]chat.Weight, error) {
	weights := make([]chat.Weight, len(t.rows))
	if !slices.ContainsFunc(t.rows, func(r row) bool { return r.cell(l.weight) != "" }) {
		return weights, nil
	}
	used := map[string]bool{l.decimal: true}
	for _, r := range t.rows {
		if found := readings(r.cell(l.weight)); len(found) == 1 {
			for mark := range found {
				used[mark] = true
			}
		}
	}
	for i, r := range t.rows {
		cell := r.cell(l.weight)
		switch found := readings(cell); {
		case len(found) == 0:
			return nil, chat.Errorf(chat.CodeInvalid, "Row %d has %q instead of a number of votes.", r.number, cell).WithHint("Write a number above 0, with at most six decimals.")
		case strings.HasSuffix(cell, "%") != strings.HasSuffix(t.rows[0].cell(l.weight), "%"):
			return nil, chat.Errorf(chat.CodeInvalid, "Only one of the rows %d and %d has a percent sign.", t.rows[0].number, r.number)
		case len(found) == 1 || found["."] == found[","]:
			weights[i] = max(found["."], found[","])
		case used["."] == used[","]:
			return nil, chat.Errorf(chat.CodeInvalid, "It is not clear whether %q in row %d has decimals or thousands.", cell, r.number).WithHint("Write thousands as 1250, and decimals as 1.2500.")
		case used["."]:
			weights[i] = found["."]
		default:
			weights[i] = found[","]
		}
	}
	return weights, nil
}
