package files

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"
)

func TestLongFileNameIsElidedInTheMiddleToFitWidth(t *testing.T) {
	test.NewTempApp(t)
	const name = "Minutes of the general assembly, version 12.pdf"
	if got := FitFileName(name, FileNameWidth(name)); got != name {
		t.Errorf("a name that fits becomes %q", got)
	}
	got := FitFileName(name, 226)
	if wide := FileNameWidth(got); !strings.HasPrefix(got, "Minutes of") || !strings.HasSuffix(got, "ion 12.pdf") || wide > 227 || wide < 200 {
		t.Errorf("the name becomes %q, which is %v wide", got, wide)
	}
	for _, odd := range []string{"", ".", ".profile", strings.Repeat("x", 200), "a." + strings.Repeat("é", 100)} {
		if got := FitFileName(odd, 100); FileNameWidth(got) > 102 {
			t.Errorf("%q becomes %q", odd, got)
		}
	}
}
