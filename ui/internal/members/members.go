// Package members has the sheets about the people of a room: the list, one person, comparing codes,
// rights and blocking. It does not know messages or the settings of a room.
package members

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/typeset"
)

// WithMembers asks for the members of a room, then hands them over.
func (d *Dialogs) WithMembers(room string, use func([]chat.Member)) {
	present.Fetch(d.Calls, func(ctx context.Context) ([]chat.Member, error) { return d.Node.Members(ctx, room) }, func(members []chat.Member, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		use(chat.ByPerson(members))
	})
}

// Follow hands over the members of a room whenever they may have changed, until the
// sheet s is closed.
func (d *Dialogs) Follow(s *kit.Sheet, room string, use func([]chat.Member)) {
	sheets.Follow(d.Host, s, func(ctx context.Context) ([]chat.Member, error) { return d.Node.Members(ctx, room) },
		func(members []chat.Member) { use(chat.ByPerson(members)) })
}

// ShowMembers lists who is in a room, as it is while the sheet is open. A click on
// somebody shows more.
func (d *Dialogs) ShowMembers(room chat.Room) {
	d.WithMembers(room.ID, func(members []chat.Member) {
		act := ""
		if present.MayInvite(&room) {
			act = kit.Tr(phrase.Invite)
		}
		list := kit.NewCardList()
		var s *kit.Sheet
		s = kit.NewSheet(d.Win, "", kit.Tr(phrase.Close), act, list.Root, func() {
			s.Hide()
			d.OnInvite(room)
		})
		d.KeepMembers(s, s.Title, list, room, members)
		s.Show()
	})
}

// KeepMembers lists the members of a room in the sheet s, below title, and keeps both up to
// date.
func (d *Dialogs) KeepMembers(s *kit.Sheet, title *widget.RichText, list *kit.CardList, room chat.Room, members []chat.Member) {
	fill := func(members []chat.Member) {
		var words []kit.CardWords
		cards := present.Cards(kit.Lang(), members)
		for _, c := range cards {
			words = append(words, cardWords(c))
		}
		kit.SetParagraph(title, kit.Lang().Members(len(cards)))
		list.Set(words, func(i int) {
			if cards[i].Phone {
				d.showOnPhone(room, members, cards[i].ID)
				return
			}
			d.ShowPerson(room, members, &members[slices.IndexFunc(members, func(m chat.Member) bool { return m.PeerID == cards[i].ID })], "")
		})
		s.Fit()
	}
	list.OnSize = s.Fit
	fill(members)
	d.Follow(s, room.ID, fill)
}

func memberWords(m *chat.Member) kit.CardWords { return cardWords(present.MemberCard(kit.Lang(), m)) }

func cardWords(c present.Card) kit.CardWords {
	words := kit.CardWords{Who: c.Who, Title: c.Title, Verified: c.Verified, Note: c.Note, Below: c.Below}
	if c.Online {
		words.Dot = kit.ColorOnline
	}
	return words
}

// ShowAuthor shows who wrote a message of a room, and at whose computer. A guest and a program have a code of
// their own; all names of the owner are one person's.
func (d *Dialogs) ShowAuthor(room chat.Room, id, name string) {
	alone := func(title, below string) {
		kit.NewSheet(d.Win, kit.Tr(title), kit.Tr(phrase.Close), "", kit.NewCard(kit.CardWords{Who: id, Title: name, Below: kit.Tr(below)}), nil).Show()
	}
	if room.State == chat.Archived {
		alone(phrase.Sender, phrase.NameImported)
		return
	}
	d.WithMembers(room.ID, func(members []chat.Member) {
		if d.showOnPhone(room, members, id) {
			return
		}
		for i := range members {
			m, remark := *present.WithoutPhones(&members[i]), ""
			at := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.ID == id })
			if at < 0 {
				continue
			}
			if id != present.FaceKey(&m) || name != markup.VisibleLine(m.People[at].Name) {
				remark = kit.Tr(phrase.AtComputer, locale.Args{"Name": name, "Owner": markup.VisibleLine(m.Title)})
			}
			if !m.People[at].Owner {
				m.Title, m.People = chat.Called(name, m.People[at].Tag), m.People[at:at+1]
			}
			d.ShowPerson(room, members, &m, remark)
			return
		}
		alone(phrase.Member, phrase.NoMember)
	})
}

// ShowPerson shows a member of a room: how to write to it, a way to be sure who it is and, to an admin, how to remove it
// and to change its rights. Below the name stands a remark, if there is one.
func (d *Dialogs) ShowPerson(room chat.Room, members []chat.Member, m *chat.Member, remark string) {
	m = present.WithoutPhones(m)
	card := kit.NewCard(memberWords(m))
	body := kit.Column(6, kit.Padded(0, 0, 8, 0, card))
	if m.LetInBy != "" {
		body.Add(kit.Small(kit.Tr(phrase.LetInBy, locale.Args{"Name": markup.VisibleLine(m.LetInBy)})))
	}
	s := kit.NewSheet(d.Win, kit.Tr(phrase.Member), kit.Tr(phrase.Close), "", body, nil)
	if remark != "" {
		body.Add(kit.Paragraph(remark, theme.SizeNameText, theme.ColorNameForeground, false))
	}
	sure := kit.NewWay(theme.ComputerIcon(), kit.Tr(phrase.Fingerprint), kit.Tr(phrase.FingerprintWhy), func() { d.showFingerprint(m) })
	if present.PersonOf(m) != nil && !m.Self {
		sure = kit.NewWay(theme.AccountIcon(), kit.Tr(phrase.Compare), compareText(m), func() { d.showCode(room.ID, *present.PersonOf(m)) })
	}
	body.Add(sure)
	d.offerContact(s, body, &room, m)
	name := typeset.CutLine(markup.VisibleLine(m.Title), 5*kit.TextSizeBody, kit.TextSizeBody, true) // a button does not wrap
	offer := func(label string, icon fyne.Resource, ask func(chat.Room, *chat.Member)) {
		whole := members[slices.IndexFunc(members, func(o chat.Member) bool { return o.PeerID == m.PeerID })] // m may be a guest there
		body.Add(kit.Padded(0, 0, 8, 0, container.NewHBox(kit.NewButton(kit.Tr(label, locale.Args{"Name": name}), icon, func() {
			s.Hide()
			ask(room, &whole)
		}))))
	}
	if d.OnSettle != nil && present.IsAdmin(members) && present.MayWrite(&room) && !room.Private() {
		label := phrase.SettleMember
		if present.Settles(&room, m) {
			label = phrase.SettleStop
		} else if m.Self {
			label = phrase.SettleSelf
		}
		offer(label, nil, d.OnSettle)
	}
	if present.MayDecide(members, m) && !m.Self && present.MayWrite(&room) {
		if m.Admin > 0 {
			offer(phrase.Demote, nil, d.askDemote)
		} else {
			offer(phrase.Promote, nil, d.askPromote)
		}
		offer(phrase.RemoveMember, theme.DeleteIcon(), d.AskRemove)
	}
	d.Follow(s, room.ID, func(members []chat.Member) {
		if i := slices.IndexFunc(members, func(now chat.Member) bool { return now.PeerID == m.PeerID }); i >= 0 {
			*m = asNow(*m, &members[i])
			card.Set(memberWords(m))
			if present.PersonOf(m) != nil && !m.Self && kit.SetParagraph(sure.About, compareText(m)) {
				s.Fit()
			}
		}
	})
	s.Show()
}

// asNow is a member as it was shown, with the state that it has now, and what is known of its
// people.
func asNow(m chat.Member, now *chat.Member) chat.Member {
	m.State, m.Admin, m.People = now.State, now.Admin, slices.Clone(m.People)
	for i := range m.People {
		if j := slices.IndexFunc(now.People, func(p chat.Person) bool { return p.ID == m.People[i].ID }); j >= 0 {
			m.People[i] = now.People[j]
		}
	}
	return m
}

// showFingerprint shows the code of a computer at which nobody but oneself writes.
func (d *Dialogs) showFingerprint(m *chat.Member) {
	head := kit.Column(0, kit.Mono(m.Fingerprint))
	if !m.Self {
		head.Add(kit.Small(kit.Tr(phrase.FingerprintAbout, locale.Args{"Name": markup.VisibleLine(m.Title)})))
	}
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Fingerprint), kit.Tr(phrase.Close), kit.Tr(phrase.CopyFingerprint), head, func() {
		d.App.Clipboard().SetContent(m.Fingerprint)
		s.Action.SetText(kit.Tr(phrase.Copied))
	})
	s.Show()
}

// askPromote says what an admin may do before it makes somebody one.
func (d *Dialogs) askPromote(room chat.Room, m *chat.Member) {
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Promote), kit.Tr(phrase.Cancel), kit.Tr(phrase.Promote),
		kit.Paragraph(kit.Tr(phrase.PromoteAbout, locale.Args{"Name": markup.VisibleLine(m.Title)}), theme.SizeNameText, theme.ColorNameForeground, false), func() {
			s.Action.Disable()
			d.Calls.Do(func(ctx context.Context) error { return d.Node.PromoteMember(ctx, room.ID, m.PeerID) }, s.Done)
		})
	s.First = s.Dismiss
	s.Show()
}

// askDemote asks before somebody is no admin any more. Where only admins invite people, the invites of others end.
func (d *Dialogs) askDemote(room chat.Room, m *chat.Member) {
	about := locale.Args{"Name": markup.VisibleLine(m.Title)}
	sure := kit.Tr(phrase.DemoteSure, about)
	if slices.Contains(room.Rules, chat.RuleClass) {
		sure = kit.Tr(phrase.DemoteInvites, about) + " " + sure
	}
	d.AskSure(kit.Tr(phrase.DemoteTitle, about), sure, kit.Tr(phrase.Demote), func(s *kit.Sheet) {
		s.Action.Disable()
		d.Calls.Do(func(ctx context.Context) error { return d.Node.DemoteMember(ctx, room.ID, m.PeerID) }, s.Done)
	})
}

// Dialogs are the sheets about the members of a room and the people who write there.
type Dialogs struct {
	*sheets.Host
	Node Node

	// OnInvite is called when the person wants to invite somebody to a room.
	OnInvite func(chat.Room)
	// OnSettle is called to let a member settle the order, or to end that. It is nil if the node cannot do so.
	OnSettle func(chat.Room, *chat.Member)
}

// Node is what the sheets about members need of a node.
type Node interface {
	Members(ctx context.Context, room string) ([]chat.Member, error)
	Compare(ctx context.Context, room, username, person string) (chat.Comparison, error)
	SetVerified(ctx context.Context, room, person string, verified bool) error
	SetBlocked(ctx context.Context, room, person string, blocked bool) error
	present.DirectNode
	present.SettingsNode
	PromoteMember(ctx context.Context, room, member string) error
	DemoteMember(ctx context.Context, room, member string) error
	RemoveMember(ctx context.Context, room, member string) error
}
