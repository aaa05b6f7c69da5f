package roomview

// ChangedRange returns the range of sequence numbers whose number of holders differs between a and b, or zeros if
// there is none. Each slice has the highest seq held by each member, in ascending order.
func ChangedRange(a, b []uint64) (first, last uint64) {
	if len(a) > len(b) {
		a, b = b, a
	}
	a = append(make([]uint64, len(b)-len(a)), a...) // pad: members missing from a hold nothing
	for i := range b {
		if a[i] == b[i] {
			continue
		}
		last = max(a[i], b[i])
		if first == 0 {
			first = min(a[i], b[i]) + 1
		}
	}
	return first, last
}
