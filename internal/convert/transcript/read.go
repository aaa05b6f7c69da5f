package transcript

import (
	"context"

	"tertulia/chat"
)

// Node is the part of a node that provides messages.
type Node interface {
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
}

// Read calls each for every visible message of a room, final ones first, and stops at the first error. A
// message that becomes final during the call is reported only once.
func Read(ctx context.Context, n Node, room string, each func(chat.Message) error) error {
	// Read the tentative messages first. Messages only move from tentative to final, so none can be missed.
	tail, err := Tentative(ctx, n, room)
	if err != nil {
		return err
	}
	waiting := make(map[string]bool, len(tail))
	for _, m := range tail {
		waiting[m.ID] = true
	}
	err = pages(ctx, n, room, chat.BeforeAll, func(m chat.Message) (bool, error) {
		if m.State != chat.Final {
			return false, nil
		}
		delete(waiting, m.ID)
		return true, each(m)
	})
	if err != nil {
		return err
	}
	for _, m := range tail {
		if !waiting[m.ID] {
			continue
		}
		if err := each(m); err != nil {
			return err
		}
	}
	return nil
}

// Tentative returns the messages of a room that are not final, in their current order.
func Tentative(ctx context.Context, n Node, room string) (tail []chat.Message, _ error) {
	err := pages(ctx, n, room, chat.BeforeTentative, func(m chat.Message) (bool, error) {
		tail = append(tail, m)
		return true, nil
	})
	return tail, err
}

// pages calls each for the messages after a position, until each returns false or an error.
func pages(ctx context.Context, n Node, room, after string, each func(chat.Message) (more bool, _ error)) error {
	for {
		page, err := n.Page(ctx, chat.PageQuery{Room: room, After: after, Limit: chat.MaxPage})
		if err != nil {
			return err
		}
		for _, m := range page.Messages {
			if more, err := each(m); err != nil || !more {
				return err
			}
			after = m.Position
		}
		if !page.Newer || len(page.Messages) == 0 {
			return nil
		}
	}
}
