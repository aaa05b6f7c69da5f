package ui

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// withMembers asks for the members of a room, then hands them over.
func (d *memberDialogs) withMembers(room string, use func([]chat.Member)) {
	fetch(d.calls, func(ctx context.Context) ([]chat.Member, error) { return d.node.Members(ctx, room) }, func(members []chat.Member, err error) {
		if err != nil {
			d.notice.fail(err)
			return
		}
		use(chat.ByPerson(members))
	})
}

// isAdmin says whether this computer may change the name, the order and the members of a room.
func isAdmin(members []chat.Member) bool {
	return slices.ContainsFunc(members, func(m chat.Member) bool { return m.Admin > 0 && m.Self })
}

// adminsOf are the keys of the admins of a room in which only these invite people: there, others may take their
// names. Elsewhere nobody needs to know who is one.
func adminsOf(r *chat.Room, members []chat.Member) map[string]bool {
	if !slices.Contains(r.Rules, chat.RuleClass) {
		return nil
	}
	admins := make(map[string]bool)
	for i := range members {
		for _, p := range members[i].People {
			if members[i].Admin > 0 && p.Owner {
				admins[p.ID] = true
			}
		}
	}
	return admins
}

// mayDecide says whether this computer may remove a member and change its rights.
func mayDecide(members []chat.Member, about *chat.Member) bool {
	return slices.ContainsFunc(members, func(m chat.Member) bool { return m.Self && m.Outranks(about) })
}

// follow hands over the members of a room whenever they may have changed, until the
// sheet s is closed.
func (d *memberDialogs) follow(s *sheet, room string, use func([]chat.Member)) {
	d.watchMembers(s, func() {
		fetch(d.calls, func(ctx context.Context) ([]chat.Member, error) { return d.node.Members(ctx, room) }, func(members []chat.Member, err error) {
			if err == nil && s.popup.Visible() { // an error is told by what the person does next
				use(chat.ByPerson(members))
			}
		})
	})
}

// follower is a sheet that shows members.
type follower struct {
	sheet *sheet
	look  func() // reads them again
}

// membersChanged brings the sheets that show members up to date.
func (d *host) membersChanged() {
	d.followers = slices.DeleteFunc(d.followers, func(f follower) bool { return !f.sheet.popup.Visible() })
	for _, f := range d.followers {
		f.look()
	}
}

// showMembers lists who is in a room, as it is while the sheet is open. A click on
// somebody shows more.
func (d *memberDialogs) showMembers(room chat.Room) {
	d.withMembers(room.ID, func(members []chat.Member) {
		act := ""
		if mayInvite(&room) {
			act = tr(textInvite)
		}
		list := column(2)
		var s *sheet
		s = newSheet(d.win, "", tr(textClose), act, list, func() {
			s.hide()
			d.OnInvite(room)
		})
		d.keepMembers(s, s.title, list, room, members)
		s.show()
	})
}

// keepMembers lists the members of a room in the sheet s, below title, and keeps both up to
// date.
func (d *memberDialogs) keepMembers(s *sheet, title *widget.RichText, list *fyne.Container, room chat.Room, members []chat.Member) {
	fill := func(members []chat.Member) {
		setParagraph(title, textOfMembers(len(members)))
		list.Objects = list.Objects[:min(len(list.Objects), len(members))]
		for i := range members {
			words, open := memberWords(&members[i]), func() { d.showPerson(room, members, &members[i], "") }
			if i < len(list.Objects) {
				list.Objects[i].(*cardButton).set(words, open)
			} else {
				list.Add(newCardButton(words, open))
			}
		}
		s.fit()
	}
	fill(members)
	d.follow(s, room.ID, fill)
}

// memberWords are the name that people know a member by, and whether it is there.
func memberWords(m *chat.Member) cardWords {
	c := cardWords{who: faceKey(m), title: visibleLine(m.Title), below: tr(textAway)}
	if m.Self || m.State == chat.PeerConnected {
		c.below, c.dot = tr(textPresent), colorOnline
	}
	if p := personOf(m); p != nil && !m.Self {
		c.verified = p.Verified
		if p.Blocked {
			c.below += " · " + tr(textBlocked)
		}
	}
	var notes []string
	if m.Self {
		notes = append(notes, tr(textYou))
	}
	if m.Admin > 0 {
		notes = append(notes, tr(textAdmin))
	}
	c.note = strings.Join(notes, ", ")
	if doubt := shortDoubt(m.Namesake()); doubt != "" && !m.Self {
		c.below += " · " + doubt
	}
	if names := aliasesOf(m); len(names) > 0 {
		c.below += " · " + tr(textAlsoAs, args{"Names": textOfNames(names)})
	}
	if others := othersAt(m); len(others) > 0 {
		c.below += " · " + textOfNames(others)
	}
	return c
}

// shortDoubt says what is to be known of the name of a member, "" when that is nothing.
func shortDoubt(n chat.Namesake) string {
	switch n {
	case chat.NamesakeOwn:
		return tr(textNamesakeOwnShort)
	case chat.NamesakeKnown, chat.NamesakeVerified:
		return tr(textNamesakeShort)
	}
	return ""
}

// aliasesOf are the names under which the owner of a member wrote, apart from the first.
func aliasesOf(m *chat.Member) (names []string) {
	for _, p := range m.People {
		if p.Owner && p.ID != faceKey(m) {
			names = append(names, p.Name)
		}
	}
	return names
}

// othersAt are the guests and programs that write at a member, with the mark of programs.
func othersAt(m *chat.Member) (names []string) {
	for _, p := range m.People {
		switch {
		case p.Bot:
			names = append(names, withTag(p.Called(), tr(textBot)))
		case !p.Owner && p.Called() != m.Title:
			names = append(names, p.Called())
		}
	}
	return names
}

// showAuthor shows who wrote a message of a room, and at whose computer. A guest and a program have a code of
// their own; all names of the owner are one person's.
func (d *memberDialogs) showAuthor(room chat.Room, id, name string) {
	d.withMembers(room.ID, func(members []chat.Member) {
		for i := range members {
			m, remark := members[i], ""
			at := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.ID == id })
			if at < 0 {
				continue
			}
			if id != faceKey(&m) || name != visibleLine(m.People[at].Name) {
				remark = tr(textAtComputer, args{"Name": name, "Owner": visibleLine(m.Title)})
			}
			if !m.People[at].Owner {
				m.Title, m.People = chat.Called(name, m.People[at].Tag), m.People[at:at+1]
			}
			d.showPerson(room, members, &m, remark)
			return
		}
		gone := newCard(cardWords{who: id, title: name, below: tr(textNoMember)})
		newSheet(d.win, tr(textMember), tr(textClose), "", gone, nil).show()
	})
}

// showPerson shows a member of a room: how to be sure who it is and, to an admin, how to remove it
// and to change its rights. Below the name stands a remark, if there is one.
func (d *memberDialogs) showPerson(room chat.Room, members []chat.Member, m *chat.Member, remark string) {
	card := newCard(memberWords(m))
	body := column(6, card)
	if m.LetInBy != "" {
		body.Add(small(tr(textLetInBy, args{"Name": visibleLine(m.LetInBy)})))
	}
	var s *sheet
	if remark != "" {
		body.Add(paragraph(remark, theme.SizeNameText, theme.ColorNameForeground, false))
	}
	if p := personOf(m); p != nil && !m.Self {
		s = d.newCodeSheet(room.ID, *p, body)
	} else {
		s = d.newFingerprintSheet(m, body)
	}
	d.offerContact(s, body, &room, m)
	if mayDecide(members, m) && !m.Self && mayWrite(&room) {
		whole := members[slices.IndexFunc(members, func(o chat.Member) bool { return o.PeerID == m.PeerID })] // m may be a guest there
		offer := func(label string, icon fyne.Resource, ask func(chat.Room, *chat.Member)) {
			body.Add(padded(0, 0, 8, 0, container.NewHBox(newButton(tr(label), icon, func() {
				s.hide()
				ask(room, &whole)
			}))))
		}
		if m.Admin > 0 {
			offer(textDemote, nil, d.askDemote)
		} else {
			offer(textPromote, nil, d.askPromote)
		}
		offer(textRemoveMember, theme.DeleteIcon(), d.askRemove)
	}
	d.follow(s, room.ID, func(members []chat.Member) {
		if i := slices.IndexFunc(members, func(now chat.Member) bool { return now.PeerID == m.PeerID }); i >= 0 {
			*m = asNow(*m, &members[i])
			card.set(memberWords(m))
		}
	})
	s.show()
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

// newFingerprintSheet shows a computer at which nobody but oneself writes, below head.
func (d *memberDialogs) newFingerprintSheet(m *chat.Member, head *fyne.Container) *sheet {
	head.Add(field(tr(textFingerprint), mono(m.Fingerprint)))
	if !m.Self {
		head.Add(small(tr(textFingerprintAbout, args{"Name": visibleLine(m.Title)})))
	}
	var s *sheet
	s = newSheet(d.win, tr(textMember), tr(textClose), tr(textCopyFingerprint), head, func() {
		d.app.Clipboard().SetContent(m.Fingerprint)
		s.act.SetText(tr(textCopied))
	})
	return s
}

// personOf is who gives a member its name, nil where nobody writes.
func personOf(m *chat.Member) *chat.Person {
	if i := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.ID == faceKey(m) }); i >= 0 {
		return &m.People[i]
	}
	return nil
}

// faceKey is what the colour of a member's face derives from: the key of who writes
// there, as beside that person's messages.
func faceKey(m *chat.Member) string {
	for _, p := range m.People {
		if p.Owner {
			return p.ID
		}
	}
	if len(m.People) > 0 {
		return m.People[0].ID
	}
	return m.PeerID
}

// askPromote says what an admin may do before it makes somebody one.
func (d *memberDialogs) askPromote(room chat.Room, m *chat.Member) {
	var s *sheet
	s = newSheet(d.win, tr(textPromote), tr(textCancel), tr(textPromote),
		paragraph(tr(textPromoteAbout, args{"Name": visibleLine(m.Title)}), theme.SizeNameText, theme.ColorNameForeground, false), func() {
			s.act.Disable()
			d.calls.act(func(ctx context.Context) error { return d.node.PromoteMember(ctx, room.ID, m.PeerID) }, s.done)
		})
	s.first = s.dismiss
	s.show()
}

// askDemote asks before somebody is no admin any more. Where only admins invite people, the invites of others end.
func (d *memberDialogs) askDemote(room chat.Room, m *chat.Member) {
	about := args{"Name": visibleLine(m.Title)}
	sure := tr(textDemoteSure, about)
	if slices.Contains(room.Rules, chat.RuleClass) {
		sure = tr(textDemoteInvites, about) + " " + sure
	}
	d.askSure(tr(textDemoteTitle, about), sure, tr(textDemote), func(s *sheet) {
		s.act.Disable()
		d.calls.act(func(ctx context.Context) error { return d.node.DemoteMember(ctx, room.ID, m.PeerID) }, s.done)
	})
}

// askRemove asks before somebody is removed.
func (d *memberDialogs) askRemove(room chat.Room, m *chat.Member) {
	about := args{"Name": visibleLine(m.Title), "Room": visibleLine(room.Name)}
	title := about
	if names := aliasesOf(m); len(names) > 0 {
		title = args{"Name": withTag(visibleLine(m.Title), tr(textAlsoAs, args{"Names": textOfNames(names)}))}
	}
	d.askSure(tr(textRemoveTitle, title), tr(textRemoveSure, about), tr(textRemove), func(s *sheet) {
		s.act.Disable()
		d.calls.act(func(ctx context.Context) error { return d.node.RemoveMember(ctx, room.ID, m.PeerID) }, s.done)
	})
}

// advised says which advice for a room the person has closed.
type advised struct{ admin, class bool }

// advise asks the only admin of an open room with several members to name a second one, until
// there is one or the person closes the notice. Then it tells admins of a large room that not everybody
// needs to invite people.
func (m *memory) advise(bar *notice, room *chat.Room) {
	id, about, heard := room.ID, args{"Room": visibleLine(room.Name)}, m.advised[room.ID]
	switch large := room.Admin && room.Members >= chat.ManyMembers && !slices.Contains(room.Rules, chat.RuleClass); {
	case room.LoneAdmin && !heard.admin:
		heard.admin = true
		bar.advise(tr(textLoneAdmin, about), tr(textLoneAdminHint), func() { m.advised[id] = heard })
	case large && !heard.class:
		heard.class = true
		bar.advise(tr(textLargeRoom, about), tr(textLargeRoomHint), func() { m.advised[id] = heard })
	default:
		bar.advise("", "", nil)
	}
}

// memberDialogs are the sheets about the members of a room and the people who write there.
type memberDialogs struct {
	*host
	node memberNode

	// OnInvite is called when the person wants to invite somebody to a room.
	OnInvite func(chat.Room)
}

// memberNode is what the sheets about members need of a node.
type memberNode interface {
	Members(ctx context.Context, room string) ([]chat.Member, error)
	Compare(ctx context.Context, room, username, person string) (chat.Comparison, error)
	SetVerified(ctx context.Context, room, person string, verified bool) error
	SetBlocked(ctx context.Context, room, person string, blocked bool) error
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
	PromoteMember(ctx context.Context, room, member string) error
	DemoteMember(ctx context.Context, room, member string) error
	RemoveMember(ctx context.Context, room, member string) error
}
