//go:build e2e

package e2e

import (
	"os/exec"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// village is a street whose laptops all have a cable to the switch in the centre. The switch
// drops the packets that are to be lost.
type village struct {
	*street
	centre string
	leases int // addresses given so far
}

func newVillage(t *testing.T) *village {
	t.Helper()
	if _, err := exec.LookPath("nft"); err != nil {
		testenv.Lacks(t, "a village needs nft, which .ci/packages test installs")
	}
	s := newStreet(t)
	return &village{street: s, centre: s.newCentre()}
}

// drop makes the switch follow these rules of nftables, and no others.
func (v *village) drop(rules string) {
	v.t.Helper()
	run(v.t, "add table bridge storm\ndelete table bridge storm\n"+
		"table bridge storm {\nchain forward {\ntype filter hook forward priority 0\n"+rules+"}\n}\n",
		"ip", "netns", "exec", v.centre, "nft", "-f", "-")
}

// run runs a command that must succeed.
func run(t *testing.T, stdin, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Stdin = strings.NewReader(stdin)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v: %s", name, args, err, out)
	}
}
