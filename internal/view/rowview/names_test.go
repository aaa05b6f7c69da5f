package rowview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
)

func TestLocalBotMessageIsNotShownAsOwn(t *testing.T) {
	ms := fakenode.Messages(2)
	for i := range ms {
		ms[i].Sender, ms[i].SenderID, ms[i].Mine = "Weather", "id-Weather", true
	}
	ms[0].Bot = true
	var got []string
	for _, r := range rowsOf(ms) {
		if r.Kind == RowMessage {
			got = append(got, fmt.Sprintf("%s %s mine=%t first=%t", r.Name, r.Tag, r.Mine, r.First))
		}
	}
	if want := []string{"Weather bot mine=false first=true", "Weather  mine=true first=true"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNamesakeMessageKeepsOldSenderNameAfterRename(t *testing.T) {
	now := NameBook{"1": {Name: "Mallory"}}.Of([]chat.Message{{Sender: "Ana", SenderID: "1", Namesake: chat.NamesakeKnown}, {Sender: "Mal", SenderID: "1", Kind: chat.KindText}})
	if now[0].Sender != "Ana" || now[1].Sender != "Mallory" {
		t.Errorf("they are shown as by %s and by %s", now[0].Sender, now[1].Sender)
	}
}

func TestSystemLinesPutKeyTagAfterSendersName(t *testing.T) {
	ms := fakenode.Messages(4)
	for i := range ms {
		ms[i].Sender, ms[i].Tag, ms[i].Mine = "Helga", "44c1 2d13", false
	}
	ms[0].Kind, ms[0].Change = chat.KindRemoved, chat.Change{Who: "root", By: "Helga"}
	ms[1].Kind, ms[1].Change = chat.KindJoined, chat.Change{Who: "Helga"}
	ms[2].Kind, ms[2].Change = chat.KindRenamed, chat.Change{Who: "Helga", Old: "Eva", New: "Helga"}
	var got []string
	for _, r := range rowsOf(ms) {
		if r.Kind == RowSystem {
			got = append(got, r.Text)
		}
	}
	if want := []string{"Helga (44c1 2d13) removed root", "Helga (44c1 2d13) joined", "Eva is now called Helga (44c1 2d13)"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMentionSpansDistinguishSelfFromOthers(t *testing.T) {
	const text = "@ana, **@Ana Maria** @Anabela x@Ana `@Ana`"
	passages, got := markup.Parse(text), map[markup.Mention]string{}
	named, _ := MessageRange{Names: NameBook{"1": {Name: "Ana Maria"}}, ReaderName: "Ana"}.mentionsIn(&chat.Message{Text: text})
	named.Mark(passages)
	for _, s := range passages[0].Spans {
		got[s.Mention] += text[s.At : s.At+len(s.Text)]
	}
	if got[markup.MentionMe] != "@ana" || got[markup.MentionOther] != "@Ana Maria" || got[markup.MentionNone] != ",  @Anabela x@Ana @Ana" {
		t.Errorf("the spans are %v", got)
	}
}

func TestReactionsDeletionsAndFoldedJoinsShowCurrentNames(t *testing.T) {
	ana := chat.Person{ID: "ana", Name: "Ana", Tag: "5255 ccec"}
	names, ms := NameBook{"ana": {Name: "Aninha"}}, fakenode.Messages(minJoins+2)
	for i := range minJoins {
		ms[i].Kind, ms[i].Change = chat.KindJoined, chat.Change{Who: "Ben"}
	}
	ms[0].SenderID, ms[0].Change.Who, ms[0].Tag = ana.ID, ana.Name, ana.Tag
	ms[minJoins].Reactions = []chat.Reaction{{Emoji: "👍", By: []chat.Person{ana}}}
	ms[minJoins+1].DeletedBy = ana
	rows := MessageRange{Messages: names.Of(ms), Names: names, Now: fakenode.Start}.Rows()
	rows = rows[len(rows)-3:]
	for _, text := range []string{rows[0].Text, slices.Collect(rows[1].Reactions.All())[0].Names, rows[2].Note} {
		if !strings.Contains(text, "Aninha") || strings.Contains(text, ana.Tag) {
			t.Errorf("%q lacks the current name", text)
		}
	}
	if ms[minJoins].Reactions[0].By[0] != ana {
		t.Error("the loaded message, which other sessions share, was modified")
	}
}
