package minutes

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

func TestVersion1ListTextsMatchGoldenHash(t *testing.T) {
	by, at := chat.Person{Name: "Ana", ID: strings.Repeat("ab", 32)}, time.Unix(3600, 0).UTC()
	items := []chat.CardItem{{Text: "A", By: by, Time: at, Now: true, Count: 2}, {Text: "B", By: by}, {Text: "C", By: by, Time: at, Done: true}}
	var spoken strings.Builder
	for _, w := range []*words{&english, &portuguese} {
		for _, v := range []chat.Verdict{"", chat.Carried, chat.NotCarried, chat.NoQuorum} {
			spec := chat.CardSpec{Type: chat.CardPoll, Language: w.language, Answer: []int{2}}
			fmt.Fprintln(&spoken, card.Result(&chat.Card{CardSpec: spec, Items: slices.Repeat(items, 7), Verdict: v}))
		}
		for _, spec := range []chat.CardSpec{{Type: chat.CardSpeakers}, {Type: chat.CardQuestions}, {Type: chat.CardQuestions, HideNames: true}} {
			opening := card.Opening{Type: spec.Type, Title: "T", Language: w.language}
			fmt.Fprintln(&spoken, opening.Text(), card.Result(&chat.Card{CardSpec: chat.CardSpec{Type: spec.Type, Language: w.language}, Items: append(items, chat.CardItem{By: by})}))
			m := &Minutes{Opening: &card.Opening{Language: w.language, Stretch: &card.MinutesRange{Version: 1}}}
			record := cardRecord{layoutOf(m), &recordedMessage{Exhibit: &Exhibit{}}, &chat.Card{CardSpec: spec, Items: items}}
			for _, b := range record.blocks() {
				fmt.Fprintf(&spoken, "%q %q %q\n", b.label, b.text, b.note)
			}
		}
	}
	if hash := fmt.Sprintf("%x", sha256.Sum256([]byte(spoken.String()))); hash != "4f0688bd17ba786bb402baba7175c75525f8dfeb3de614c19dd3fc8318140aa1" {
		t.Errorf("saved pages would fail. The lists have the hash %s:\n%s", hash, &spoken)
	}
}
