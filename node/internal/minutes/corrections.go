package minutes

import "tertulia/internal/meeting/card"

// Earlier describes minutes that new ones correct.
type Earlier struct {
	Opening *card.Opening
	DrawnMS int64
}

// keepHeading gives new minutes the place, chair and secretary of the last ones that they correct, unless t has any of these.
func keepHeading(t *card.Terms, corrected []Earlier) {
	if len(corrected) == 0 || t.Place+t.Chair+t.Secretary != "" {
		return
	}
	last := &corrected[len(corrected)-1].Opening.Terms
	t.Place, t.Chair, t.Secretary = last.Place, last.Chair, last.Secretary
}

func asReplaced(corrected []Earlier) (list []card.ReplacedMinutes) {
	for _, earlier := range corrected {
		list = append(list, card.ReplacedMinutes{Digest: earlier.Opening.Stretch.Digest, DrawnMS: earlier.DrawnMS})
	}
	return list
}
