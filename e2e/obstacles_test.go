//go:build e2e

package e2e

import (
	"regexp"
	"testing"
)

// The words by which the terminal names an obstacle, and the way around it.
var (
	saysUDPBlocked   = regexp.MustCompile(`(blocks|may block) UDP`)
	saysRandomPorts  = regexp.MustCompile(`randomises ports`)
	saysNextStep     = regexp.MustCompile(`mailbox|relay`)
	saysLocalOnly    = regexp.MustCompile(`only on this network|only local addresses`)
	saysAllStored    = regexp.MustCompile(`1 of 1 stored, each at \d`)
	saysInternetFlag = regexp.MustCompile(`--internet\b`)
)

// saysTheyAreOff matches claims and advice that are wrong for members who are only out of reach.
var saysTheyAreOff = regexp.MustCompile(`(?i)nobody[^.]* is online|rooms recover`)

// namesObstacle reports whether a text names an obstacle that one of these homes has, and a next step.
func namesObstacle(text string, kinds ...homeKind) bool {
	for _, kind := range kinds {
		blocked := kind.outgoing != "" && saysUDPBlocked.MatchString(text)
		random := kind.nat == strictRouter && saysRandomPorts.MatchString(text)
		if blocked || random {
			return saysNextStep.MatchString(text)
		}
	}
	return false
}

// explains waits until the output of each command passes a check.
func (h *home) explains(check func(string) bool, commands ...string) {
	h.t.Helper()
	for _, command := range commands {
		var text string
		explained := holdsWithin(searchPatience, func() bool {
			text = h.prints(command)
			return check(text)
		})
		if !explained || saysTheyAreOff.MatchString(text) {
			h.t.Fatalf("%s at %s does not explain the obstacle:\n%s", command, h.name, text)
		}
	}
}

func TestHomesWithoutTheInternetFlagAreToldThatTheInviteIsLocal(t *testing.T) {
	t.Parallel()
	for _, kind := range []homeKind{plainHome, ipv6Home} {
		t.Run(kind.name, func(t *testing.T) {
			t.Parallel()
			w := newInternet(t)
			ana, ben := w.home("ana", kind), w.home("ben", kind)
			ana.up("--bootstrap")
			text := ana.prints("invite")
			if !saysLocalOnly.MatchString(text) || !saysInternetFlag.MatchString(text) {
				t.Errorf("the inviter reads:\n%s", text)
			}
			ben.up("--join", ana.invite())
			ben.explains(saysLocalOnly.MatchString, "rooms", "status")
		})
	}
}

func TestMembersWhoMoveToHomeNetworksGetHintAboutInternetFlag(t *testing.T) {
	t.Parallel()
	ana, _, _ := newInternet(t).goHomeFromSchool(upnpHome, (*home).up)
	ana.waitUntil("the others are missed", func() bool { return ana.connected() == 0 })
	ana.explains(saysInternetFlag.MatchString, "status", "doctor")
}

func TestHomeNodeReportsWhyHolePunchingFails(t *testing.T) {
	t.Parallel()
	for _, kind := range []homeKind{randomHome, webHome} {
		t.Run(kind.name, func(t *testing.T) {
			t.Parallel()
			w := newInternet(t).withDHT(smallDHT)
			ana, ben := w.home("ana", randomHome), w.home("ben", kind)
			ben.upWithDHT("--join", ana.upWithDHT("--bootstrap").Invite)
			ben.explains(func(text string) bool { return namesObstacle(text, kind) }, "rooms", "status", "doctor")
		})
	}
}
