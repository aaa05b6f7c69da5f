package client

import (
	"context"
	"slices"
	"sync"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// HistoryQuery asks for final messages of a room.
type HistoryQuery struct {
	Room      string
	From      uint64 // index of the first message; 0 = the oldest
	Limit     uint64 // maximum number of final messages; 0 = all
	Tentative bool   // append the tentative messages, in predicted order
}

// History calls each for every message of q, oldest first, until it returns an error.
func (c *Client) History(ctx context.Context, q HistoryQuery, each func(chat.Message) error) error {
	req := &pb.HistoryRequest{Room: q.Room, From: q.From, Limit: q.Limit, Tentative: q.Tentative}
	var ahead sync.WaitGroup
	defer ahead.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	next, err := call(ctx, c.service.History, req)
	for err == nil {
		page := next
		more := len(page.GetNextPageToken()) > 0
		if more { // prefetch the next page while this one is handled
			req.PageToken = page.GetNextPageToken()
			ahead.Go(func() { next, err = call(ctx, c.service.History, req) })
		}
		for _, m := range page.GetMessages() {
			if err := each(schema.ChatMessage(m)); err != nil {
				return err
			}
		}
		if !more {
			return nil
		}
		ahead.Wait()
	}
	return err
}

// Last calls each for the newest n messages of a room, oldest first, until it returns
// an error. Without tentative it counts only final messages.
func (c *Client) Last(ctx context.Context, room string, n uint64, tentative bool, each func(chat.Message) error) error {
	q := chat.PageQuery{Room: room}
	if !tentative {
		q.Before = chat.BeforeTentative
	}
	var pages [][]chat.Message // newest first
	for older := true; older && n > 0; {
		q.Limit = int(min(n, chat.MaxPage))
		page, err := c.Page(ctx, q)
		if err != nil {
			return err
		}
		if len(page.Messages) == 0 {
			break
		}
		pages = append(pages, page.Messages)
		n -= uint64(len(page.Messages))
		q.Before, older = page.Messages[0].Position, page.Older
	}
	for _, page := range slices.Backward(pages) {
		for _, m := range page {
			if err := each(m); err != nil {
				return err
			}
		}
	}
	return nil
}
