package wake

import "testing"

func TestRepeatedWakesCoalesceIntoOneSignal(t *testing.T) {
	s := New()
	s.Wake()
	s.Wake()
	if len(s) != 1 {
		t.Errorf("%d wakes wait", len(s))
	}
}
