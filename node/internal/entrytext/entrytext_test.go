package entrytext

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/ordering"
)

func TestEveryLineKindAndDeedMapsToAChatKind(t *testing.T) {
	for k := ordering.LineMessage; k < ordering.LineDecision; k++ {
		if KindOf(k, 0) == chat.KindUnknown {
			t.Errorf("kind %d of an entry has no kind for people", k)
		}
	}
	for d := ordering.Appoint; d <= ordering.Reorder; d++ {
		if KindOf(ordering.LineDecision, d) == chat.KindUnknown {
			t.Errorf("deed %d has no kind for people", d)
		}
	}
}

func TestJoinLeaveAndRenameLinesNeedAClientStamp(t *testing.T) {
	payload := &ordering.Payload{Name: "Ana"}
	for _, k := range []ordering.Kind{ordering.LineJoined, ordering.LineLeft, ordering.LineRenamed} {
		if l := LineOf(&ordering.Entry{Kind: k}, payload); l.Readable || l.Sender != "" {
			t.Errorf("kind %d without a stamp reads %+v", k, l)
		}
		if l := LineOf(&ordering.Entry{Kind: k, Client: &ordering.Stamp{}}, payload); !l.Readable || l.Sender != "Ana" {
			t.Errorf("kind %d with a stamp reads %+v", k, l)
		}
	}
}

func TestOrderSwitchEntryIsNotEncrypted(t *testing.T) {
	for kind, want := range map[ordering.Kind]bool{ordering.LineMessage: true, ordering.LineRenamed: true, 200: true, ordering.LineSwitch: false, ordering.KindKey: false} {
		if kind.Encrypted() != want {
			t.Errorf("kind %d: encrypted is %t", kind, !want)
		}
	}
}

func TestMailboxSystemLineIsHiddenOnlyIfDirectRoomsRequesterSignedIt(t *testing.T) {
	pair := ordering.Pair{From: ordering.PersonKey{1}, To: ordering.PersonKey{2}}
	decision := ordering.Decision{Deed: ordering.Settle, By: "Ana", Name: "box", Device: ordering.DeviceKey{3}, On: true}
	for signer, hidden := range map[ordering.PersonKey]bool{pair.From: true, pair.To: false} {
		stamp := &ordering.Stamp{Key: signer, ID: clientid.MailboxAsked.ID("1")}
		e := &ordering.Entry{Kind: ordering.LineDecision, Body: decision.Encode(), Client: stamp}
		if l := InPair(pair, e, PlainLine(e)); l.Changes != hidden {
			t.Errorf("the line of person %d is %+v", signer[0], l)
		}
	}
}
