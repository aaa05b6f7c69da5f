package card

import (
	"math/big"
	"strings"

	"tertulia/chat"
)

// maxQuorumText limits a quorum rule, in bytes.
const maxQuorumText = 32

// ParseQuorum returns the least weight that satisfies a rule on a roll whose weights add up to total. A rule is a weight
// ("7") or a share of the total ("2/3", "50%"), which a leading ">" turns into "more than". If whole is set, all weights
// are whole votes, and so is the result. The empty rule needs nobody.
func ParseQuorum(rule string, total chat.Weight, whole bool) (chat.Weight, error) {
	if rule == "" {
		return 0, nil
	}
	text, more := strings.CutPrefix(rule, ">")
	if percent, ok := strings.CutSuffix(text, "%"); ok {
		text = percent + "/100"
	}
	above, below, isShare := strings.Cut(text, "/")
	if !isShare {
		below, total = "1", chat.OneVote
	}
	part, err := chat.ParseWeight(above)
	all, other := chat.ParseWeight(below)
	if err != nil || other != nil || len(rule) > maxQuorumText || all == 0 || isShare && (part > all || more && part == all) {
		return 0, chat.Errorf(chat.CodeInvalid,
			"The quorum %q is invalid.", rule).WithHint(
			"Enter a number of votes or a share, such as 7, 2/3, 50%% or >50%%.")
	}
	step := chat.Weight(1)
	if whole {
		step = chat.OneVote
	}
	exact := new(big.Int).Mul(big.NewInt(int64(total)), big.NewInt(int64(part)))
	steps, rest := exact.DivMod(exact, new(big.Int).Mul(big.NewInt(int64(all)), big.NewInt(int64(step))), new(big.Int))
	needed := chat.Weight(steps.Int64()) * step
	if more || rest.Sign() > 0 {
		needed += step
	}
	return needed, nil
}
