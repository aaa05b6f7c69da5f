// Package history turns stored lines into the messages that users see, with edits, reactions and delivery
// status applied. It provides pages, search, pins, mentions and the room list. It never writes entries to a
// room.
//
// It reads each page from disk, so a front end needs no copy of a room, and a room can have any length.
package history

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"math"
	"slices"

	lru "github.com/hashicorp/golang-lru/v2"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// History answers queries about the messages of a node's rooms.
type History struct {
	host   *host.Host
	people *people.People
	rooms  *registry.Registry
	cache  *filecache.Cache

	mentions     mentions
	openings     *lru.Cache[ordering.Hash, chat.CardType]
	cardChanges  *lru.Cache[ordering.Hash, cardChanges]       // by the hash of the card's message
	linkPreviews *lru.Cache[ordering.Hash, *chat.LinkPreview] // nil for a message without a valid preview

	// Complete, if set, fills in the fields of a chat.Room that other packages own.
	Complete func(context.Context, ordering.RoomID, *chat.Room)
	// Count returns the tallied card to display in a result message. It must be set before any message is
	// read.
	Count func(ctx context.Context, r *replica.Room, id string) (chat.Card, error)
}

// New returns a History for the given rooms.
func New(h *host.Host, p *people.People, rooms *registry.Registry, cache *filecache.Cache) *History {
	openings, _ := lru.New[ordering.Hash, chat.CardType](maxOpenings) // fails only if the size is not positive
	changes, _ := lru.New[ordering.Hash, cardChanges](maxCachedCards)
	linkPreviews, _ := lru.New[ordering.Hash, *chat.LinkPreview](maxLinkPreviews)
	return &History{
		host:         h,
		people:       p,
		rooms:        rooms,
		cache:        cache,
		openings:     openings,
		cardChanges:  changes,
		linkPreviews: linkPreviews,
	}
}

// Page returns a page of a room's messages. Tentative messages appear in their predicted order.
func (h *History) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	r, err := h.rooms.Find(ctx, q.Room)
	if err != nil {
		return chat.Page{}, err
	}
	if q.Limit < 0 || q.Limit > chat.MaxPage {
		return chat.Page{}, chat.Errorf(chat.CodeInvalid,
			"The page size must be between 1 and %d messages.", chat.MaxPage)
	}
	q.Limit = cmp.Or(q.Limit, 100)
	if c := h.chainOf(r); len(c.rooms) > 1 {
		return c.page(ctx, q)
	}
	if _, depth := earlier.SplitPosition(cmp.Or(q.Before, q.After)); depth > 0 { // the user has just stopped following to r
		q.Before, q.After = "", ""
	}
	return h.pageOf(ctx, r, q)
}

// pageOf returns a page of the messages that were written in r.
func (h *History) pageOf(ctx context.Context, r *replica.Room, q chat.PageQuery) (_ chat.Page, err error) {
	sq := storage.Query{Limit: q.Limit, At: q.At}
	sq.Before, err = PositionBytes(q.Before)
	if err != nil {
		return chat.Page{}, err
	}
	sq.After, err = PositionBytes(q.After)
	if err != nil {
		return chat.Page{}, err
	}
	if q.Around != "" {
		row, err := h.shownCopy(ctx, r, q.Around)
		if err != nil {
			return chat.Page{}, err
		}
		if row.Dismissed {
			return chat.Page{}, errHidden
		}
		sq.Around = &row.ID
	}
	rows, older, newer, err := h.host.Store.Page(ctx, r.ID, sq)
	if err != nil {
		return chat.Page{}, err
	}
	total, err := h.host.Store.Total(ctx, r.ID)
	if err != nil {
		return chat.Page{}, err
	}
	messages := h.messagesOf(ctx, r, rows)
	if err := h.countReplies(ctx, r, rows, messages); err != nil {
		return chat.Page{}, err
	}
	messages = slices.DeleteFunc(messages, func(m chat.Message) bool { return m.Disappeared || m.Hidden })
	return chat.Page{Messages: messages, Older: older, Newer: newer, Total: total}, nil
}

// Since returns the messages stored after the given arrival number, in the order in which they were stored.
func (h *History) Since(ctx context.Context, ref string, arrival uint64, limit int) ([]chat.Message, error) {
	return h.after(ctx, ref, arrival, limit, h.host.Store.Since)
}

// Finals returns the final messages after an index, in the order of their
// indexes.
func (h *History) Finals(ctx context.Context, ref string, after uint64, limit int) ([]chat.Message, error) {
	return h.after(ctx, ref, after, limit, h.host.Store.Finals)
}

func (h *History) after(ctx context.Context, ref string, after uint64, limit int,
	read func(context.Context, ordering.RoomID, uint64, int) ([]storage.Row, error),
) ([]chat.Message, error) {
	r, err := h.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	rows, err := read(ctx, r.ID, after, min(cmp.Or(limit, 100), chat.MaxPage))
	if err != nil {
		return nil, err
	}
	return h.messagesOf(ctx, r, rows), nil
}

// Row finds a message by its id.
func (h *History) Row(ctx context.Context, r *replica.Room, id string) (storage.Row, error) {
	tag, seq, err := ordering.ParseEntryID(id)
	if err == nil {
		var row storage.Row
		row, err = h.host.Store.Find(ctx, r.ID, tag, seq)
		if err == nil {
			return row, nil
		}
		if !errors.Is(err, storage.ErrNotFound) {
			return row, err
		}
		for _, old := range h.rooms.Predecessors(r) {
			if _, err := h.host.Store.Find(ctx, old.ID, tag, seq); err == nil {
				return storage.Row{}, errNoMessage(r, id).
					WithHint("For a message from before the conversation was continued, use the id %s.", earlier.ID(id, old.ID.String()))
			}
		}
	}
	return storage.Row{}, errNoMessage(r, id)
}

func errNoMessage(r *replica.Room, id string) *chat.Error {
	return chat.Errorf(chat.CodeNotFound, "There is no message %q in %s.", id, r.View().Meta.Name)
}

// shownCopy is like Row, but returns the shown copy of a repeated message, and an error for any other hidden line.
func (h *History) shownCopy(ctx context.Context, r *replica.Room, id string) (storage.Row, error) {
	row, err := h.Row(ctx, r, id)
	if err != nil || !row.Hidden {
		return row, err
	}
	shown, found, err := h.host.Store.Client(ctx, r.ID, row.ClientKey, row.ClientID)
	if err == nil && !found {
		err = errNoMessage(r, id)
	}
	return shown, err
}

func (h *History) messagesOf(ctx context.Context, r *replica.Room, rows []storage.Row) []chat.Message {
	list := make([]chat.Message, len(rows))
	for i, row := range rows {
		list[i] = h.MessageOf(ctx, r, row)
	}
	return list
}

// PositionBytes decodes a message position to its storage key. It returns nil for "".
func PositionBytes(s string) ([]byte, error) {
	switch s {
	case "":
		return nil, nil
	case chat.BeforeAll:
		return storage.FinalPlace(0), nil
	case chat.BeforeTentative:
		return storage.FinalPlace(math.MaxUint64), nil
	}
	b, err := hex.DecodeString(s)
	if err != nil || !storage.IsPlace(b) {
		return nil, chat.Errorf(chat.CodeInvalid, "%q is not a valid position in a room.", s)
	}
	return b, nil
}

// maxParents limits the length of the result of Parents.
const maxParents = 20

// FileIn returns the room and row of a message, or an error if the message is deleted or has no file.
func (h *History) FileIn(ctx context.Context, ref, id string) (*replica.Room, storage.Row, error) {
	ref, id = earlier.Locate(ref, id)
	r, err := h.rooms.Find(ctx, ref)
	if err != nil {
		return nil, storage.Row{}, err
	}
	row, err := h.Row(ctx, r, id)
	if err != nil {
		return r, row, err
	}
	switch m := h.MessageOf(ctx, r, row); {
	case m.Disappeared:
		err = chat.ErrDisappeared
	case m.Deleted():
		err = chat.ErrDeleted
	case m.File == nil:
		err = chat.Errorf(chat.CodeNotFound, "This message has no attached file.")
	}
	return r, row, err
}

// Parents returns the direct causal predecessors of an entry: its dependencies, then its origin's previous
// entry.
func (h *History) Parents(ctx context.Context, r *replica.Room, e *ordering.Entry) ([]chat.Parent, error) {
	if IsUnsigned(r, e) { // imported lines have no causal information
		return nil, nil
	}
	var ids []ordering.EntryID
	for _, d := range e.Deps {
		ids = append(ids, d.EntryID)
	}
	if e.Seq > 1 {
		ids = append(ids, ordering.EntryID{Origin: e.Origin, Seq: e.Seq - 1})
	}
	var list []chat.Parent
	for _, id := range ids[:min(len(ids), maxParents)] {
		p := chat.Parent{ID: id.String(), Name: r.View().TitleOf(id.Origin.Device)}
		row, err := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(id.Origin), id.Seq)
		switch {
		case err == nil && row.Kind.Said():
			p.Text = entrytext.Beginning(h.MessageOf(ctx, r, row).Text)
		case err != nil && !errors.Is(err, storage.ErrNotFound):
			return nil, err
		}
		list = append(list, p)
	}
	return list, nil
}

// IsUnsigned reports whether e stands for a line that was imported from another program.
func IsUnsigned(r *replica.Room, e *ordering.Entry) bool {
	return r.IsArchive() && e.Client != nil && e.Client.Sig == ordering.Stamp{}.Sig
}
