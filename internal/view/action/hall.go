package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

// This file has the part of the chair's panel that deals with a hall without internet.

// minSpareSettlers is the number of always-on computers from which one may be missing.
const minSpareSettlers = 3

// awaited says whom the results wait for, if they cannot become final now.
func (m *meeting) awaited() Action {
	var names []string
	for _, b := range m.room.Mailboxes {
		if b.Votes && !b.Online && len(m.room.Settlers) < minSpareSettlers {
			names = append(names, b.Name)
		}
	}
	label, about := phrase.HallAwaitsMailbox, phrase.HallMailboxAbout
	if len(names) == 0 && roomtext.LacksMajority(&m.room) {
		names = m.room.Waiting.Members
		label, about = phrase.HallAwaitsMembers, phrase.HallMembersAbout
	}
	if len(names) == 0 {
		return Action{}
	}
	who := locale.Args{"Names": m.Lang.Names(names)}
	title := m.Lang.Tr(label, who)
	return Action{
		ID:     "awaited",
		Label:  title,
		Below:  m.tr(phrase.HallGoOn),
		Icon:   IconClock,
		Dialog: &Dialog{Title: title, Text: m.Lang.Tr(about, who), Notes: []string{m.tr(phrase.HallProvisional)}},
	}
}

// hall offers to let the chair's computer make results final in place of a mailbox, or to undo that. Both need the
// mailbox to be online, because it must hand over the order itself.
func (m *meeting) hall() Action {
	node := capability.Of(m.Node).Mailboxes
	self := slices.IndexFunc(m.members, func(member chat.Member) bool { return member.Self })
	online := slices.IndexFunc(m.room.Mailboxes, func(b chat.Mailbox) bool { return b.Online })
	if node == nil || self < 0 || online < 0 || len(m.room.Settlers) != 1 {
		return Action{}
	}
	own := m.members[self]
	mailbox := m.room.Mailboxes[online]
	room := m.room.ID
	handOver := func(from, to string) func(context.Context) error {
		return func(ctx context.Context) error {
			if err := node.Settle(ctx, chat.SettleOptions{Room: room, Who: to, On: true}); err != nil {
				return err
			}
			return node.Settle(ctx, chat.SettleOptions{Room: room, Who: from})
		}
	}
	offer := func(id, label, about string, run func(context.Context) error) Action {
		name := named(mailbox.Name)
		title := m.Lang.Tr(label, name)
		dialog := &Dialog{Title: title, Text: m.Lang.Tr(about, name), Submit: m.submit(phrase.Continue, effect(run))}
		return Action{ID: id, Label: title, Icon: IconComputer, Dialog: dialog}
	}
	switch {
	case mailbox.Settles:
		return offer("hall", phrase.HallPrepare, phrase.HallPrepareAbout, handOver(mailbox.PeerID, own.PeerID))
	case own.Settles:
		return offer("after hall", phrase.HallEnd, phrase.HallEndAbout, handOver(own.PeerID, mailbox.PeerID))
	}
	return Action{}
}
