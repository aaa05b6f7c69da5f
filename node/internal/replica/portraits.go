package replica

import (
	"context"
	"encoding/base64"
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/storage"
)

// portraitIn returns the profile picture that an entry sets, or nil. It sets aside a picture that was chosen on an unlinked
// device.
func (ls *lines) portraitIn(e *ordering.Entry, payload *ordering.Payload) *storage.Portrait {
	p := entrytext.PortraitIn(e, payload)
	if p == nil || !ls.wasUnlinkedBefore(e.Origin.Device, p.Version) {
		return p
	}
	if _, isLocal := ls.People.KeyOf(p.Person); isLocal {
		ls.voidPortraits = append(ls.voidPortraits, *p)
	}
	return nil
}

// replaceVoidPortraits gives a local person's picture a higher version than the one that an unlinked device has chosen. Some
// members may have taken that one before they knew of the removal.
func (ls *lines) replaceVoidPortraits(ctx context.Context) error {
	for _, void := range ls.voidPortraits {
		own, err := ls.Host.Store.Portrait(ctx, void.Person)
		if err == nil && own.Version <= void.Version {
			own.Version = void.Version + 1
			err = ls.Host.Store.KeepPortrait(ctx, own)
		}
		if err != nil {
			return err
		}
		ls.portraitsDue = true
	}
	ls.voidPortraits = nil
	return nil
}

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
