package web

import (
	"context"
	"crypto/sha256"
	"reflect"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/sealed"
	"tertulia/internal/web/view"
)

// wallCards is the number of recent cards that are searched for the latest result to project.
const wallCards = 20

// project serves a read-only projector page. It has no session or ticket, and is sent a new [view.Wall]
// whenever the content changes.
func (s *server) project(
	ctx context.Context,
	c *sealed.Conn,
	pass chat.Pass,
	lang locale.Language,
	zone *time.Location,
) error {
	may := s.quotas.of(sha256.Sum256([]byte("projector " + pass.Secret)))
	if !may.pages.tryAcquire() {
		return &refusal{Code: chat.CodeBusy, Text: lang.Tr(phrase.WebManyPages)}
	}
	defer may.pages.release()
	in, err := s.node.Visit(ctx, pass, nil)
	if err != nil {
		return err
	}
	var group sync.WaitGroup
	defer group.Wait()
	ctx, end := context.WithCancelCause(in.Ended)
	defer end(nil)
	group.Go(func() { end(refuseCalls(ctx, c, may, lang)) })
	changes := s.roomCaches.Watch(ctx, in.RoomID)
	var shown view.Wall
	var results view.Results
	for changed := (chat.Changes{All: true}); ctx.Err() == nil; {
		viewer := cardview.Reader{Lang: lang, Now: time.Now().In(zone)}
		wall, err := s.wallAfter(ctx, &in, c.Request.Host, shown, &results, changed, viewer)
		if err == nil && !reflect.DeepEqual(wall, shown) {
			shown = wall
			err = c.Send(frame{Wall: &wall, Now: time.Now().UnixMilli()})
		}
		if err != nil {
			end(err)
		}
		var over <-chan time.Time
		if at := results.Expires(); !at.IsZero() {
			over = time.After(time.Until(at))
		}
		select {
		case <-over:
			changed = chat.Changes{}
		case changed = <-changes:
		case <-ctx.Done():
		}
	}
	return context.Cause(ctx)
}

// wallAfter returns wall updated for the given changes. Only the join address is read with the owner's
// rights; the rest is read as the projector's guest.
func (s *server) wallAfter(
	ctx context.Context,
	in *chat.Visit,
	host string,
	wall view.Wall,
	results *view.Results,
	changed chat.Changes,
	r cardview.Reader,
) (view.Wall, error) {
	if changed.All || changed.Node {
		addresses, err := s.node.PhoneAddresses(ctx)
		if err != nil {
			return wall, err
		}
		wall.Address = joinURL(addresses, in.RoomID, host)
		wall.QR = qrRows(wall.Address)
	}
	ctx = chat.WithGuest(ctx, in.Guest)
	room, err := s.node.Room(ctx, in.RoomID)
	if err != nil {
		return wall, err
	}
	query := chat.CardQuery{Room: in.RoomID, Open: true, Agenda: true, Newest: wallCards}
	cards, err := s.node.Cards(ctx, query)
	if id := view.MissingCard(cards); id != "" {
		query.IDs = []string{id}
		if all, err := s.node.Cards(ctx, query); err == nil { // otherwise the id is no message, and the projector chooses
			cards = all
		}
	}
	for i := range cards {
		cards[i].Until = cards[i].Until.In(r.Now.Location())
	}
	wall.Room = markup.VisibleLine(room.Name)
	wall.SetCards(cards, results, r)
	return wall, err
}

// refuseCalls rejects every call from a projector until the channel fails.
func refuseCalls(ctx context.Context, conn *sealed.Conn, may *quota, lang locale.Language) (err error) {
	for err == nil {
		var c call
		if err = conn.Receive(ctx, maxHelloBytes, &c); err == nil {
			err = may.calls.Wait(ctx)
		}
		if err == nil && c.ID > 0 {
			err = conn.Send(frame{Answer: &answer{
				ID:    c.ID,
				Error: &refusal{Code: chat.CodeForbidden, Text: lang.Tr(phrase.WebUnknown)},
			}})
		}
	}
	return err
}
