package roomview

// Unequal returns the lowest and the highest seq that more or fewer members hold by b
// than by a, 0 when there is none. Both ascend, and have one seq a member.
func Unequal(a, b []uint64) (first, last uint64) {
	if len(a) > len(b) {
		a, b = b, a
	}
	a = append(make([]uint64, len(b)-len(a)), a...) // the other members hold nothing
	for i := range b {
		if a[i] == b[i] {
			continue
		}
		if last = max(a[i], b[i]); first == 0 {
			first = min(a[i], b[i]) + 1
		}
	}
	return first, last
}
