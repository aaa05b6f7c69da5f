package cardview

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestCloseConfirmationStatesMissingQuorumAndVotes(t *testing.T) {
	for voted, want := range map[int]string{
		4:  "The quorum is not reached: 4 of the 8 votes needed. Not voted yet: 8 of 12. ",
		8:  "Not voted yet: 4 of 12. ",
		12: "",
	} {
		c := chat.Card{CardSpec: chat.CardSpec{Quorum: 8}, Listed: 12, Voted: voted}
		if got := closeQuestion(&c, Reader{Lang: locale.English}); got != want+phrase.CardEndSure {
			t.Errorf("with %d votes: %q", voted, got)
		}
	}
}
