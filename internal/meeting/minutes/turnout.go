package minutes

import (
	"cmp"
	"fmt"
	"math/big"
	"strings"

	"tertulia/chat"
)

// turnout says who attended a motion or an election, whether that met the quorum, and how many votes were cast.
func (m *Minutes) turnout(c *chat.Card) string {
	x, r, cast := m.meetingWords(), c.Roll, m.weight(c.Tally.Cast)
	met := r.Turnout(c.Tally.Cast) >= r.Quorum
	if r.Attending > 0 {
		quorum := when(r.Quorum > 0, fmt.Sprintf(cmp.Or(when(met, x.soMet), x.soNotMet), m.quorum(r)))
		return sentences(fmt.Sprintf(x.attended, m.weight(r.Attending), m.weight(r.Total), quorum), fmt.Sprintf(x.cast, cast))
	}
	return sentences(fmt.Sprintf(x.cast, cast+when(c.Listed > 0, fmt.Sprintf(x.of, m.weight(r.Total)))), when(r.Quorum > 0, x.unmarked),
		when(r.Quorum > 0, fmt.Sprintf(cmp.Or(when(!c.Closed, x.quorum), when(met, x.quorate), x.inquorate), m.quorum(r))))
}

// share states the votes for a closed motion as a part of those that its majority rule looks at, rounded down to 0.1%.
func (m *Minutes) share(c *chat.Card) string {
	if c.Type != chat.CardMotion || !c.Closed || c.Verdict == chat.Voided {
		return ""
	}
	x, yes := m.meetingWords(), c.Items[0].Weight
	form, all := x.ofDecided, yes+c.Items[1].Weight
	if c.Majority == chat.MajorityAbsolute {
		form, all = x.ofEligible, c.Roll.Eligible()
	}
	if all == 0 {
		return ""
	}
	tenths := new(big.Int).Mul(big.NewInt(int64(yes)), big.NewInt(1000)) // the weights of a large roll would overflow
	tenths.Quo(tenths, big.NewInt(int64(all)))
	return fmt.Sprintf(form, m.weight(chat.Weight(tenths.Int64())*chat.OneVote/10))
}

// quoted puts text in quotation marks. It drops a final full stop, because the sentence around the quotation has its own.
func quoted(text string) string {
	if !strings.HasSuffix(text, "..") {
		text = strings.TrimSuffix(text, ".")
	}
	return "“" + text + "”"
}
