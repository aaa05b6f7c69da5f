package messages

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/fakenode"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func factNamed(facts []kit.Fact, label string) string {
	i := slices.IndexFunc(facts, func(f kit.Fact) bool { return f.Label == label })
	if i < 0 {
		return ""
	}
	return facts[i].Value
}

func TestAMessageIsToldOfInWordsFirst(t *testing.T) {
	info := chat.Info{Message: fakenode.Message(7, "Bob")}
	if got := infoWords(&info); got != phrase.InfoMoves {
		t.Errorf("in the tail: %q", got)
	}
	fakenode.Finalize(&info.Message, 1234)
	if got := infoWords(&info); got != phrase.InfoStays {
		t.Errorf("final: %q", got)
	}
	info.Message.Late, info.Missing = true, []string{"n4", "n5"}
	if got, want := infoWords(&info), "n4 and n5 do not have it yet. "+phrase.InfoLate; got != want {
		t.Errorf("late: %q, want %q", got, want)
	}
}

func TestAMessageIsToldOfInFigures(t *testing.T) {
	info := fakenode.AboutMessage()
	info.Message = fakenode.Message(7, "Bob")
	m := &info.Message
	fakenode.Finalize(m, 1234)
	m.Leader, m.Hash, m.Epoch, m.Lamport = "n3", strings.Repeat("ab", 32), 4, 99
	facts := InfoFacts(&info, fakenode.Start)
	for label, want := range map[string]string{
		"From": "Bob", "Person’s key": m.SenderID, "Computer": "n2", "Fingerprint": info.Author.Fingerprint,
		"Signature checked": "yes", "Position": "1,234", "Logical clock": "99", "Sequence number": "17", "Epoch": "4", "Term": "3", "Leader": "n3",
		"Received here": kit.Lang().Time(info.Arrived, fakenode.Start), "Written after": "n3: Morning! Did anybody bring the second volume?",
		"Delivered to": "3 of 4: n1, n2, n3", "Not yet to": "n4", "Read by": "Bob, Émile",
		"Hash of the order": m.Hash, "Message": "m/7",
	} {
		if got := factNamed(facts, label); got != want {
			t.Errorf("%s = %q, want %q", label, got, want)
		}
	}
	var jumps []string
	for _, f := range facts {
		if f.Jump != "" {
			jumps = append(jumps, f.Jump)
		}
	}
	if want := []string{"m/0"}; !slices.Equal(jumps, want) {
		t.Errorf("jumps = %q, want %q: what is no message cannot be shown", jumps, want)
	}
	m.State, m.Index, m.Epoch, m.Leader, m.Hash, info.Term = chat.Tentative, 0, 0, "", "", 0
	info.Readers, info.Signed = nil, false
	facts = InfoFacts(&info, fakenode.Start)
	for label, want := range map[string]string{"Position": "", "Term": "", "Leader": "", "Epoch": "", "Signature checked": "no", "Read by": ""} {
		if got := factNamed(facts, label); got != want {
			t.Errorf("in the tail: %s = %q, want %q", label, got, want)
		}
	}
}

func TestFactsOfASheetDoNotOverlap(t *testing.T) {
	test.NewTempApp(t)
	info := fakenode.AboutMessage()
	info.Message = fakenode.Message(7, strings.Repeat("B", 300))
	info.Message.ID = strings.Repeat("0123456789", 20)
	s := &kit.Sketch{Width: kit.SizeForm}
	kit.DrawFacts(s, infoWords(&info), InfoFacts(&info, fakenode.Start), func(string) {})
	drawtest.CheckApart(t, s.Objects, fyne.NewSize(kit.SizeForm, s.Y))
}
