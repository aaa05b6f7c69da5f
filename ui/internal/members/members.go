// Package members provides the dialogs about a room's people: the member list, member details, identity
// verification, admin rights, removal and blocking.
package members

import (
	"context"
	"slices"

	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// WithMembers fetches a room's members in the background and passes them to use, one for each person.
func (d *Dialogs) WithMembers(room string, use func([]chat.Member)) {
	d.WithDevices(room, func(devices []chat.Member) { use(byPerson(devices)) })
}

// WithDevices is like [Dialogs.WithMembers], but lists each linked device.
func (d *Dialogs) WithDevices(room string, use func([]chat.Member)) {
	read := func(ctx context.Context) ([]chat.Member, error) { return d.Node.Members(ctx, room) }
	present.Fetch(d.Calls, read, func(members []chat.Member, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		use(members)
	})
}

// Follow calls use with a room's members whenever they may have changed, until the dialog s is closed.
func (d *Dialogs) Follow(s *kit.Sheet, room string, use func([]chat.Member)) {
	sheets.Follow(d.Host, s, func(ctx context.Context) ([]chat.Member, error) { return d.Node.Members(ctx, room) },
		func(members []chat.Member) { use(byPerson(members)) })
}

// ShowMembers opens a live list of a room's members. Clicking a member shows the details.
func (d *Dialogs) ShowMembers(room chat.Room) {
	d.WithMembers(room.ID, func(members []chat.Member) {
		act := ""
		if roomtext.MayInvite(&room) {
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

// KeepMembers fills list with a room's members and title with their count, and updates both while s is open.
func (d *Dialogs) KeepMembers(
	s *kit.Sheet,
	title *widget.RichText,
	list *kit.CardList,
	room chat.Room,
	members []chat.Member,
) {
	places := make(map[string]int) // a card keeps its place while the list is open, so that a click opens the intended person
	fill := func(members []chat.Member) {
		cards := roster.Cards(kit.Lang(), members)
		for _, c := range cards {
			if _, hasPlace := places[c.ID]; !hasPlace {
				places[c.ID] = len(places)
			}
		}
		slices.SortStableFunc(cards, func(a, b roster.Card) int { return places[a.ID] - places[b.ID] })
		var words []kit.CardWords
		for _, c := range cards {
			words = append(words, cardWords(c))
		}
		kit.SetParagraph(title, kit.Lang().Members(len(cards)-roster.CountLeaving(members)))
		list.Set(words, func(i int) {
			if cards[i].Phone {
				d.showOnPhone(room, members, cards[i].ID)
				return
			}
			picked := slices.IndexFunc(members, func(m chat.Member) bool { return m.PeerID == cards[i].ID })
			d.ShowPerson(room, members, &members[picked], "")
		})
		s.Fit()
	}
	list.OnSize = s.Fit
	fill(members)
	d.Follow(s, room.ID, fill)
}

func memberWords(m *chat.Member) kit.CardWords { return cardWords(roster.MemberCard(kit.Lang(), m)) }

func cardWords(c roster.Card) kit.CardWords {
	words := kit.CardWords{Who: c.Who, Title: c.Title, Verified: c.Verified, Note: c.Note, Below: c.Below}
	if c.Online {
		words.Dot = kit.ColorOnline
	}
	return words
}

// ShowAuthor shows a message's author and the computer that the author posted from. Guests and bots have
// their own verification codes, whereas all names of a computer's owner count as one person.
func (d *Dialogs) ShowAuthor(room chat.Room, id, name string) {
	alone := func(title, below string) {
		card := kit.NewCard(kit.CardWords{Who: id, Title: name, Below: kit.Tr(below)})
		kit.NewSheet(d.Win, kit.Tr(title), kit.Tr(phrase.Close), "", card, nil).Show()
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
			m, remark := *roster.WithoutPhones(&members[i]), ""
			at := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.ID == id })
			if at < 0 {
				continue
			}
			if id != roster.AvatarKey(&m) || name != markup.VisibleLine(m.People[at].Name) {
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

// ShowPerson opens a member's details, with actions to send a message and to verify the identity. Admins can
// also remove the member or change their rights. A non-empty remark appears below the name.
func (d *Dialogs) ShowPerson(room chat.Room, members []chat.Member, m *chat.Member, remark string) {
	m = roster.WithoutPhones(m)
	card := kit.NewCard(memberWords(m))
	body := kit.Column(0, kit.Padded(0, 6, 8, 0, card))
	sheets.AddNotes(body, d.Actions().MemberNotes(m))
	s := kit.NewSheet(d.Win, kit.Tr(phrase.Member), kit.Tr(phrase.Close), "", body, nil)
	if remark != "" {
		body.Add(kit.Paragraph(remark, theme.SizeNameText, theme.ColorNameForeground, false))
	}
	identify := func() action.Action { return d.Actions().Identify(room.ID, m) }
	sure := kit.NewRow(sheets.RowWords(identify()), func() { d.Do(identify()) })
	whole := *m // m may describe only a guest on that device
	if i := slices.IndexFunc(members, func(o chat.Member) bool { return o.PeerID == m.PeerID }); i >= 0 {
		whole = members[i]
	}
	contactActions := d.Actions().Contact(&room, m)
	manageActions := d.Actions().Manage(&room, members, &whole)
	d.addActions(s, body, m.Title, sure, append(contactActions, manageActions...))
	canSettle := d.OnSettle != nil && roster.IsAdmin(members) && roomtext.MayWrite(&room)
	if canSettle && !room.Private() {
		body.Add(d.advanced(s, room, &whole))
	}
	d.Follow(s, room.ID, func(members []chat.Member) {
		if i := slices.IndexFunc(members, func(now chat.Member) bool { return now.PeerID == m.PeerID }); i >= 0 {
			*m = asNow(*m, &members[i])
			card.Set(memberWords(m))
			if words := sheets.RowWords(identify()); words != sure.Words {
				sure.Set(words)
				s.Fit()
			}
		}
	})
	s.Show()
}

// asNow returns m with its connection state, admin status and people refreshed from now.
func asNow(m chat.Member, now *chat.Member) chat.Member {
	m.State = now.State
	m.Admin = now.Admin
	m.People = slices.Clone(m.People)
	for i := range m.People {
		if j := slices.IndexFunc(now.People, func(p chat.Person) bool { return p.ID == m.People[i].ID }); j >= 0 {
			m.People[i] = now.People[j]
		}
	}
	return m
}

// Dialogs opens the dialogs about a room's members and authors.
type Dialogs struct {
	*sheets.Host
	Node Node

	// OnInvite is called when the person wants to invite somebody to a room.
	OnInvite func(chat.Room)
	// OnSettle grants or revokes a member's role of settling the order. It is nil if the node does not
	// support that.
	OnSettle func(chat.Room, *chat.Member)
}

// Node is the part of a node that the member dialogs use.
type Node interface {
	Members(ctx context.Context, room string) ([]chat.Member, error)
}

// byPerson is like [chat.ByPerson], but marks the user as the creator only on the computer that created the room. A linked
// computer cannot repair the order.
func byPerson(members []chat.Member) []chat.Member {
	isCreatorHere := slices.ContainsFunc(members, func(m chat.Member) bool { return m.Self && m.Creator })
	people := chat.ByPerson(members)
	for i := range people {
		if people[i].Self {
			people[i].Creator = isCreatorHere
		}
	}
	return people
}
