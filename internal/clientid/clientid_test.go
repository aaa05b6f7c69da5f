package clientid

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"tertulia/ordering"
)

func TestClientIDPurposeAndReservedStatusDependOnEntryKindAndID(t *testing.T) {
	message := ordering.EntryID{Seq: 7}.String()
	for _, c := range []struct {
		kind     ordering.Kind
		id       string
		purpose  Purpose
		reserved bool
	}{
		{ordering.LineMessage, "build 7", None, false},
		{ordering.LineMessage, "tertulia/result/" + message, Result, true},
		{ordering.LineMessage, "tertulia/result/7", None, true},
		{ordering.LineMessage, PagePrefix + "tertulia/result/" + message, None, false},
		{ordering.LineReacted, "tertulia/result/7", None, false},
		{ordering.LineDeleted, "tertulia/expired/" + message, Expired, true},
		{ordering.LineDeleted, "tertulia/expired/1", None, true},
		{ordering.LineMessage, "tertulia/expired/" + message, None, true},
		{ordering.LineMessage, "tertulia/left", None, true},
		{ordering.LineMessage, "tertulia/leftovers", None, false},
		{ordering.LineMove, OfOpening("poll"), Open, true},
		{ordering.LineMove, "tertulia/open/door", None, false},
		{ordering.LinePortrait, "tertulia/portrait/mailbox/9", Mailboxes, true},
		{ordering.LineReacted, "tertulia/portrait/mailbox/9", None, false},
		{ordering.LineJoined, "tertulia/joined/" + message, Joined, false},
	} {
		purpose, _ := Parse(c.kind, c.id)
		reserved := IsReserved(c.kind, c.id)
		if purpose != c.purpose || reserved != c.reserved {
			t.Errorf("%q on kind %d: purpose %q, reserved %t", c.id, c.kind, purpose, reserved)
		}
	}
}

func TestNoRuleShadowsALaterOne(t *testing.T) {
	for i, earlier := range rules {
		for _, later := range rules[i+1:] {
			if earlier.purpose.IsPrefixOf(later.purpose.ID("")) {
				t.Errorf("%s shadows %s", earlier.purpose, later.purpose)
			}
		}
	}
}

func TestTheProtocolListsExactlyThesePurposes(t *testing.T) {
	protocol, err := os.ReadFile("../../docs/protocol/entries.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rules {
		if !strings.Contains(string(protocol), fmt.Sprintf("\n| `%s` |", r.purpose)) {
			t.Errorf("the table lacks %s", r.purpose)
		}
	}
	if rows := strings.Count(string(protocol), "\n| `"+namespace); rows != len(rules) {
		t.Errorf("the table has %d rows for %d purposes", rows, len(rules))
	}
}
