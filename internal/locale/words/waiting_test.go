package words

import (
	"testing"

	"tertulia/chat"
)

func TestWaitingSaysHowManyMembersMustAnswer(t *testing.T) {
	for enough, want := range map[int]string{
		0: "Messages become final after an answer from Ana, Ben and Cid.",
		2: "Messages become final after an answer from any 2 of Ana, Ben and Cid.",
	} {
		w := chat.Waiting{Reason: chat.WaitAnswer, Members: []string{"Ana", "Ben", "Cid"}, Enough: enough}
		if got := Waiting("", w); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
