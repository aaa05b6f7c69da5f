package history

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// addPurpose adds the meaning of a system line's client id to m.Change.
func (h *History) addPurpose(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	purpose, argument := clientid.Parse(row.Kind, row.ClientID)
	//exhaustive:ignore
	switch purpose {
	case clientid.Linked, clientid.Browser:
		m.Change.OwnDevice = true
	case clientid.OwnDevice:
		h.addOwnDevice(ctx, r, m, row)
		if slices.Contains(r.View().RepeatedUnlinkings, row.ID) {
			m.Kind, m.Change = chat.KindUnknown, chat.Change{}
			m.Hidden = true
		}
	case clientid.MailboxMoved:
		m.Change.Moved = m.Kind == chat.KindMailboxAdded
	case clientid.Lapsed:
		m.Change.Lapsed = m.Kind == chat.KindRule && m.Change.Old != ""
	case clientid.Release, clientid.Received, clientid.Newcomer, clientid.JoinRequest, clientid.AbsentDevice,
		clientid.Mailboxes, clientid.Offer, clientid.Keeper:
		// These lines only take a position in the order.
		m.Kind, m.Change = chat.KindUnknown, chat.Change{}
		m.Hidden = true
	case clientid.Merged:
		if m.Kind == chat.KindTimer && r.View().Private() {
			m.Kind, m.Change = chat.KindUnknown, chat.Change{}
			m.Hidden = true
		}
	case clientid.RoomProfile:
		m.Change.New, _, _ = strings.Cut(argument, "/")
	default:
		if m.Kind == chat.KindPromoted || m.Kind == chat.KindDemoted || m.Kind == chat.KindRemoved {
			h.namePerson(ctx, r, m, row)
		}
	}
}

// namePerson names the owner instead of the device, in a decision about another person's linked device. An administrator
// decides about people, and the node writes one such line for each of their devices.
func (h *History) namePerson(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	if !strings.HasSuffix(m.Change.Who, ")") { // the title of a linked device ends with its node id
		return
	}
	e, _, err := h.host.Store.Entry(ctx, r.ID, row.ID)
	if err != nil {
		return // the line names the device
	}
	decision, _ := entrytext.DecisionIn(e)
	v := r.View()
	owner, known := v.Authors.Owner(decision.Device)
	isByOwner := v.Authors.IsOwnDevice(row.ID.Origin.Device, owner.Person)
	name, namesDevice := cutNodeID(m.Change.Who, v.Names[decision.Device]) // the owner may have another name by now
	if !known || isByOwner || !namesDevice {
		return
	}
	hasPlainTitle := func(member dag.Member) bool {
		return v.Authors.IsOwnDevice(member.Device, owner.Person) && v.TitleOf(member.Device) == owner.Name
	}
	if slices.ContainsFunc(v.Members, hasPlainTitle) { // otherwise the suffix tells namesakes apart
		m.Change.Who = name
	}
}

// cutNodeID removes the suffix that names the device with the given node id from a title, and reports whether it found one.
// The suffix has the node id, its tag, or both.
func cutNodeID(title, nodeID string) (name string, found bool) {
	untagged, _, _ := strings.Cut(nodeID, "~")
	at := max(strings.LastIndex(title, " ("+untagged), strings.LastIndex(title, " (~"))
	if at <= 0 {
		return title, false
	}
	return title[:at], true
}

// addOwnDevice marks a decision as being about its author's own device. If the device belongs to somebody else, it
// names that person instead.
func (h *History) addOwnDevice(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	e, _, err := h.host.Store.Entry(ctx, r.ID, row.ID)
	if err != nil {
		return // the line is shown as an ordinary decision
	}
	decision, _ := entrytext.DecisionIn(e)
	if owner, ok := r.View().Authors.OtherOwner(decision.Device, row.ClientKey); ok {
		m.Change.Who = owner.Name
		return
	}
	m.Change.OwnDevice = m.Change.Who == m.Sender
}
