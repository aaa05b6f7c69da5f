package sendretry

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestBatchStopsAtSizeLimitOrRoomChangeAndIsNeverEmpty(t *testing.T) {
	long := chat.Draft{Text: strings.Repeat("x", maxBatchBytes+1)}
	for want, drafts := range map[int][]chat.Draft{
		1:        {long, {}},
		2:        {{Room: "a"}, {Room: "a"}, {Room: "b"}, {Room: "a"}},
		3:        {{}, {}, {}, long},
		maxBatch: make([]chat.Draft, maxBatch+1),
	} {
		if got := len(Batch(drafts)); got != want {
			t.Errorf("the batch has %d drafts, want %d", got, want)
		}
	}
}

func TestRetryTriesAtLeastOnceAndStopsOnSuccessOrCancel(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for want, ctx := range map[int]context.Context{1: ended, 3: t.Context()} {
		tries := 0
		Retry(ctx, time.Nanosecond, time.Nanosecond, func() bool { tries++; return tries < 3 })
		if tries != want {
			t.Errorf("%d tries, want %d", tries, want)
		}
	}
}

// hider has every message, but that with the id "hidden" is on no page.
type hider struct{}

func (hider) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	if q.Around == "hidden" {
		return chat.Page{}, chat.ErrDeleted
	}
	return chat.Page{Messages: []chat.Message{{ID: "neighbour"}}}, nil
}

func (hider) Info(_ context.Context, _, id string) (chat.Info, error) {
	return chat.Info{Message: chat.Message{ID: id}}, nil
}

func TestAroundLookupReturnsHiddenMessagesAndEdits(t *testing.T) {
	for _, c := range []struct {
		kind     chat.Kind
		id, want string
	}{{"", "text", "neighbour"}, {"", "hidden", "hidden"}, {chat.KindEdited, "edit", "edit"}} {
		got, err := Around(t.Context(), hider{}, chat.Draft{Kind: c.kind}, c.id, 3)
		if err != nil || !slices.ContainsFunc(got, func(m chat.Message) bool { return m.ID == c.want }) {
			t.Errorf("around %s are %v, want %s: %v", c.id, got, c.want, err)
		}
	}
}
