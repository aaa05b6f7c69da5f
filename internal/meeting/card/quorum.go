package card

import (
	"math/big"
	"strings"

	"tertulia/chat"
)

// maxQuorumText limits a quorum rule, in bytes.
const maxQuorumText = 32

// ParseQuorum returns the least weight that satisfies a rule on a roll whose weights add up to total. A rule is a
// weight ("7") or a share of the total ("2/3", "50%"), which a leading ">" turns into "more than". If whole is set, all
// weights are whole votes, and so is the result. The empty rule needs nobody.
func ParseQuorum(rule string, total chat.Weight, whole bool) (chat.Weight, error) {
	if rule == "" {
		return 0, nil
	}
	text, moreThan := strings.CutPrefix(rule, ">")
	if percent, ok := strings.CutSuffix(text, "%"); ok {
		text = percent + "/100"
	}
	numeratorText, denominatorText, isShare := strings.Cut(text, "/")
	if !isShare {
		// Treat the weight n as the share n/1 of one vote.
		denominatorText = "1"
		total = chat.OneVote
	}
	numerator, numeratorErr := chat.ParseWeight(numeratorText)
	denominator, denominatorErr := chat.ParseWeight(denominatorText)

	isFraction := numeratorErr == nil && denominatorErr == nil && denominator != 0
	exceedsWhole := numerator > denominator || (moreThan && numerator == denominator)
	isUnreachable := isShare && exceedsWhole
	if !isFraction || isUnreachable || len(rule) > maxQuorumText {
		return 0, chat.Errorf(chat.CodeInvalid,
			"The quorum %q is invalid.", rule).WithHint(
			"Enter a number of votes or a share, such as 7, 2/3, 50%% or >50%%.")
	}

	step := chat.Weight(1)
	if whole {
		step = chat.OneVote
	}
	needed, isExact := shareOf(total, numerator, denominator, step)
	if moreThan || !isExact {
		needed += step
	}
	return needed, nil
}

// shareOf returns total*numerator/denominator, rounded down to a multiple of step, and whether nothing was lost by
// rounding. It uses big integers, because the products may overflow.
func shareOf(total, numerator, denominator, step chat.Weight) (share chat.Weight, isExact bool) {
	dividend := new(big.Int).Mul(big.NewInt(int64(total)), big.NewInt(int64(numerator)))
	divisor := new(big.Int).Mul(big.NewInt(int64(denominator)), big.NewInt(int64(step)))
	steps, remainder := new(big.Int).DivMod(dividend, divisor, new(big.Int))
	return chat.Weight(steps.Int64()) * step, remainder.Sign() == 0
}
