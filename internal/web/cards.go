package web

import (
	"bytes"
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/sealed"
	"tertulia/internal/web/view"
)

// size returns the number of bytes of user-supplied text in d.
func (d *draft) size() int {
	n := len(d.Text)
	if p := d.Preview; p != nil {
		n += len(p.URL) + len(p.Title) + len(p.Description) + len(p.Picture)
	}
	if d.Move != nil {
		n += len(d.Move.Text) + entriesSize(d.Move.Roll)
	}
	if c := d.Card; c != nil {
		n += len(c.Title) + len(strings.Join(c.Options, "")) + len(strings.Join(c.Voters, ""))
		n += len(c.Text) + len(c.Place) + len(c.ChairName) + len(c.Secretary) + entriesSize(c.Entries)
	}
	return n
}

func entriesSize(entries []chat.RollEntry) (n int) {
	for i := range entries {
		n += len(entries[i].Name) + len(entries[i].Proxy)
	}
	return n
}

// voters answers the call "voters" with the people who can be made eligible for a decision. If the room has a voter roll,
// it answers with a note that the roll will be used.
func (l *lookups) voters(c *call, a *answer) error {
	a.Text = cardview.RollNote(l.ctx, l.cards, c.Room, l.lang)
	if a.Text != "" {
		return nil
	}
	members, err := l.reader.Members(l.ctx, c.Room)
	a.Voters = view.Voters(members)
	return err
}

// wholeCard fetches a card, including the names of all participants.
func wholeCard(ctx context.Context, node cardview.Node, room, id string) (*chat.Card, error) {
	cards, err := node.Cards(ctx, chat.CardQuery{Room: room, IDs: []string{id}, Names: true})
	if err != nil {
		return nil, err
	}
	if len(cards) == 0 {
		return nil, card.ErrNoCard
	}
	return &cards[0], nil
}

// noteOpenCards extends each member's removal confirmation with the effect on open votes and speaker lists.
func (l *lookups) noteOpenCards(room string, members []view.Member) {
	notes := cardview.RemovalNotes(l.ctx, l.cards, room, l.lang)
	for i := range members {
		if m := &members[i]; m.MayRemove {
			m.RemoveAbout = strings.Join(append([]string{m.RemoveAbout}, notes...), " ")
		}
	}
}

func (l *lookups) names(c *call, a *answer) error {
	whole, err := wholeCard(l.ctx, l.cards, c.Room, c.Key)
	if err == nil {
		a.Card = cardview.WithAllNames(whole, cardview.Reader{Lang: l.lang, Now: l.now()})
	}
	return err
}

// sendOfCard sends the result of a card, or minutes, as a file.
func (t *transfers) sendOfCard(ctx context.Context, c *sealed.Conn, d *download) error {
	if err := t.quota.calls.WaitN(ctx, costlyCall); err != nil {
		return err
	}
	whole, err := wholeCard(ctx, t.cards, d.Room, d.ID)
	if err != nil {
		return err
	}
	out := &capped{full: t.tooLarge(maxWritten)}
	if d.As == "csv" {
		err = card.CSV(out, whole, string(t.lang))
	} else {
		err = t.node.Minutes(ctx, d.Room, d.ID, chat.MinutesForm(d.As), out)
	}
	if err != nil {
		return err
	}
	name := string(whole.Type) + "-" + whole.Time.In(t.zone).Format("2006-01-02-1504") + "." + d.As
	header := &file{Name: name, Type: "application/octet-stream", Size: int64(out.data.Len())}
	if err := c.Send(frame{File: header}); err != nil {
		return err
	}
	_, err = out.data.WriteTo(c)
	return err
}

// capped is a buffer that returns the error full instead of growing beyond maxWritten bytes.
type capped struct {
	data bytes.Buffer
	full error
}

// Write implements io.Writer.
func (c *capped) Write(p []byte) (int, error) {
	if c.data.Len()+len(p) > maxWritten {
		return 0, c.full
	}
	return c.data.Write(p)
}
