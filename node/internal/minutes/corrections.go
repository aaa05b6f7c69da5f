package minutes

import (
	"cmp"

	"tertulia/internal/meeting/card"
)

// Earlier describes minutes that new ones correct.
type Earlier struct {
	Opening *card.Opening
	DrawnMS int64
}

// keepHeading fills in a missing place, chair or secretary from the last minutes that are corrected.
func keepHeading(t *card.Terms, corrected []Earlier) {
	if len(corrected) == 0 {
		return
	}
	last := &corrected[len(corrected)-1].Opening.Terms
	t.Place = cmp.Or(t.Place, last.Place)
	t.Chair = cmp.Or(t.Chair, last.Chair)
	t.Secretary = cmp.Or(t.Secretary, last.Secretary)
}

func asReplaced(corrected []Earlier) (list []card.ReplacedMinutes) {
	for _, earlier := range corrected {
		list = append(list, card.ReplacedMinutes{Digest: earlier.Opening.Stretch.Digest, DrawnMS: earlier.DrawnMS})
	}
	return list
}
