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

// Keeps reports whether a device is a member or a mailbox. It gets entries and files, and only a member gets keys.
func (v *View) Keeps(d ordering.DeviceKey) bool { return v.Member[d] || v.IsMailbox(d) }

// NameMailboxes adds the mailboxes to Names and Titles. None passes for a member or for another one.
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

// Space says what a mailbox has no space for in a room, and why. It is part of a mailbox's JSON replies.
type Space struct {
	Full     chat.Fullness
	Shortage chat.Shortage
}

// Warning returns the warning about a full mailbox. needed says that nothing becomes final without its vote.
func (s Space) Warning(needed bool) chat.Warning {
	w := chat.Warning{Kind: chat.WarnMailboxFull, OnlyFiles: s.Full == chat.FullForFiles, Shortage: s.Shortage}
	if needed && !w.OnlyFiles {
		w.Enough = 1
	}
	return w
}

// ShowMailboxes fills in what a list shows of mailboxes and settling devices.
func (v *View) ShowMailboxes(space map[ordering.DeviceKey]Space) {
	v.Space = space
	for _, b := range v.Mailboxes {
		if d := b.Device; !b.Former {
			v.Room.Mailboxes = append(v.Room.Mailboxes, chat.Mailbox{
				Name: v.TitleOf(d), PeerID: p2p.PeerIDOf(d), Online: v.IsOnline(d), Full: space[d].Full, Settles: slices.Contains(v.Settlers, d),
				Votes: slices.ContainsFunc(v.Order.Voters, func(o ordering.Origin) bool { return o.Device == d }),
			})
		}
	}
	for _, d := range v.Settlers {
		v.Room.Settlers = append(v.Room.Settlers, v.TitleOf(d))
	}
}

// Unmet returns up to most members that have never shared the room with this mailbox. They may not know of it.
func (v *View) Unmet(most int) (list []ordering.DeviceKey) {
	for _, m := range v.Members {
		if _, seen := v.Seen[m.Device]; !seen && !m.Former && len(list) < most && !slices.Contains(v.Connected, m.Device) {
			list = append(list, m.Device)
		}
	}
	return list
}

// OtherVoters returns the others that have a seat, if this device has one.
func (v *View) OtherVoters() (list []ordering.DeviceKey) {
	seats := slices.Concat(v.Order.Voters, v.Order.Outgoing, v.Order.Learners)
	for _, o := range seats {
		if o.Device != v.Origin.Device && slices.Contains(seats, v.Origin) {
			list = append(list, o.Device)
		}
	}
	return list
}

// TiesToMailboxesMoved reports whether other seats, or a member that was met, change whom the network has to keep close.
func (v *View) TiesToMailboxesMoved(old *View) bool {
	if len(v.Mailboxes) == 0 {
		return false
	}
	return !slices.Equal(v.OtherVoters(), old.OtherVoters()) || v.Kept && len(v.Connected) > len(old.Connected) && len(v.Unmet(len(v.Members))) < len(old.Unmet(len(v.Members)))
}
