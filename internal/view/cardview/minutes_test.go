package cardview

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestMinutesWarnOfEveryOpenVote(t *testing.T) {
	polls := make([]chat.Card, 3)
	for i, title := range []string{"Fence", "Roof", "Gate"} {
		polls[i].Type, polls[i].Title, polls[i].Closed = chat.CardPoll, title, title == "Roof"
	}
	polls[2].Type = chat.CardElection
	if got := OpenVoteWarning(polls, locale.English); !strings.Contains(got, "“Fence” and “Gate”") {
		t.Errorf("the warning is %q", got)
	}
}
