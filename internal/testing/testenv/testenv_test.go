package testenv

import "testing"

// ending records how a test was ended.
type ending struct {
	testing.TB
	how string
}

func (e *ending) Fatalf(string, ...any) { e.how = "fails" }
func (e *ending) Skipf(string, ...any)  { e.how = "is skipped" }

func TestATestThatLacksSomethingIsSkippedButFailsInCI(t *testing.T) {
	for _, c := range []struct{ ci, network, want string }{
		{"", "", "is skipped"},
		{"true", "", "fails"},
		{"", "1", "runs"},
		{"true", "1", "runs"},
	} {
		t.Setenv("CI", c.ci)
		t.Setenv("TEST_OWN_NETWORK", c.network)
		e := &ending{t, "runs"}
		if NeedsOwnNetwork(e); e.how != c.want {
			t.Errorf("%+v: the test %s", c, e.how)
		}
	}
}
