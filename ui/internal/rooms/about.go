package rooms

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
)

// ShowRoom shows the details and the settings of a room.
func (d *Dialogs) ShowRoom(room chat.Room) {
	if room.State == chat.Archived {
		card := kit.NewCard(kit.CardWords{
			Who:   room.ID,
			Title: markup.VisibleLine(room.Name),
			Below: roomtext.RoomState(kit.Lang(), &room),
		})
		body := kit.Column(4, card, kit.Small(roomtext.ClosedText(kit.Lang(), &room)))
		kit.NewSheet(d.Win, kit.Tr(phrase.About), kit.Tr(phrase.Close), "", body, nil).Show()
		return
	}
	d.Members.WithMembers(room.ID, func(members []chat.Member) {
		card := kit.NewCard(kit.CardWords{Who: room.ID})
		controls := kit.Column(0)
		heading := kit.Heading("")
		list := kit.NewCardList()
		description, described := kit.Paragraph("", theme.SizeNameText, kit.ColorText, false), ""
		delivery := kit.Small("")
		body, title := kit.Column(0, kit.Padded(0, 6, 8, 0, card), delivery, description, controls), phrase.About
		if room.Kind == chat.Direct {
			title = phrase.SectionProfile
		} else {
			body.Objects = append(body.Objects, heading, list.Root)
		}
		s := kit.NewSheet(d.Win, kit.Tr(title), kit.Tr(phrase.Close), "", body, nil)
		leave := kit.NewRow(kit.RowWords{Icon: theme.LogoutIcon(), Danger: true}, func() {
			instead(s, d.roomNow(room, members), d.AskLeave)()
		})
		body.Add(kit.Padded(6, 0, 0, 0, leave))
		var drawn rights
		fill := func(room chat.Room, members []chat.Member) {
			state := roomtext.CountRemotePhones(members).RoomState(kit.Lang(), &room)
			card.Set(kit.CardWords{
				Who:   roomtext.RoomAvatarKey(&room),
				Title: markup.VisibleLine(room.Name),
				Below: state,
			})
			waiting := roomtext.DeliveryText(kit.Lang(), &room)
			kit.SetVisible(delivery, waiting != "")
			if kit.SetParagraph(delivery, waiting) {
				s.Fit()
			}
			kit.SetVisible(description, room.Description != "")
			if room.Description != described {
				described = room.Description
				d.describe(s, description, described, false)
			}
			now := rights{roster.IsAdmin(members), roomtext.MayWrite(&room), room.MayInvite(), room.With}
			if len(controls.Objects) == 0 || now != drawn {
				drawn = now
				controls.Objects = d.roomControls(s, room, members)
				leave.Words.Title = LeaveLabel(&room)
				leave.Set(leave.Words)
				controls.Refresh()
				s.Fit()
			}
		}
		fill(room, members)
		d.Members.Follow(s, room.ID, func(members []chat.Member) { fill(d.roomNow(room, members), members) })
		d.Members.KeepMembers(s, heading, list, room, members)
		s.Show()
	})
}

// rights determine what the person may do in a room.
type rights struct {
	admin, write, invite bool
	with                 chat.Person // the other person of a direct conversation
}

// roomNow returns the latest state of room, with its admin flag and member counts recomputed from members.
func (d *Dialogs) roomNow(room chat.Room, members []chat.Member) chat.Room {
	rooms := d.Rooms()
	if i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == room.ID }); i >= 0 {
		room = rooms[i]
	}
	if room.Private() {
		return room
	}
	room.Admin = roster.IsAdmin(members)
	room.Members = len(members)
	room.Online = 0
	for i := range members {
		if members[i].Self || members[i].State == chat.PeerConnected {
			room.Online++
		}
	}
	return room
}

// instead returns a function that replaces the dialog s by another dialog about room.
func instead(s *kit.Sheet, room chat.Room, ask func(chat.Room)) func() {
	return func() {
		s.Hide()
		ask(room)
	}
}

// roomControls returns the rows between the header and the members of the dialog s.
func (d *Dialogs) roomControls(s *kit.Sheet, room chat.Room, members []chat.Member) (rows []fyne.CanvasObject) {
	add := func(o fyne.CanvasObject) { rows = append(rows, o) }
	fold := func(title string, parts ...fyne.CanvasObject) {
		f := kit.NewFold(title, kit.Column(0, parts...))
		f.OnSize = s.Fit
		add(f.Root)
	}
	room.Admin = roster.IsAdmin(members)
	if roomtext.MayInvite(&room) {
		words := kit.RowWords{Icon: InviteIcon, Title: kit.Tr(phrase.Invite)}
		add(kit.NewRow(words, instead(s, room, d.Members.OnInvite)))
	}
	if m := otherPerson(&room, members); m != nil {
		add(d.Row(s, d.Actions().Identify(room.ID, m)))
	}
	usual, joining, rare := d.settingsRows(&room, s.Fail)
	add(usual)
	if a := d.Actions().Timer(&room); a.Offered() {
		timer := d.Row(s, a)
		timer.Words.Below = ""
		timer.SetValue(a.Below)
		add(timer)
	}
	if d.Actions().Rename(&room).Offered() {
		edit := func() { instead(s, d.roomNow(room, members), d.AskEdit)() }
		add(kit.NewStepRow(theme.DocumentCreateIcon(), kit.Tr(phrase.EditRoom), "", edit))
	}
	switch {
	case roomtext.MayInvite(&room):
		fold(d.Actions().JoiningRules(&room).Title, joining, d.ruleForm(&room, members, s.Fail))
	case roomtext.MayWrite(&room) && !room.Private():
		add(d.ruleForm(&room, members, s.Fail))
	}
	if a := d.Actions().KeepGoing(&room); a.Offered() {
		keep := d.Row(s, a)
		keep.SetOn(room.KeptHere)
		add(keep)
	}
	if d.MailboxPart != nil && roomtext.MayWrite(&room) {
		parts := []fyne.CanvasObject{d.MailboxPart(s, room)}
		if (room.Admin || room.Private()) && waitsForFormer(&room, members) {
			parts = append(parts, d.recoverRow(s, room, kit.Lang().Names(room.Waiting.Members), true))
		}
		fold(d.Actions().RoomMailboxes(&room).Title, parts...)
	}
	creator := isCreatorHere(members)
	if !room.Private() {
		rare = kit.Column(0, rare, d.orderSection(s, room, creator))
	} else if creator && (room.Waiting.Restored || room.Waiting.Reason == chat.WaitSplit) {
		add(d.recoverRow(s, room, "", true))
	}
	fold(kit.Tr(phrase.Advanced), rare)
	if a := d.Actions().BlockOther(&room); a.Offered() {
		add(d.Row(s, a))
	}
	return rows
}

// otherPerson returns the other person of a direct conversation as a member, or nil if that person is not among members.
func otherPerson(room *chat.Room, members []chat.Member) *chat.Member {
	isOther := func(p chat.Person) bool { return p.ID == room.With.ID }
	for _, m := range members {
		if i := slices.IndexFunc(m.People, isOther); i >= 0 && room.Kind == chat.Direct {
			m.People = m.People[i : i+1]
			return &m
		}
	}
	return nil
}
