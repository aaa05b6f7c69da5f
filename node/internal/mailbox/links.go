package mailbox

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/invite"
	"tertulia/ordering"
)

const maxLinks = 1024

// link is the stored form of a mailbox link, whose secret authorizes use of the mailbox.
type link struct {
	ID, Label, Secret string
	Made              time.Time
}

func newLink(label string, now time.Time) link {
	return link{ID: strings.ToLower(rand.Text()[:8]), Label: label, Secret: rand.Text(), Made: now}
}

// NewLink creates a link that authorizes its holders to use this mailbox.
func (m *Mailbox) NewLink(ctx context.Context, label string) (made chat.MailboxLink, err error) {
	if label != "" {
		label, err = naming.Clean("The label", label)
		if err != nil {
			return made, err
		}
	}
	all, err := m.links(ctx)
	if err != nil {
		return made, err
	}
	if len(all) >= maxLinks {
		return made, chat.Errorf(chat.CodeInvalid, "This mailbox has reached its limit of %d links.", maxLinks).
			WithHint("Revoke a link first.")
	}
	l := newLink(label, m.host.Now())
	if err := m.put(ctx, host.SettingMailboxLink+l.ID, l); err != nil {
		return made, err
	}
	return m.show(l), nil
}

// Links lists the links, oldest first.
func (m *Mailbox) Links(ctx context.Context) (shown []chat.MailboxLink, err error) {
	all, err := m.links(ctx)
	for _, l := range all {
		shown = append(shown, m.show(l))
	}
	return shown, err
}

// Revoke invalidates a link. Rooms that were added with it are kept.
func (m *Mailbox) Revoke(ctx context.Context, id string) error {
	all, err := m.links(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(all, func(l link) bool { return l.ID == id }) {
		return chat.Errorf(chat.CodeNotFound, "This mailbox has no link %q.", id)
	}
	return m.host.Store.Put(ctx, host.SettingMailboxLink+id, nil)
}

func (m *Mailbox) links(ctx context.Context) ([]link, error) {
	stored, err := m.host.Store.Settings(ctx, host.SettingMailboxLink)
	var all []link
	for _, b := range stored {
		var l link
		if err := json.Unmarshal(b, &l); err != nil {
			return nil, err
		}
		all = append(all, l)
	}
	slices.SortFunc(all, func(a, b link) int { return cmp.Or(a.Made.Compare(b.Made), strings.Compare(a.ID, b.ID)) })
	return all, err
}

// linkWith returns the link with the given secret, or UnknownLink.
func (m *Mailbox) linkWith(ctx context.Context, secret string) (link, error) {
	all, err := m.links(ctx)
	for _, l := range all {
		if subtle.ConstantTimeCompare([]byte(l.Secret), []byte(secret)) == 1 {
			return l, nil
		}
	}
	return link{}, cmp.Or[error](err, UnknownLink)
}

func (m *Mailbox) show(l link) chat.MailboxLink {
	at := invite.Peer{Device: m.host.Device, Addrs: host.InviteAddrs(m.host.Net.Addrs())}
	shown := chat.MailboxLink{
		ID:    l.ID,
		Label: l.Label,
		Made:  l.Made,
		Link:  invite.Mailbox{Node: at, Secret: l.Secret, Username: m.host.NodeID}.String(),
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, k := range m.kept {
		if k.Link == l.ID {
			shown.Rooms++
		}
	}
	return shown
}

// LinkOf returns the id of the link that added a room, or "" for a trial room or an unknown one.
func (m *Mailbox) LinkOf(id ordering.RoomID) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	if k := m.kept[id]; k != nil {
		return k.Link
	}
	return ""
}
