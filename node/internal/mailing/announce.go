package mailing

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
)

// A person announces to their groups which mailboxes can hold conversation requests for them. The
// announcement is encoded as a profile picture line without a valid version, so older programs ignore it.

// quietLines is the number of recent lines per person and room to search for an announcement.
const quietLines = 64

// announced is one mailbox in an announcement.
type announced struct {
	Link   string `json:"link"` // with a placeholder for the secret
	Settle bool   `json:"settle"`
}

// announcement is a person's published list of mailboxes, as JSON. Version 0 means that there is none.
type announcement struct {
	version int64
	text    string
}

// announcementOf encodes l for publication, without the links' secrets.
func announcementOf(l *list) (announcement, error) {
	all := []announced{}
	for _, c := range l.used() {
		c.at.Secret = "none"
		all = append(all, announced{c.at.String(), c.Settle})
	}
	b, err := json.Marshal(all)
	return announcement{l.Version, string(b)}, err
}

// choices returns the valid mailboxes in an announcement.
func (a announcement) choices() (found []choice) {
	var all []announced
	_ = json.Unmarshal([]byte(a.text), &all) // invalid JSON yields no mailboxes
	for _, x := range all[:min(len(all), chat.MaxMailboxes)] {
		if l, err := invite.ParseMailbox(x.Link); err == nil {
			l.Username = naming.Shown(l.Username, "?")
			found = append(found, choice{at: l, Settle: x.Settle})
		}
	}
	return found
}

// announcedIn returns the newest announcement of a person in some rooms.
func announcedIn(
	ctx context.Context,
	person ordering.PersonKey,
	rooms ...*replica.Room,
) (newest announcement, err error) {
	for _, r := range rooms {
		if v := r.View(); v.Private() || !v.Inside() {
			continue
		}
		rows, err := r.Host.Store.QuietLines(ctx, r.ID, person, quietLines)
		if err != nil {
			return newest, err
		}
		for _, row := range rows {
			purpose, digits := clientid.Parse(row.Kind, row.ClientID)
			version, err := strconv.ParseInt(digits, 10, 63)
			if purpose != clientid.Mailboxes || err != nil || version <= newest.version {
				continue
			}
			e, _, err := r.Host.Store.Entry(ctx, r.ID, row.ID)
			if err != nil {
				return newest, err
			}
			if p, _ := r.Keyring().Read(e); p != nil {
				newest = announcement{version, p.Text}
			}
		}
	}
	return newest, nil
}

// announce posts a person's mailbox list to a group, unless the group already has the same list or a newer
// one.
func announce(ctx context.Context, r *replica.Room, name string, key ed25519.PrivateKey, l *list) error {
	current, err := announcementOf(l)
	if err != nil {
		return err
	}
	old, err := announcedIn(ctx, people.PersonKey(key), r)
	if err != nil {
		return err
	}
	if old.version >= current.version || old.text == current.text {
		return nil
	}
	if old.version == 0 && len(l.used()) == 0 { // there is no earlier list to withdraw
		return nil
	}
	id := clientid.Mailboxes.ID(strconv.FormatInt(current.version, 10))
	line := r.StampedEntry(key, ordering.LinePortrait, id, ordering.Payload{Name: name, Text: current.text})
	return r.WriteAndWait(ctx, line)
}
