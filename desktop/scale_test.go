package desktop

import "testing"

func TestScaleIsDerivedFromXftDPIAndGDKScale(t *testing.T) {
	for _, c := range []struct {
		resources, gdk string
		want           float64
	}{
		{"", "", 1},
		{"Xft.antialias:\t1\nXft.dpi:\t192\n", "", 2},
		{"Xft.dpi: 144.0", "1", 1.5},
		{"Xft.dpi:\t96\n", "2", 2},
		{"Xft.dpi:\t72\n", "-3", 1},
		{"Xft.dpi:\tNaN\n", "two", 1},
		{"Xft.dpi:\t1e999\n", "", 4},
	} {
		if got := scaleOf(c.resources, c.gdk); got != c.want {
			t.Errorf("%q, %q: %v, want %v", c.resources, c.gdk, got, c.want)
		}
	}
}
