package jsonline

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestMailboxSystemLinesHaveExpectedKindAndText(t *testing.T) {
	for kind, want := range map[chat.Kind]string{
		chat.KindMailboxAdded:   "Ana added the mailbox pi, which keeps messages but cannot read them",
		chat.KindMailboxRemoved: "Ana removed the mailbox pi",
		chat.KindSettles:        "Ana decided: pi settles the order",
		chat.KindUnsettled:      "Ana decided: pi no longer settles the order",
	} {
		if l := MessageOf(chat.Message{Kind: kind, Change: chat.Change{Who: "pi", By: "Ana"}}); l.Event != "system" || l.Kind != string(kind) || l.Text != want {
			t.Errorf("%s: %+v", kind, l)
		}
	}
}

func TestMessageJSONHasMailedFlagOnlyIfMailboxStoresIt(t *testing.T) {
	for _, mailed := range []bool{false, true} {
		var b strings.Builder
		if err := Write(&b, MessageOf(chat.Message{Kind: chat.KindText, Mailed: mailed})); err != nil || strings.Contains(b.String(), `"mailed":true`) != mailed {
			t.Errorf("mailed %v: %s, %v", mailed, b.String(), err)
		}
	}
}
