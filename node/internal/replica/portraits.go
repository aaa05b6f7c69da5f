package replica

import (
	"context"
	"encoding/base64"
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/storage"
)

// notePortraits schedules writing profile pictures if w changes a local author, and notifies front ends if w
// contains a profile picture.
func (ls *lines) notePortraits(w *storage.Write) {
	if slices.ContainsFunc(w.Authors, func(a storage.Author) bool { return a.Device == ls.Host.Device }) {
		ls.portraitsDue = true
	}
	if slices.ContainsFunc(w.Entries, func(e storage.Entry) bool { return e.Line != nil && e.Line.Portrait != nil }) ||
		slices.ContainsFunc(w.Opened, func(o storage.Opened) bool { return o.Line.Portrait != nil }) {
		ls.Host.Notify(chat.Changes{Node: true})
	}
}

// announcePortraits writes each local author's newest profile picture to the room, even if it was chosen on
// another device.
func (o *outbox) announcePortraits() {
	if !o.lines.portraitsDue || o.state.meta.State != string(chat.Joined) || !o.state.isMember() {
		return
	}
	o.lines.portraitsDue = false
	for _, a := range o.lines.Authors[o.Host.Device] {
		p, err := o.Host.Store.Portrait(context.WithoutCancel(o.state.ctx), a.Person)
		if err != nil {
			o.Log.Warn("could not read a profile picture", "err", err)
		}
		id := clientid.Portrait.ID(strconv.FormatInt(p.Version, 10))
		if key, ok := o.People.KeyOf(a.Person); ok && p.Version > 0 {
			s := o.StampedEntry(key, ordering.LinePortrait, id, ordering.Payload{
				Name: a.Name,
				Text: base64.StdEncoding.EncodeToString(p.Picture),
			})
			// Ignore errors: the room may already have the picture under an earlier name, and a failed commit
			// is retried.
			s.Reply = func(ordering.Ref, bool, error) {}
			o.Enqueue(s)
		}
	}
}
