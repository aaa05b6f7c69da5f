package messages

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// A message with an invite link gets a card below its text, with the room's avatar and name and a join
// button.

const (
	inviteWidth float32 = 230
	invitePad   float32 = 8
	inviteGap   float32 = 3 // above and below the card
)

// layInvite measures the card, if there is one, and returns its width.
func (s *Shape) layInvite(room float32, m Metrics) float32 {
	if s.invite.Link == "" {
		return 0
	}
	s.card = 2*inviteGap + 3*invitePad + max(kit.SizeAvatar, m.body+m.small) + joinHeight(m)
	name := typeset.TextWidth(s.invite.Name, kit.TextSizeBody, fyne.TextStyle{Bold: true})
	return min(room, max(inviteWidth, name+kit.SizeAvatar+3*invitePad+1))
}

func joinHeight(m Metrics) float32 { return m.body + 12 }

func (v *rowView) bindInvite(s *Shape, m Metrics) {
	if s.invite.Link == "" {
		return
	}
	x, y := s.Top.X+kit.PadBubbleSide, s.ChipsTop(m)-s.card+inviteGap
	width, height := s.Bubble.Width-2*kit.PadBubbleSide, s.card-2*inviteGap
	v.show(v.patch(theme.ColorNameHover, invitePad), x, y, width, height)
	x, width = x+invitePad, width-2*invitePad
	k := &kit.Sketch{Objects: kit.Avatar(s.invite.Room, s.invite.Name, x, y+invitePad, kit.SizeAvatar)}
	const beside = kit.SizeAvatar + invitePad
	nameInk := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	k.Label(s.invite.Name, nameInk, x+beside, y+invitePad, width-beside)
	noteInk := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorClock}
	k.Label(kit.Tr(phrase.InviteLink), noteInk, x+beside, y+invitePad+m.body, width-beside)
	y += height - invitePad - joinHeight(m)
	v.show(v.patch(theme.ColorNamePrimary, invitePad), x, y, width, joinHeight(m))
	buttonInk := kit.Ink{Size: kit.TextSizeBody, Color: theme.ColorNameForegroundOnPrimary, Bold: true}
	k.Centred(kit.Tr(phrase.Join), buttonInk, x+width/2, y+6, width)
	v.Root.Objects = append(v.Root.Objects, k.Objects...)
}

// onlyInvite reports whether the message is nothing but the invite link, so that the card can replace its
// text.
func onlyInvite(r *rowview.Row, i rowview.Invite) bool {
	return i.Link != "" && r.Body == i.Link && !r.Blocked
}
