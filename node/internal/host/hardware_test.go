package host

import "testing"

func TestHardwareIsAnotherOnlyIfAllNetworkCardsDiffer(t *testing.T) {
	for _, c := range []struct {
		before, now string
		want        bool
	}{
		{"a b", "c d", true},
		{"a b", "b dock", false},
		{"", "a", false},
		{"a", "", false},
	} {
		if got := isOtherHardware(c.before, c.now); got != c.want {
			t.Errorf("%+v: %t", c, got)
		}
	}
}
