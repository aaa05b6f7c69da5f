// Package sendretry contains the logic that all front ends share for sending drafts to a node that may be
// unreachable: batching, retry with backoff, checking whether a message is final, and placeholder messages.
// It stores no drafts and is independent of transport and UI.
package sendretry

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
)

const (
	maxBatch      = 500       // messages in one call
	maxBatchBytes = 256 << 10 // bytes of text in one call
)

// Batch returns the longest prefix of drafts that fits in one call and goes to a single room. It always
// includes the first draft.
func Batch(drafts []chat.Draft) []chat.Draft {
	size := 0
	for i, d := range drafts {
		size += sizeOf(d)
		if i == 0 {
			continue
		}
		isFull := i == maxBatch || size > maxBatchBytes
		if isFull || d.Room != drafts[0].Room {
			return drafts[:i]
		}
	}
	return drafts
}

// sizeOf returns the total size of the texts in d, in bytes.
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

// Retry calls try until it returns false or ctx is done. The delay between calls starts at first and doubles
// up to longest.
func Retry(ctx context.Context, first, longest time.Duration, try func() (again bool)) {
	pause := first
	for try() {
		if !Wait(ctx, pause) {
			return
		}
		pause = backoff.Double(pause, longest)
	}
}

// Wait sleeps for d or until ctx is done. It returns false if ctx is done.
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

// Around fetches the message id that resulted from sending d, and its neighbours, up to limit messages in
// total. This is needed because a resent draft may have become final long ago, in which case no stream
// delivers it.
func Around(ctx context.Context, n Reader, d chat.Draft, id string, limit int) ([]chat.Message, error) {
	page, err := n.Page(ctx, chat.PageQuery{Room: d.Room, Around: id, Limit: limit})
	// Pages omit hidden messages, and changes such as edits. Info returns those too.
	isOmitted := d.Kind.Changes() || chat.CodeOf(err) == chat.CodeNotFound
	if !isOmitted {
		return page.Messages, err
	}
	info, err := n.Info(ctx, d.Room, id)
	if err != nil {
		return nil, err
	}
	return []chat.Message{info.Message}, nil
}

// Tentative returns the placeholder that the author sees for a new message until the node reports it. The
// placeholder has no ID.
func Tentative(d chat.Draft) chat.Message {
	if !d.Kind.Said() {
		d.Kind = chat.KindText
	}
	return chat.Message{
		Kind:        d.Kind,
		State:       chat.Tentative,
		Mine:        true,
		ClientID:    d.ClientID,
		Sender:      d.Username,
		Bot:         d.Bot,
		Text:        d.Text,
		ReplyTo:     d.ReplyTo,
		Time:        d.Written,
		LinkPreview: d.LinkPreview,
	}
}
