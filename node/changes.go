package node

import (
	"context"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/ordering"
	"tertulia/storage"
)

// Corrections, deletions, reactions and pins. Each is an entry about a message and has a place of its own in
// the order, so that all members agree which came last.

// changeKinds has the entries that people write to change a message.
var changeKinds = map[chat.Kind]ordering.Kind{
	chat.KindEdited:    ordering.LineEdited,
	chat.KindDeleted:   ordering.LineDeleted,
	chat.KindReacted:   ordering.LineReacted,
	chat.KindUnreacted: ordering.LineUnreacted,
	chat.KindPinned:    ordering.LinePinned,
	chat.KindUnpinned:  ordering.LineUnpinned,
}

// changes reports whether a line has an effect on another one. Only its author corrects a message. Its author or
// an administrator deletes it.
func changes(c, of *storage.Row) bool {
	if !of.Kind.Said() || !c.Line.Readable {
		return false
	}
	own := c.ClientKey == of.ClientKey
	//exhaustive:ignore
	switch c.Kind {
	case ordering.LineEdited:
		return own && c.Line.Text != ""
	case ordering.LineDeleted:
		return own
	case ordering.LineReacted, ordering.LineUnreacted:
		return emoji.IsOne(c.Line.Text)
	case ordering.LinePinned, ordering.LineUnpinned:
		return true // unless the view overrules it
	}
	return c.Line.Changes // a decision of an administrator
}

// asChange makes m read as a line that changes another one.
func (h *history) asChange(ctx context.Context, r *room, m *chat.Message, c *storage.Row) {
	var of storage.Row // none that can be changed, unless it is found
	if id := c.Line.ReplyTo; id != nil {
		of, _ = h.store.Find(ctx, r.id, ordering.OriginTag(id.Origin), id.Seq)
	}
	switch {
	case c.Kind == ordering.LineEdited && of.Line.Empty() && of.Line.Sender == "": // the message came without its body
		m.Hide()
	case changes(c, &of):
		m.Change.Overruled = r.view.Load().overrulesPin(c)
	case c.Kind == ordering.LineEdited && c.Line.Empty() && c.Line.ReplyTo == nil, // it came without its body
		of.Kind.Said() && of.Line.Empty() && c.Line.Empty() && c.Kind != ordering.LineDeleted: // erased with the message
		m.Hide()
	default: // as one that corrects what another person wrote
		m.Kind, m.Text, m.ReplyTo = chat.KindUnknown, "", ""
	}
}

// changesOf returns what changes a message, in the order of the room.
func (h *history) changesOf(ctx context.Context, r *room, of *storage.Row) []storage.Row {
	all, err := h.store.Changes(ctx, r.id, of.ID, of.ClientKey)
	if err != nil && ctx.Err() == nil {
		r.log.Warn("could not read how a message was changed", "entry", of.ID.String(), "err", err)
	}
	v := r.view.Load()
	return slices.DeleteFunc(all, func(c storage.Row) bool { return !changes(&c, of) || v.overrulesPin(&c) })
}

// asChanged makes m read as it was changed.
func (h *history) asChanged(ctx context.Context, r *room, m *chat.Message, of *storage.Row) {
	v := r.view.Load()
	for _, c := range h.changesOf(ctx, r, of) {
		if c.Kind == ordering.LineReacted && h.blocks.hides(ctx, c.ClientKey) {
			continue
		}
		by := v.personOf(c.ClientKey, c.Line.Sender)
		_, mine := h.persons.keyOf(c.ClientKey)
		m.Take(&chat.Message{Kind: kindOf(c.Kind, c.Deed), Text: c.Line.Text, Sender: by.Name, SenderID: by.ID, Tag: by.Tag, Mine: mine})
	}
}

// earlier returns what a message said before it was corrected.
func (h *history) earlier(ctx context.Context, r *room, of *storage.Row) (list []chat.Version) {
	last := chat.Version{Text: of.Line.Text, Time: writtenAt(of.WallMS)}
	for _, c := range h.changesOf(ctx, r, of) {
		//exhaustive:ignore
		switch c.Kind {
		case ordering.LineEdited:
			list = append(list, last)
			last = chat.Version{Text: c.Line.Text, Time: writtenAt(c.WallMS)}
		case ordering.LineDeleted, ordering.LineDecision:
			return nil
		}
	}
	return list
}

// noteDeletions has what a commit deletes or corrects looked at, once that is final. The commit is on the disk.
func (r *shared) noteDeletions(w *storage.Write) {
	deletes := func(e storage.Entry) bool {
		k := e.Entry.Kind
		return k == ordering.LineEdited || k == ordering.LineDeleted || k == ordering.LineDecision && e.Line.Changes
	}
	if len(w.Opened) > 0 || slices.ContainsFunc(w.Entries, deletes) {
		r.deletes.Add(1)
	}
	if r.deletes.Load() > 0 && (len(w.Finals) > 0 || len(w.Opened) > 0 || w.Install != nil) {
		r.n.lookAtTexts()
	}
}

// eraseDeleted erases the texts of messages whose deletion is final, and of their corrections. It looks at all that
// could be one, since members may write many that delete nothing.
func (n *Node) eraseDeleted(ctx context.Context, r *room) error {
	noted, allFinal := r.deletes.Load(), true
	for after, more := uint64(0), noted > 0; more; {
		page, err := n.store.Deletions(ctx, r.id, after, chat.MaxPage)
		if err != nil {
			return err
		}
		waits, err := n.eraseBy(ctx, r, page)
		if err != nil {
			return err
		}
		allFinal = allFinal && !waits
		if more = len(page) == chat.MaxPage; more {
			after = page[len(page)-1].Arrival
		}
	}
	if allFinal {
		r.deletes.CompareAndSwap(noted, 0) // unless more have come meanwhile
	}
	return nil
}

// eraseBy erases what some deletions delete, and reports whether others of them are not final yet. The texts go last,
// since they show that there is work left.
func (n *Node) eraseBy(ctx context.Context, r *room, deletions []storage.Row) (waits bool, err error) {
	var texts []storage.Row
	released := make(ordering.Released)
	for _, d := range deletions {
		of, err := n.store.Find(ctx, r.id, ordering.OriginTag(d.Line.ReplyTo.Origin), d.Line.ReplyTo.Seq)
		switch {
		case err != nil || !changes(&d, &of):
		case d.Index == 0:
			waits = true
		default:
			all, err := n.store.Changes(ctx, r.id, of.ID, of.ClientKey) // also those without effect
			if err := errors.Join(err, r.collectReleased(ctx, &d, &of, released)); err != nil {
				return false, err
			}
			texts = append(append(texts, of), all...)
		}
	}
	if err := r.eraseBodies(ctx, released); err != nil {
		return false, err
	}
	if len(texts) > 0 { // fewer may be unread then
		defer n.notify(chat.Changes{Rooms: map[string]string{r.id.String(): ""}})
	}
	return waits, n.forget(ctx, texts)
}

// mayChange returns the kind of the entry by which a person changes a message, which may be nil. An administrator
// deletes what others wrote by a decision.
func (n *Node) mayChange(ctx context.Context, r *room, d *chat.Draft, of *storage.Row, by ordering.PersonKey) (ordering.Kind, error) {
	if of == nil {
		return 0, chat.Errorf(chat.CodeInvalid, "It is not said which message is meant.").WithHint("Name it by its id.")
	}
	m := n.messageOf(ctx, r, *of)
	guest := chat.GuestOf(ctx)
	decides := r.view.Load().room.Admin && (guest == nil || guest.Owner)
	own := of.ClientKey == by
	switch {
	case !m.Kind.Said():
		return 0, chat.Errorf(chat.CodeInvalid, "Only what people wrote can be changed.")
	case m.Deleted() && !n.handedIn(ctx, r, by, d.ClientID):
		return 0, chat.Errorf(chat.CodeNotFound, "%s has deleted the message.", m.DeletedBy.Called())
	case d.Kind.Pins() && !n.handedIn(ctx, r, by, d.ClientID):
		return changeKinds[d.Kind], n.mayPin(ctx, r, d.Kind == chat.KindPinned && !m.Pinned, decides)
	case d.Kind == chat.KindEdited && m.Forwarded != "":
		return 0, chat.Errorf(chat.CodeForbidden, "A forwarded message cannot be corrected.")
	case d.Kind == chat.KindEdited && !own:
		return 0, chat.Errorf(chat.CodeForbidden, "Only %s can correct this message.", m.Author())
	case d.Kind == chat.KindDeleted && !own && !decides:
		return 0, chat.Errorf(chat.CodeForbidden, "Only %s or an administrator can delete this message.", m.Author())
	case d.Kind == chat.KindDeleted && !own:
		return ordering.LineDecision, nil
	}
	return changeKinds[d.Kind], nil
}

// handedIn reports whether a person is known to have used a client id. The room answers such a draft as a repeat.
func (n *Node) handedIn(ctx context.Context, r *room, by ordering.PersonKey, id string) bool {
	_, found, _ := n.store.Client(ctx, r.id, by, id)
	return found
}
