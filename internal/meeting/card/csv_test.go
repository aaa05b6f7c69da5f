package card

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestCardResultsExportAsCSVTable(t *testing.T) {
	people := []chat.Person{{Name: "=Ana"}, {Name: "Bob"}}
	for want, c := range map[string]chat.Card{
		"Title,Option,Votes,Voters,Result,May vote,Quorum,Majority needed,Opened (UTC)\r\n\"A \"\"roof\"\"\",For,2,\"'=Ana, Bob\",Carried,3,2,more for than against,1970-01-01 01:00:00\r\n\"A \"\"roof\"\"\",Did not vote,1,Bob,Carried,3,2,more for than against,1970-01-01 01:00:00\r\n": {
			CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: `A "roof"`, Majority: chat.MajoritySimple, Quorum: 2}, Time: time.Unix(3600, 0), Closed: true, State: chat.Final, Verdict: chat.Carried,
			Items: []chat.CardItem{{Text: "For", Count: 2, People: people}}, Voted: 2, Listed: 3, Missing: people[1:],
		},
		"Title,Option,Votes,Voters,Result\r\nLunch,soup,,,Open\r\n": {
			CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "Lunch", HideCounts: true}, Items: []chat.CardItem{{Text: "soup"}},
		},
		"Título;Pergunta;Votos;Nome;Hora (UTC);Situação\r\nPauta;'@todos;3;;;Respondida\r\n": {
			CardSpec: chat.CardSpec{Type: chat.CardQuestions, Title: "Pauta", Language: "pt-BR"}, Items: []chat.CardItem{{Text: "@todos", Count: 3, Done: true}},
		},
	} {
		var got strings.Builder
		if err := CSV(&got, &c, c.Language); err != nil || got.String() != "\uFEFF"+want {
			t.Errorf("got %q, %v; want %q", got.String(), err, want)
		}
	}
}

func TestCSVCellsEscapeSpreadsheetFormulas(t *testing.T) {
	for text, want := range map[string]string{
		"=1+1": "'=1+1", "+1": "'+1", "-1": "'-1", "@a": "'@a", "\ta": "'\ta", "\ra": "'\ra", "＝1": "'＝1", "\u3000 \u200b=1": "\u3000 \u200b'=1",
		"a;=1": "a;'=1", "a;\"=1": "a;\"'=1", "a\n=1": "a\n'=1", "1+1=2": "1+1=2",
	} {
		if got := plainCell(text, ";\t\r\n"); got != want {
			t.Errorf("%q is written as %q, want %q", text, got, want)
		}
	}
}

func TestAPortugueseReaderGetsSemicolonsWhateverTheLanguageOfTheCard(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "a;b,=1", Language: "en", Majority: chat.MajoritySimple},
		Closed:   true, State: chat.Final, Verdict: chat.Carried, Items: []chat.CardItem{{Text: "For", Count: 2}},
	}
	var got strings.Builder
	if want := "\r\n\"a;b,'=1\";A favor;2;;Aprovada;"; CSV(&got, &c, "pt-BR") != nil || !strings.Contains(got.String(), want) {
		t.Errorf("got %q, want %q in it", got.String(), want)
	}
}
