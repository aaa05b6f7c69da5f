package cardview

import (
	"context"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// openCards is a node that has these cards in every room.
type openCards []chat.Card

func (o openCards) Cards(context.Context, chat.CardQuery) ([]chat.Card, error) { return o, nil }

func TestMemberRemovalNotesMentionOpenPollOrSpeakerList(t *testing.T) {
	for cardType, want := range map[chat.CardType][]string{chat.CardPoll: {phrase.RemovalBallot}, chat.CardSpeakers: {phrase.RemovalHand}, chat.CardQuestions: nil} {
		if got := RemovalNotes(t.Context(), openCards{{CardSpec: chat.CardSpec{Type: cardType}}}, "r", locale.English); !slices.Equal(got, want) {
			t.Errorf("with an open %s, the notes are %q", cardType, got)
		}
	}
}

func TestTheCardOfMinutesWarnsOfAnOpenVote(t *testing.T) {
	node := openCards{{ID: "p", CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "Roof?"}}, {ID: "m", CardSpec: chat.CardSpec{Type: chat.CardMinutes}}}
	shown, _, _ := new(Cache).Read(t.Context(), node, "r", nil, Reader{Plays: true})
	if warning := shown.ByID["m"].Warning; !strings.Contains(warning, "“Roof?” is still open") {
		t.Errorf("the warning is %q", warning)
	}
}
