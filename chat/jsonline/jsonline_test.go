package jsonline

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestSystemLineTextHasKeyTagForPeopleButNotInJSON(t *testing.T) {
	for _, c := range []struct {
		kind   chat.Kind
		change chat.Change
		want   string
	}{
		{chat.KindJoined, chat.Change{Who: "Ana"}, "Ana (00ff 1234) joined"},
		{chat.KindJoined, chat.Change{Who: "Ana", At: "Bob"}, "Ana (00ff 1234) now writes at the computer of Bob"},
		{chat.KindJoined, chat.Change{Who: "Ana", At: "Bob", Phone: true}, "Ana (00ff 1234) joined in a browser, through the computer of Bob"},
		{chat.KindJoined, chat.Change{Who: "Ana", Phone: true}, "Ana (00ff 1234) joined in a browser"},
		{chat.KindLeft, chat.Change{Who: "Ana"}, "Ana (00ff 1234) left"},
		{chat.KindPromoted, chat.Change{Who: "Eva", By: "Ana"}, "Ana (00ff 1234) made Eva an administrator"},
		{chat.KindRenamed, chat.Change{Who: "Ana", Old: "Eva", New: "Ana"}, "Eva is now Ana (00ff 1234)"},
	} {
		m := chat.Message{Kind: c.kind, Sender: "Ana", Tag: "00ff 1234", Change: c.change, Origin: "n2"}
		if got := ChangeWords(&m); got != c.want {
			t.Errorf("%s: %q, want %q", c.kind, got, c.want)
		}
		// Programs compare the lines of several nodes, which know people under different names.
		l := MessageOf(m)
		if same := strings.NewReplacer(" (00ff 1234)", "", "computer of Bob", "computer of n2").Replace(c.want); l.Text != same || l.Sender != "Ana" || l.Tag != "00ff 1234" || l.Phone != c.change.Phone {
			t.Errorf("%s: %+v, want %q", c.kind, l, c.want)
		}
	}
}
