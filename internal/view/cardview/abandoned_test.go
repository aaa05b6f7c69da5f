package cardview

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

func TestAbandonedPollShowsNoteInsteadOfClosingTime(t *testing.T) {
	want := []string{"Nobody can close this poll or list: Rosa, who opened it, has left, and there is no administrator."}
	for _, overdue := range []bool{false, true} {
		c := chat.Card{
			CardSpec: chat.CardSpec{Type: chat.CardPoll, Until: time.Unix(9, 0), HideCounts: true},
			Author:   chat.Person{Name: "Rosa"}, Overdue: overdue, Abandoned: true,
		}
		if v := Of(&c, Reader{Plays: true}); !slices.Equal(v.Notes, want) || v.ClosesMS != 0 || v.Docked {
			t.Errorf("overdue %v: it reads %+v", overdue, v)
		}
	}
}
