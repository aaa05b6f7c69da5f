package rowview

import (
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

func factNamed(facts []markup.Fact, label string) string {
	i := slices.IndexFunc(facts, func(f markup.Fact) bool { return f.Label == label })
	if i < 0 {
		return ""
	}
	return facts[i].Value
}

func TestInfoTextSummarizesDeliveryAndFinality(t *testing.T) {
	info := chat.Info{Message: fakenode.Message(7, "Bob"), Signed: true}
	if got := InfoText(locale.English, &info); got != phrase.InfoDelivered+" "+phrase.TentativeAbout {
		t.Errorf("in the tail: %q", got)
	}
	fakenode.Finalize(&info.Message, 1234)
	if got := InfoText(locale.English, &info); got != phrase.InfoDelivered {
		t.Errorf("final: %q", got)
	}
	info.Message.Late, info.Missing = true, []string{"n4", "n5"}
	if got, want := InfoText(locale.English, &info), "n4 and n5 may not have this message yet. "+phrase.InfoLate; got != want {
		t.Errorf("late: %q, want %q", got, want)
	}
	info.Message.Late, info.Message.File = false, &chat.File{Name: "garden.avi"}
	info.Message.Mine = true
	if got, want := InfoText(locale.English, &info), "n4 and n5 may not have the whole file yet."; got != want {
		t.Errorf("with the user's file: %q, want %q", got, want)
	}
	info.Message.Mine, info.Missing = false, nil
	if got, want := InfoText(locale.English, &info), phrase.InfoDelivered+" "+phrase.InfoFileUnknown; got != want {
		t.Errorf("with another person's file: %q, want %q", got, want)
	}
}

func TestInfoTextSaysWhetherItIsAboutTheEdit(t *testing.T) {
	info := chat.Info{Message: chat.Message{State: chat.Final, Edited: true}, Signed: true}
	if got, want := InfoText(locale.English, &info), phrase.InfoDelivered+" "+phrase.InfoOlderText; got != want {
		t.Errorf("another person's message: %q, want %q", got, want)
	}
	info.Message.Mine, info.Missing = true, []string{"n4"}
	if got, want := InfoText(locale.English, &info), "n4 may not have the edited message yet."; got != want {
		t.Errorf("an own message: %q, want %q", got, want)
	}
}

func TestInfoFactsDoNotClaimThatAnEditWasRead(t *testing.T) {
	info := chat.Info{Message: chat.Message{Edited: true}, Readers: []chat.Person{{Name: "Bob"}}}
	if facts, _ := InfoFacts(locale.English, &info, fakenode.Start); facts[0].Label != phrase.InfoReadAnyVersion {
		t.Errorf("the facts are %+v", facts)
	}
}

func TestInfoTextOfADeletedMessageIsAboutTheDeletion(t *testing.T) {
	info := chat.Info{Message: chat.Message{State: chat.Final, DeletedBy: chat.Person{Name: "n1"}}, Signed: true}
	if got := InfoText(locale.English, &info); got != phrase.InfoDeleted {
		t.Errorf("if everybody has it: %q", got)
	}
	info.Missing = []string{"n4"}
	if got, want := InfoText(locale.English, &info), "The deletion may not have reached n4 yet."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestInfoFactsListMessageMetadata(t *testing.T) {
	info := fakenode.SampleInfo()
	info.Message = fakenode.Message(7, "Bob")
	m := &info.Message
	fakenode.Finalize(m, 1234)
	m.Leader, m.Hash, m.Epoch, m.Lamport = "n3", strings.Repeat("ab", 32), 4, 99
	facts := allFacts(locale.English, &info, fakenode.Start)
	for label, want := range map[string]string{
		"From": "Bob", "Person’s key": m.SenderID, "Computer": "n2", "Computer’s code": info.Author.Fingerprint,
		"Signature checked": "yes", "Position": "1,234", "Logical clock": "99", "Sequence number": "17", "Epoch": "4", "Term": "3", "Leader": "n3",
		"Received here": locale.English.Time(info.Arrived, fakenode.Start), "Sender had seen": "n3: Morning! Did anybody bring the second volume?",
		"Delivered to": "3 of 4: n1, n2, n3", "Not known to have it": "n4", "Read by": "Bob, Émile",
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
		t.Errorf("jumps = %q, want %q: only messages can be shown", jumps, want)
	}
	m.State, m.Index, m.Epoch, m.Leader, m.Hash, info.Term = chat.Tentative, 0, 0, "", "", 0
	info.Readers = nil
	facts = allFacts(locale.English, &info, fakenode.Start)
	for label, want := range map[string]string{"Position": "", "Term": "", "Leader": "", "Epoch": "", "Read by": ""} {
		if got := factNamed(facts, label); got != want {
			t.Errorf("in the tail: %s = %q, want %q", label, got, want)
		}
	}
}

func TestDeliveredToExcludesAuthor(t *testing.T) {
	info := chat.Info{Signed: true, Author: chat.Member{Title: "Ana", Self: true}, Holders: []string{"Ana"}, Missing: []string{"Bob", "Cid"}, Arrived: fakenode.Start}
	for _, want := range []string{phrase.InfoNobody, "1 of 2: Bob"} {
		facts := allFacts(locale.English, &info, fakenode.Start)
		if got := factNamed(facts, "Delivered to"); got != want || factNamed(facts, "Received here") != "" {
			t.Errorf("delivered to %q, want %q, in %v", got, want, facts)
		}
		info.Holders, info.Missing = []string{"Ana", "Bob"}, []string{"Cid"}
	}
}

func TestNamesakeTagAppearsInPreviewQuoteTypingAndInfo(t *testing.T) {
	const tagged = "Clara (4b41 61c9)"
	other := fakenode.Message(1, "Clara")
	other.Tag = "4b41 61c9"
	clara := chat.Person{Name: "Clara", ID: "00ff", Tag: other.Tag}

	who, _ := Preview(locale.English, &other)
	info := chat.Info{Message: other, Readers: []chat.Person{{Name: "Clara", ID: "1"}, clara}}
	for what, c := range map[string][2]string{
		"the list of conversations": {who, tagged + ": "},
		"the answer":                {QuoteOf(locale.English, other.ID, &other).Name, tagged},
		"who is writing":            {roomtext.TypingText(locale.English, []chat.Person{clara}), tagged + " is typing…"},
		"who read it":               {factNamed(allFacts(locale.English, &info, fakenode.Start), "Read by"), "Clara, " + tagged},
		"who wrote it":              {factNamed(allFacts(locale.English, &info, fakenode.Start), "From"), tagged},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: %q, want %q", what, c[0], c[1])
		}
	}
}

func TestUnsignedMessageInfoSaysAuthorIsUnverified(t *testing.T) {
	info := fakenode.SampleInfo()
	info.Message, info.Signed, info.Readers, info.Missing = fakenode.Message(7, "Bob"), false, nil, nil
	fakenode.Finalize(&info.Message, 3)
	for lang, want := range map[locale.Language]string{locale.English: "cannot check who wrote it", locale.Portuguese: "conferir quem a escreveu"} {
		words, facts := InfoText(lang, &info), allFacts(lang, &info, fakenode.Start)
		if !strings.Contains(words, want) || len(facts) != 2 || facts[0].Value != "Bob" || facts[1].Label != lang.Tr(phrase.InfoSent) {
			t.Error(markup.FactsText(words, facts))
		}
	}
}

func allFacts(lang locale.Language, info *chat.Info, now time.Time) []markup.Fact {
	plain, details := InfoFacts(lang, info, now)
	return append(plain, details...)
}

func TestInfoPromisesARemovedUserNoDelivery(t *testing.T) {
	info := chat.Info{Signed: true, Missing: []string{"Ana"}, Message: chat.Message{Kind: chat.KindText, Mine: true, Received: 1}}
	removed := &chat.Room{Waiting: chat.Waiting{Reason: chat.WaitRemoved}}
	if got := InfoTextIn(locale.English, &info, removed); got != phrase.InfoStranded {
		t.Errorf("an undelivered message has the text %q", got)
	}
	if got := InfoTextIn(locale.English, &info, &chat.Room{}); got != InfoText(locale.English, &info) {
		t.Errorf("a member's message has the text %q", got)
	}
}
