package reader

import (
	"cmp"
	"context"
	"time"

	"golang.org/x/time/rate"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// CopyMessages is how many messages of a room a page stores for reading without a connection.
const CopyMessages = 200

// copiesPerSecond limits the copies that a node prepares for all phone guests together, so that a hall of phones
// does not delay joining or voting.
const copiesPerSecond = 20

// MayCopy reports whether the node has the capacity to prepare a copy for a phone guest at the given time.
func (as *RoomCaches) MayCopy(now time.Time) bool {
	as.mu.Lock()
	defer as.mu.Unlock()
	if as.copies == nil {
		as.copies = rate.NewLimiter(copiesPerSecond, copiesPerSecond)
	}
	return as.copies.AllowN(now, 1)
}

// Newest returns a snapshot with the newest [CopyMessages] messages of the room r. It marks nothing as read, and
// may run concurrently with the session that uses n.
func Newest(
	ctx context.Context,
	n present.Node,
	view chat.View,
	r chat.Room,
	lang locale.Language,
	now func() time.Time,
) (*present.Snapshot, error) {
	r.FirstUnread = "" // otherwise the session would load the messages around the first unread one
	view.Rooms = []chat.Room{r}
	still := &stillNode{Node: n, view: view}
	var (
		person string
		shared *memo.Cache
	)
	if p, ok := n.(*Phone); ok {
		person, shared = p.person, p.Shared()
	}

	// A temporary viewer lays out the rows.
	var snapshot *present.Snapshot
	s := present.OpenViewer(still, person, shared, lang, func(f func()) { f() })
	s.Now, s.OnRefused = now, func(chat.Draft, error) {}
	s.OnFailure = func(err error) { still.err = err }
	s.OnSnapshot = func(loaded *present.Snapshot) { snapshot = loaded }
	s.SetPageSize(CopyMessages)
	s.SetSeen(false)
	s.Resume(r.ID, "")
	s.Load(ctx)
	return snapshot, cmp.Or(still.err, ctx.Err())
}

// stillNode is a read-only node with one room and a fixed view. It reports no changes.
type stillNode struct {
	present.Node
	view chat.View
	err  error // why the snapshot is incomplete
}

func (n *stillNode) View(context.Context) (chat.View, error)              { return n.view, nil }
func (n *stillNode) Room(context.Context, string) (chat.Room, error)      { return n.view.Rooms[0], nil }
func (n *stillNode) Changes(context.Context) <-chan chat.Changes          { return nil }
func (n *stillNode) Pins(context.Context, string) ([]chat.Message, error) { return nil, nil }
func (n *stillNode) MarkRead(context.Context, string, string) error       { return nil }

// Page records a failure to read the newest messages, because the session delivers an empty snapshot before it
// reports that error.
func (n *stillNode) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	p, err := n.Node.Page(ctx, q)
	if err != nil && q.Around == "" {
		n.err = err
	}
	return p, err
}

func (n *stillNode) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if cards, ok := n.Node.(cardview.Node); ok {
		return cards.Cards(ctx, q)
	}
	return nil, nil
}
