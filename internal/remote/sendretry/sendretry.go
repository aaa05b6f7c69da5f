// Package sendretry has the rules by which every front end hands drafts to a node that may be
// away: how many go into a call, when a call is repeated, how to learn whether one is final, and
// how one looks meanwhile. It keeps no drafts, and knows neither a transport nor a screen.
package sendretry

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
)

const (
	maxBatch      = 500       // messages in one call
	maxBatchBytes = 256 << 10 // of text in one call
)

// Batch returns the first drafts, as many as one call takes: at least one, and all to one room.
func Batch(drafts []chat.Draft) []chat.Draft {
	size := 0
	for i, d := range drafts {
		if size += sizeOf(d); i > 0 && (d.Room != drafts[0].Room || i == maxBatch || size > maxBatchBytes) {
			return drafts[:i]
		}
	}
	return drafts
}

// sizeOf returns the bytes of the texts in d.
func sizeOf(d chat.Draft) int {
	size := len(d.Text)
	if d.Move != nil {
		size += len(d.Move.Text)
	}
	if d.Card != nil {
		for _, text := range slices.Concat(d.Card.Options, d.Card.Voters, []string{d.Card.Title}) {
			size += len(text)
		}
	}
	return size
}

// Retry calls try, and calls it again while it asks for that and ctx lasts. The pause between
// two calls doubles from first to longest.
func Retry(ctx context.Context, first, longest time.Duration, try func() (again bool)) {
	for pause := first; try() && Wait(ctx, pause); {
		pause = min(2*pause, longest)
	}
}

// Wait returns after d, or when ctx ends. It reports whether ctx still lasts.
func Wait(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// Reader is the part of [chat.Node] that [Around] needs.
type Reader interface {
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	Info(ctx context.Context, room, id string) (chat.Info, error)
}

// Around reads the message that n has made of d under id, and its neighbours: at most limit in all.
// A repeat may have become final long ago, and then no stream brings it.
func Around(ctx context.Context, n Reader, d chat.Draft, id string, limit int) ([]chat.Message, error) {
	page, err := n.Page(ctx, chat.PageQuery{Room: d.Room, Around: id, Limit: limit})
	if !d.Kind.Changes() && chat.CodeOf(err) != chat.CodeNotFound {
		return page.Messages, err
	}
	info, err := n.Info(ctx, d.Room, id) // pages have no changes, and nothing hidden
	if err != nil {
		return nil, err
	}
	return []chat.Message{info.Message}, nil
}

// Tentative returns a text as its author sees it until a node tells of it. It has no ID yet.
func Tentative(d chat.Draft) chat.Message {
	return chat.Message{
		Kind: chat.KindText, State: chat.Tentative, Mine: true, ClientID: d.ClientID,
		Sender: d.Username, Bot: d.Bot, Text: d.Text, ReplyTo: d.ReplyTo, Time: d.Written,
	}
}
