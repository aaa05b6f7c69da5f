package chat

import (
	"fmt"
	"strconv"
	"strings"
)

// Weight is a number of votes, in millionths, so that shares such as 3.125 add up exactly. In JSON it is a decimal
// number of votes.
type Weight int64

// The weight of an ordinary vote, and the largest weight of one entry on a roll.
const (
	OneVote   Weight = 1_000_000
	MaxWeight        = 1_000_000_000 * OneVote
)

const weightDecimals = 6

// ParseWeight parses a number with up to twelve digits before the decimal point and up to six after it.
func ParseWeight(text string) (Weight, error) {
	whole, fraction, _ := strings.Cut(text, ".")
	fits := len(whole) <= 12 && len(fraction) <= weightDecimals
	onlyDigits := strings.Trim(whole+fraction, "0123456789") == ""
	if whole == "" || !fits || !onlyDigits {
		return 0, Errorf(CodeInvalid, "%q is not a valid number of votes.", text).
			WithHint("Write a number such as 2 or 1.25, with at most six decimals.")
	}
	n, err := strconv.ParseInt(whole+fraction+strings.Repeat("0", weightDecimals-len(fraction)), 10, 64)
	return Weight(n), err
}

// String returns w as a decimal number of votes, without trailing zeros.
func (w Weight) String() string {
	if w%OneVote == 0 { // the common case, which every phone needs for every option
		return strconv.FormatInt(int64(w/OneVote), 10)
	}
	text := fmt.Sprintf("%d.%06d", w/OneVote, max(w%OneVote, -w%OneVote))
	return strings.TrimRight(text, "0")
}

// MarshalJSON implements json.Marshaler.
func (w Weight) MarshalJSON() ([]byte, error) { return []byte(w.String()), nil }

// UnmarshalJSON implements json.Unmarshaler.
func (w *Weight) UnmarshalJSON(text []byte) (err error) {
	*w, err = ParseWeight(string(text))
	return err
}
