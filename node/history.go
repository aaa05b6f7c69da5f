package node

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"math"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// history reads what was said.
type history struct {
	store         *storage.Store
	files         *cabinet
	registry      *registry
	persons       *persons
	acquaintances *acquaintances
	blocks        *blocks
}

// Page returns messages of a room in predicted order.
func (h *history) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	r, err := h.registry.find(ctx, q.Room)
	if err != nil {
		return chat.Page{}, err
	}
	if q.Limit < 0 || q.Limit > chat.MaxPage {
		return chat.Page{}, chat.Errorf(chat.CodeInvalid, "A page has 1 to %d messages.", chat.MaxPage)
	}
	sq := storage.Query{Limit: cmp.Or(q.Limit, 100), At: q.At}
	if sq.Before, err = positionBytes(q.Before); err != nil {
		return chat.Page{}, err
	}
	if sq.After, err = positionBytes(q.After); err != nil {
		return chat.Page{}, err
	}
	if q.Around != "" {
		row, err := h.row(ctx, r, q.Around)
		if err != nil {
			return chat.Page{}, err
		}
		if row.Dismissed {
			return chat.Page{}, errHidden
		}
		sq.Around = &row.ID
	}
	rows, older, newer, err := h.store.Page(ctx, r.id, sq)
	if err != nil {
		return chat.Page{}, err
	}
	total, _, err := h.store.Counts(ctx, r.id)
	if err != nil {
		return chat.Page{}, err
	}
	return chat.Page{Messages: h.messagesOf(ctx, r, rows), Older: older, Newer: newer, Total: total}, nil
}

// Since returns messages stored after an arrival, in the order of storing.
func (h *history) Since(ctx context.Context, ref string, arrival uint64, limit int) ([]chat.Message, error) {
	return h.after(ctx, ref, arrival, limit, h.store.Since)
}

// Finals returns the final messages after an index, in the order of their
// indexes.
func (h *history) Finals(ctx context.Context, ref string, after uint64, limit int) ([]chat.Message, error) {
	return h.after(ctx, ref, after, limit, h.store.Finals)
}

func (h *history) after(ctx context.Context, ref string, after uint64, limit int,
	read func(context.Context, ordering.RoomID, uint64, int) ([]storage.Row, error),
) ([]chat.Message, error) {
	r, err := h.registry.find(ctx, ref)
	if err != nil {
		return nil, err
	}
	rows, err := read(ctx, r.id, after, min(cmp.Or(limit, 100), chat.MaxPage))
	if err != nil {
		return nil, err
	}
	return h.messagesOf(ctx, r, rows), nil
}

// row finds a message by its id.
func (h *history) row(ctx context.Context, r *room, id string) (storage.Row, error) {
	tag, seq, err := ordering.ParseEntryID(id)
	if err == nil {
		var row storage.Row
		if row, err = h.store.Find(ctx, r.id, tag, seq); err == nil {
			return row, nil
		}
		if !errors.Is(err, storage.ErrNotFound) {
			return row, err
		}
	}
	return storage.Row{}, chat.Errorf(chat.CodeNotFound, "There is no message %q in %s.", id, r.view.Load().meta.Name)
}

func (h *history) messagesOf(ctx context.Context, r *room, rows []storage.Row) []chat.Message {
	list := make([]chat.Message, len(rows))
	for i, row := range rows {
		list[i] = h.messageOf(ctx, r, row)
	}
	return list
}

// messageOf is a stored line as people read it.
func (h *history) messageOf(ctx context.Context, r *room, row storage.Row) chat.Message {
	v := r.view.Load()
	m := chat.Message{
		ID: row.ID.String(), Room: v.meta.Name, RoomID: r.id.String(), Kind: kindOf(row.Kind, row.Deed),
		Origin: v.names[row.ID.Origin.Device], Sender: row.Line.Sender, SenderID: hex.EncodeToString(row.ClientKey[:8]),
		Text: row.Line.Text, Bot: row.Line.Bot, State: chat.Tentative, Lamport: row.TS, Time: writtenAt(row.WallMS), ClientID: row.ClientID,
		Unreadable: !row.Line.Readable, Arrival: row.Arrival, Verified: h.acquaintances.isVerified(ctx, row.ClientKey),
		Position: hex.EncodeToString(row.Place()), Forwarded: row.Line.Forwarded,
	}
	if f := row.Final; f.Index > 0 {
		m.State, m.Index, m.Hash, m.Epoch, m.Late = chat.Final, f.Index, f.OrderHash.String(), f.Epoch, f.Late
		if f.Leader != (ordering.Origin{}) {
			m.Leader = v.nameOf(f.Leader)
		}
	}
	if m.Origin == "" {
		m.Origin = row.ID.Origin.Tag()
	}
	if row.ClientKey == ([32]byte{}) { // no person's doing
		m.SenderID = ""
	}
	authors := v.authors[row.ID.Origin.Device]
	if i := v.authors.find(row.ID.Origin.Device, row.ClientKey); i >= 0 && authors[i].Namesake.Line == row.ClientID {
		m.Namesake = h.acquaintances.warningOf(ctx, authors[i])
	}
	if m.Sender == "" && row.Line.Readable && row.Kind.Encrypted() { // it came without its body
		m.Sender, _ = v.authors.nameOf(row.ID.Origin.Device, row.ClientKey)
	}
	m.Tag = v.keepers.tagOf(row.ClientKey, m.Sender)
	m.Blocked, m.Implied = !v.private() && h.blocks.hides(ctx, row.ClientKey), row.Line.Changes && (m.Kind == chat.KindJoined || m.Kind == chat.KindPromoted)
	if row.Line.File != nil {
		m.File = h.files.fileOf(row.Line.File)
	}
	if row.Line.ReplyTo != nil {
		m.ReplyTo = row.Line.ReplyTo.String()
	}
	switch {
	case m.Kind.Changes():
		h.asChange(ctx, r, &m, &row)
	case !m.Kind.Said():
		m.Text, m.Change = "", changeOf(m.Kind, row.Line)
		m.Change.OwnDevice = isAboutOwnDevice(row.ClientID) && m.Change.Who == m.Sender
	case row.Changed:
		h.asChanged(ctx, r, &m, &row)
	}
	if row.Dismissed {
		m.Hide()
	}
	if owner, known := v.authors.owner(row.ID.Origin.Device); m.Kind == chat.KindJoined && known && owner.Person != row.ClientKey {
		m.Change.At = v.titleOf(row.ID.Origin.Device)
	}
	//exhaustive:ignore
	switch row.Kind {
	case ordering.LineRemoved, ordering.LineTitle, ordering.LineSwitch: // only the creator writes these, without a name
		m.Change.By = cmp.Or(v.titles[row.ID.Origin.Device], m.Origin)
	case ordering.LineDecision:
		if m.Kind.Changes() {
			break
		}
		m.Change.By, m.Change.Overruled = row.Line.Sender, slices.Contains(v.overruled, row.ID)
		if !row.Line.Readable { // no decision, or one without the right to it
			m.Kind, m.Change, m.Unreadable = chat.KindUnknown, chat.Change{}, false
		}
	}
	if _, m.Mine = h.persons.keyOf(row.ClientKey); m.Mine {
		m.Received = 1
		if row.ID.Origin.Device != v.origin.Device {
			m.Received = 2 // the person wrote it at another node, which has it, too
		}
		for _, by := range v.held {
			if by.Origin == row.ID.Origin {
				m.Received += by.By(row.ID.Seq)
			}
		}
		if row.ID.Seq <= r.delivered.upTo[row.ID.Origin] {
			m.Received = max(m.Received, 2)
		}
	}
	return m
}

// changeOf returns what a line that nobody spoke tells.
func changeOf(k chat.Kind, l storage.Line) chat.Change {
	switch k {
	case chat.KindJoined, chat.KindLeft, chat.KindPortrait:
		return chat.Change{Who: l.Sender}
	case chat.KindRenamed:
		return chat.Change{Who: l.Sender, Old: l.Text, New: l.Sender}
	case chat.KindRemoved, chat.KindPromoted, chat.KindDemoted:
		return chat.Change{Who: l.Text}
	case chat.KindOrdering, chat.KindTitle:
		return chat.Change{New: l.Text}
	case chat.KindRule:
		if rule, on := strings.CutSuffix(l.Text, ruleOn); on {
			return chat.Change{New: rule}
		}
		return chat.Change{Old: strings.TrimSuffix(l.Text, ruleOff)}
	case chat.KindText, chat.KindRevoked, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned:
	}
	return chat.Change{}
}

// kinds says as what people see the lines of the history.
var kinds = map[ordering.Kind]chat.Kind{
	ordering.LineMessage: chat.KindText,
	ordering.LineJoined:  chat.KindJoined,
	ordering.LineLeft:    chat.KindLeft,
	ordering.LineRenamed: chat.KindRenamed,
	ordering.LineSwitch:  chat.KindOrdering,
	ordering.LineTitle:   chat.KindTitle,
	ordering.LineRemoved: chat.KindRemoved,

	ordering.LinePortrait: chat.KindPortrait,

	ordering.LineEdited:    chat.KindEdited,
	ordering.LineDeleted:   chat.KindDeleted,
	ordering.LineReacted:   chat.KindReacted,
	ordering.LineUnreacted: chat.KindUnreacted,
	ordering.LinePinned:    chat.KindPinned,
	ordering.LineUnpinned:  chat.KindUnpinned,
}

var deeds = map[ordering.Deed]chat.Kind{
	ordering.Appoint:   chat.KindPromoted,
	ordering.Withdraw:  chat.KindDemoted,
	ordering.Expel:     chat.KindRemoved,
	ordering.EndInvite: chat.KindRevoked,
	ordering.Rename:    chat.KindTitle,
	ordering.Reorder:   chat.KindOrdering,
	ordering.Restrict:  chat.KindRule,
	ordering.Delete:    chat.KindDeleted,
}

// kindOf returns KindUnknown for a kind or a deed of a later version.
func kindOf(k ordering.Kind, d ordering.Deed) chat.Kind {
	return cmp.Or(kinds[k], deeds[d], chat.KindUnknown)
}

func positionBytes(s string) ([]byte, error) {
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
		return nil, chat.Errorf(chat.CodeInvalid, "%q is not a position in a room.", s)
	}
	return b, nil
}

// writtenAt returns what an author's wall clock showed. The author may say anything, and JSON has only times
// of four-digit years.
func writtenAt(ms int64) time.Time {
	return time.UnixMilli(min(max(ms, 0), time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()))
}
