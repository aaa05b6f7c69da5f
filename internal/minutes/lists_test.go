package minutes

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestTheListsOfVersion1ReadAsTheyDid(t *testing.T) {
	by, at := chat.Person{Name: "Ana", ID: strings.Repeat("ab", 32)}, time.Unix(3600, 0).UTC()
	items := []chat.CardItem{{Text: "A", By: by, Time: at, Now: true, Count: 2}, {Text: "B", By: by}, {Text: "C", By: by, Time: at, Done: true}}
	var said strings.Builder
	for _, w := range []*words{&english, &portuguese} {
		for _, spec := range []chat.CardSpec{{Type: chat.CardSpeakers}, {Type: chat.CardQuestions}, {Type: chat.CardQuestions, HideNames: true}} {
			for _, b := range new(Minutes).result(w, &chat.Card{CardSpec: spec, Items: items}) {
				fmt.Fprintf(&said, "%q %q %q\n", b.label, b.text, b.note)
			}
		}
	}
	if hash := fmt.Sprintf("%x", sha256.Sum256([]byte(said.String()))); hash != "56421dae9338bfe4a1efa1648e729d3d3d0a292910561a332c82cf76e2da17f8" {
		t.Errorf("saved pages would fail. The lists have the hash %s:\n%s", hash, &said)
	}
}
