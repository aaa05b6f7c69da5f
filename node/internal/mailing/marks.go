package mailing

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/receipts"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// markExchange fetches the read marks and the notices at a mailbox once per connection, and leaves new ones there (M15).
type markExchange struct {
	*route
	isFetched bool
	unread    []mailbox.Marks        // fetched, but the room cannot use all of them yet
	known     replica.MarkSet        // the marks that were fetched or left on this connection
	notices   map[ordering.Hash]bool // likewise, the digests of the notices
}

// maxNotices is the part of mailbox.MaxMarks that the notices may take, in bytes.
const maxNotices = mailbox.MaxMarks / 2

// Notices gives access to the members' notices about phones.
type Notices interface {
	// NoticesForMailbox encodes the notices of a room into at most limit bytes. A digest identifies the part of a notice that
	// outlasts its device's session.
	NoticesForMailbox(v *roomview.View, limit int) (encoded []byte, digests []ordering.Hash)
	// ReceiveMailedNotices handles the result of NoticesForMailbox on the device from.
	ReceiveMailedNotices(room ordering.RoomID, from ordering.DeviceKey, encoded []byte) (digests []ordering.Hash)
}

// MarksChanged tells the room's mailboxes of new read marks or notices. It never blocks.
func (c *Uploader) MarksChanged(r *replica.Room) {
	for _, t := range c.routesOf(r.ID) {
		t.marksDue.Wake()
	}
}

// exchangeMarks runs a markExchange until ctx is done. The pause between two rounds grows with the number of connected
// devices, so that a mailbox gets about one call a second from all of them.
func (t *route) exchangeMarks(ctx context.Context) {
	x := markExchange{route: t, known: make(replica.MarkSet), notices: make(map[ordering.Hash]bool)}
	for retryDelay := minResyncDelay; ; {
		select {
		case <-ctx.Done():
			return
		case <-t.marksDue:
		}
		err := x.round(ctx)
		if errors.Is(err, mailbox.UnknownCall) || errors.Is(err, mailbox.NoMailbox) {
			return
		}
		pause := receipts.ReceiptsEvery * time.Duration(len(t.room.View().Connected))
		if err == nil {
			retryDelay = minResyncDelay
		} else {
			t.room.Log.Debug("could not exchange read marks with a mailbox", "err", err)
			retryDelay = backoff.Double(retryDelay, maxResyncDelay)
			pause = retryDelay
			t.marksDue.Wake()
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

func (x *markExchange) round(ctx context.Context) error {
	if isSayingFarewell(x.room.View()) {
		return nil
	}
	if err := x.fetch(ctx); err != nil {
		return err
	}
	var unread []mailbox.Marks
	for _, m := range x.unread {
		notices, retry, err := x.room.ReceiveSealedMarks(ctx, m.Device, m.Sealed, x.known)
		if err != nil {
			return err
		}
		x.noteNotices(x.Notices.ReceiveMailedNotices(x.room.ID, m.Device, notices))
		if retry {
			unread = append(unread, m)
		}
	}
	x.unread = unread

	encoded, digests := x.Notices.NoticesForMailbox(x.room.View(), maxNotices)
	isNew := func(digest ordering.Hash) bool { return !x.notices[digest] }
	notices := replica.MailedNotices{Encoded: encoded, HasNews: slices.ContainsFunc(digests, isNew)}
	sealed, sent, err := x.room.SealMarks(ctx, x.known, notices, mailbox.MaxMarks)
	if sealed == nil {
		return err
	}
	if _, err := mailbox.LeaveMarks.Ask(ctx, x.host.Net, x.mailbox, x.room.ID, sealed); err != nil {
		return err
	}
	maps.Copy(x.known, sent)
	x.noteNotices(digests)
	return nil
}

func (x *markExchange) noteNotices(digests []ordering.Hash) {
	for _, digest := range digests {
		x.notices[digest] = true
	}
}

// fetch downloads the marks at the mailbox, unless it has done so.
func (x *markExchange) fetch(ctx context.Context) error {
	for !x.isFetched {
		var after [32]byte
		if n := len(x.unread); n > 0 {
			after = x.unread[n-1].Device
		}
		page, err := mailbox.ReadMarks.Ask(ctx, x.host.Net, x.mailbox, x.room.ID, after)
		if err != nil {
			return err
		}
		x.unread = append(x.unread, page...)
		x.isFetched = len(page) == 0 || len(x.unread) >= ordering.MaxMembers
	}
	return nil
}
