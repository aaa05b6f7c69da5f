package roomview

import (
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// IsMailbox reports whether a device is a mailbox of the room now.
func (v *View) IsMailbox(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Mailboxes, func(b dag.Mailbox) bool { return b.Device == d && !b.Former })
}

// Keeps reports whether d is a member or a mailbox. Both receive entries and files, but only members receive
// keys.
func (v *View) Keeps(d ordering.DeviceKey) bool { return v.Member[d] || v.IsMailbox(d) }

// NameMailboxes adds the mailboxes to Names and Titles, with a tag if a name resembles that of a member or
// another mailbox.
func (v *View) NameMailboxes() {
	for _, b := range v.Mailboxes {
		tag := ordering.Origin{Device: b.Device}.Tag()
		name := naming.Shown(b.Name, tag)
		for d, title := range v.Titles {
			if d != b.Device && (naming.Outline(title) == naming.Outline(name) || v.Names[d] == name) {
				name += "~" + tag
				break
			}
		}
		v.Names[b.Device], v.Titles[b.Device] = name, name
	}
}

// Space describes what a mailbox can no longer store for a room, and why. It is part of a mailbox's JSON
// replies.
type Space struct {
	Full     chat.Fullness
	Shortage chat.Shortage
}

// Warning returns the warning about a full mailbox. needed means that the quorum depends on its vote.
func (s Space) Warning(needed bool) chat.Warning {
	w := chat.Warning{Kind: chat.WarnMailboxFull, OnlyFiles: s.Full == chat.FullForFiles, Shortage: s.Shortage}
	if needed && !w.OnlyFiles {
		w.Enough = 1
	}
	return w
}

// ShowMailboxes fills in the mailboxes and the settlers (designated voters) of v.Room.
func (v *View) ShowMailboxes(space map[ordering.DeviceKey]Space) {
	v.Space = space
	for _, b := range v.Mailboxes {
		if d := b.Device; !b.Former {
			v.Room.Mailboxes = append(v.Room.Mailboxes, chat.Mailbox{
				Name:    v.TitleOf(d),
				PeerID:  p2p.PeerIDOf(d),
				Online:  v.IsOnline(d),
				Full:    space[d].Full,
				Settles: slices.Contains(v.Settlers, d),
				Votes:   slices.ContainsFunc(v.Order.Voters, func(o ordering.Origin) bool { return o.Device == d }),
			})
		}
	}
	for _, d := range v.Settlers {
		v.Room.Settlers = append(v.Room.Settlers, v.TitleOf(d))
	}
}

// Unmet returns the members that have never shared the room with this mailbox and may be unaware of it. most
// limits their number.
func (v *View) Unmet(most int) (list []ordering.DeviceKey) {
	for _, m := range v.Members {
		if len(list) >= most {
			break
		}
		_, seen := v.Seen[m.Device]
		if !seen && !m.Former && !slices.Contains(v.Connected, m.Device) {
			list = append(list, m.Device)
		}
	}
	return list
}

// OtherVoters returns the other voters and learners, or nil if this replica is neither.
func (v *View) OtherVoters() (list []ordering.DeviceKey) {
	seats := slices.Concat(v.Order.Voters, v.Order.Outgoing, v.Order.Learners)
	for _, o := range seats {
		if o.Device != v.Origin.Device && slices.Contains(seats, v.Origin) {
			list = append(list, o.Device)
		}
	}
	return list
}

// MailboxPeersChanged reports whether a room with mailboxes needs different connections than in old, because
// the voters changed or a member connected to this mailbox for the first time.
func (v *View) MailboxPeersChanged(old *View) bool {
	if len(v.Mailboxes) == 0 {
		return false
	}
	if !slices.Equal(v.OtherVoters(), old.OtherVoters()) {
		return true
	}
	mailboxGainedPeer := v.Kept && len(v.Connected) > len(old.Connected)
	all := len(v.Members)
	return mailboxGainedPeer && len(v.Unmet(all)) < len(old.Unmet(all))
}
