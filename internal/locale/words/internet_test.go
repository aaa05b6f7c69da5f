package words

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestInviteOnAHotspotDoesNotExcludeHotspotsIfAKeeperAnswers(t *testing.T) {
	for _, viaKeeper := range []bool{false, true} {
		message, _ := LinkReach(chat.LinkReach{Scope: chat.ScopeSearch, Internet: chat.InternetRandomPorts, ViaKeeper: viaKeeper})
		if strings.Contains(message, notBetweenHotspots) == viaKeeper {
			t.Errorf("with a keeper: %t; %q", viaKeeper, message)
		}
	}
}

func TestWarningAllowsThatTheMemberHasQuitAndAdvisesNoSecondKeeper(t *testing.T) {
	message, hint := OutOfReach(chat.Warning{Kind: chat.WarnOutOfReach, Members: []string{"Uli"}, HasKeeper: true})
	if !strings.Contains(message, "may have quit") || strings.Contains(hint, "keep-going") {
		t.Error(message, hint)
	}
}

// The terminal adds the flags of the local node to every command that starts with the program's name.
func TestHotspotHintHasACompleteCommandForAnotherComputer(t *testing.T) {
	_, hint := InternetState(chat.InternetRandomPorts)
	if !strings.Contains(hint, "rooms keep-going NAME on") || strings.Contains(hint, "tertulia ") {
		t.Error(hint)
	}
}

func TestNodeThatSearchesIsNotToldToTurnTheSearchOn(t *testing.T) {
	_, hint := OutOfReach(chat.Warning{Kind: chat.WarnOutOfReach, Barrier: chat.BarrierInviterOff})
	if !strings.HasPrefix(hint, "Ask the inviter") {
		t.Errorf("a guest is told: %s", hint)
	}
	if text := Elsewhere(chat.InternetRandomPorts); strings.Contains(text, "--internet") {
		t.Errorf("a node at a hotspot is told: %s", text)
	}
}

func TestGuestAndInviterAreToldThatAKeeperMayNeedANewInvite(t *testing.T) {
	for _, kind := range []chat.WarningKind{chat.WarnOutOfReach, chat.WarnGuestOutOfReach} {
		for _, hasKeeper := range []bool{false, true} {
			_, hint := OutOfReach(chat.Warning{Kind: kind, Barrier: chat.BarrierRandomHere, HasKeeper: hasKeeper})
			if !strings.Contains(hint, "approval") {
				t.Errorf("%s: %s", kind, hint)
			}
		}
	}
}
