package api

import (
	"context"
	"strings"
	"testing"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// endless is a node whose room repeats one text for ever.
type endless struct {
	Node
	text string
}

func (n endless) Finals(_ context.Context, _ string, after uint64, limit int) (list []chat.Message, _ error) {
	for i := range uint64(limit) {
		list = append(list, chat.Message{Index: after + i + 1, Text: n.text})
	}
	return list, nil
}

func TestHistoryPageHoldsFewerMessagesWhenTextsAreLong(t *testing.T) {
	for length, want := range map[int]int{64: chat.MaxPage, chat.MaxTextBytes: pageFinals} {
		page, err := history(t.Context(), endless{text: strings.Repeat("x", length)}, &pb.HistoryRequest{})
		next, _ := parsePageToken(page.GetNextPageToken())
		if got := len(page.GetMessages()); err != nil || got != want || next.index != uint64(want) {
			t.Errorf("texts of %d bytes: %d messages, then %v, %v; want %d", length, got, next, err, want)
		}
	}
}
