package rolltext

import (
	"math/big"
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

var (
	ungrouped   = strings.NewReplacer(".", "", ",", "", " ", "", "'", "")
	denominator = regexp.MustCompile(`^([1-9]\d{0,8}|[1-9]\d{0,2}([.,' ]\d{3}){1,2})$`)
	unitWord    = regexp.MustCompile(`(?i) ?(votes?|votos?|shares?|cotas?)$`)
)

// share is a weight as a cell states it.
type share struct {
	readings map[string]chat.Weight // the valid numbers that the cell can mean, by decimal mark; "1,250" has two
	sign     string                 // "%", "‰", "/" for a fraction, or ""
	whole    int64                  // the denominator of a fraction, or else 1
}

// shareIn parses a cell. The result has no readings if the cell is not a valid weight.
func shareIn(cell string) share {
	s := share{readings: map[string]chat.Weight{}, whole: 1}
	limit := chat.MaxWeight
	text, whole, isFraction := strings.Cut(unitWord.ReplaceAllString(cell, ""), "/")
	whole = strings.TrimSpace(whole)
	switch {
	case isFraction && !denominator.MatchString(whole):
		return s
	case isFraction:
		votes, _ := chat.ParseWeight(ungrouped.Replace(whole)) // cannot fail, because whole matches denominator
		s.sign = "/"
		s.whole = int64(votes / chat.OneVote)
	case strings.HasSuffix(text, "%"):
		s.sign = "%"
		limit = 100 * chat.OneVote
	case strings.HasSuffix(text, "‰"):
		s.sign = "‰"
		limit = 1000 * chat.OneVote
	}
	text = strings.TrimSpace(strings.TrimSuffix(text, s.sign))
	for mark, notation := range notations {
		parts := notation.FindStringSubmatch(text)
		if parts == nil {
			continue
		}
		integer := "0" + ungrouped.Replace(parts[1])
		decimals := strings.TrimRight(parts[2], "0")
		w, err := chat.ParseWeight(integer + "." + decimals)
		if err != nil {
			continue
		}
		if w > 0 && w <= limit {
			s.readings[mark] = w
		}
	}
	return s
}

// marksUsed returns the decimal marks that the unambiguous cells of a column have.
func marksUsed(rows []row, column int) map[string]bool {
	used := map[string]bool{}
	for _, r := range rows {
		if found := shareIn(r.cell(column)).readings; len(found) == 1 {
			for mark := range found {
				used[mark] = true
			}
		}
	}
	return used
}

// value returns the number that s stands for. If s has two readings, the decimal mark that the column uses decides.
// ok is false if used has both marks or neither.
func (s share) value(used map[string]bool) (w chat.Weight, ok bool) {
	point, comma := s.readings["."], s.readings[","]
	switch {
	case len(s.readings) < 2, point == comma:
		return max(point, comma), true
	case used["."] == used[","]:
		return min(point, comma), false
	case used["."]:
		return point, true
	}
	return comma, true
}

// approximateValues returns the value of each row in a column, for finding sums. The value is 0 for a cell without a
// valid weight.
func approximateValues(rows []row, column int) []chat.Weight {
	const precision = 1000 // keeps the digits of small fractions
	used := marksUsed(rows, column)
	values := make([]chat.Weight, len(rows))
	shares := make([]share, len(rows))
	for i, r := range rows {
		shares[i] = shareIn(r.cell(column))
	}
	hasFractions := slices.ContainsFunc(shares, func(s share) bool { return s.whole > 1 })
	for i, s := range shares {
		values[i], _ = s.value(used)
		if hasFractions {
			values[i] = min(values[i]*precision/chat.Weight(s.whole), chat.MaxWeight)
		}
	}
	return values
}

// weightsOf returns the weight of each row, or zeros if the column is empty. Fractions are brought to their least
// common denominator, so 125/1000 has the weight 125. decimalMark is "" unless the header implies one.
func weightsOf(rows []row, column int, decimalMark string) ([]chat.Weight, error) {
	weights := make([]chat.Weight, len(rows))
	if !slices.ContainsFunc(rows, func(r row) bool { return r.cell(column) != "" }) {
		return weights, nil
	}
	used := marksUsed(rows, column)
	used[decimalMark] = true
	first := shareIn(rows[0].cell(column))
	common := commonDenominator(rows, column)
	for i, r := range rows {
		cell := r.cell(column)
		s := shareIn(cell)
		value, isClear := s.value(used)
		scaled := new(big.Int).Mul(big.NewInt(int64(value)), common)
		scaled.Div(scaled, big.NewInt(s.whole))
		switch {
		case len(s.readings) == 0:
			return nil, chat.Errorf(chat.CodeInvalid, "Row %d has %q instead of a number of votes.", r.number, cell).
				WithHint("Enter a number greater than 0, with at most six decimal places.")
		case s.sign != first.sign:
			return nil, chat.Errorf(chat.CodeInvalid,
				"Rows %d and %d give their votes in different units.", rows[0].number, r.number).
				WithHint("Use the same unit in all rows: numbers, percentages or fractions.")
		case !isClear:
			return nil, chat.Errorf(chat.CodeInvalid,
				"It is not clear whether %q in row %d uses a decimal separator or a thousands separator.",
				cell, r.number).
				WithHint("Write thousands as 1250, and decimals as 1.2500.")
		case scaled.Cmp(big.NewInt(int64(chat.MaxWeight))) > 0:
			return nil, chat.Errorf(chat.CodeInvalid, "The common denominator of the fractions is too large.").
				WithHint("Write all fractions with the same denominator, such as 1000.")
		}
		weights[i] = chat.Weight(scaled.Int64())
	}
	return weights, nil
}

// commonDenominator returns the least common multiple of the denominators in a column.
func commonDenominator(rows []row, column int) *big.Int {
	common := big.NewInt(1)
	for _, r := range rows {
		whole := big.NewInt(shareIn(r.cell(column)).whole)
		divisor := new(big.Int).GCD(nil, nil, common, whole)
		common.Mul(common, whole.Div(whole, divisor))
	}
	return common
}
