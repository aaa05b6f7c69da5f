package transcript

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"tertulia/chat"
)

// settling is a room with pages of two messages, in which more messages are final after each page.
type settling struct{ total, final, step int }

func (r *settling) Page(_ context.Context, q chat.PageQuery) (page chat.Page, _ error) {
	for i := range r.total {
		m := chat.Message{ID: fmt.Sprint(i), State: chat.Tentative, Position: fmt.Sprint(chat.BeforeTentative, i)}
		if i < r.final {
			m.State, m.Position = chat.Final, fmt.Sprint(chat.BeforeAll, i)
		}
		if m.Position > q.After {
			page.Messages = append(page.Messages, m)
		}
	}
	if page.Newer = len(page.Messages) > 2; page.Newer {
		page.Messages = page.Messages[:2]
	}
	r.final += r.step
	return page, nil
}

func TestMessageFinalizedDuringReadIsDeliveredOnce(t *testing.T) {
	want := []string{"0", "1", "2", "3", "4", "5", "6", "7", "8"}
	for final := range len(want) + 1 {
		for step := range 6 {
			var got []string
			err := Read(t.Context(), &settling{len(want), final, step}, "room", func(m chat.Message) error {
				got = append(got, m.ID)
				return nil
			})
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("%d are final, and %d more after each page: %v, %v", final, step, got, err)
			}
		}
	}
}
