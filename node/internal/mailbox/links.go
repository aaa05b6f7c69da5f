package mailbox

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
)

// link is a link as the disk has it.
type link struct {
	ID, Label, Secret string
	Made              time.Time
}

// NewLink makes a link.
func (m *Mailbox) NewLink(ctx context.Context, label string) (chat.MailboxLink, error) {
	l := link{ID: strings.ToLower(rand.Text()[:8]), Label: label, Secret: rand.Text(), Made: time.Now()}
	b, err := json.Marshal(l)
	if err == nil {
		err = m.host.Store.Put(ctx, host.SettingMailboxLink+l.ID, b)
	}
	return m.show(l), err
}

func (m *Mailbox) show(l link) chat.MailboxLink {
	at := invite.Peer{Device: m.host.Device, Addrs: host.WorthTelling(m.host.Net.Addrs())}
	return chat.MailboxLink{ID: l.ID, Label: l.Label, Made: l.Made, Link: invite.Mailbox{Node: at, Secret: l.Secret, Username: m.host.NodeID}.String()}
}
