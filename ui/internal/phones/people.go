package phones

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// people lists the people who joined with a phone code.
type people struct {
	dialogs *Dialogs
	sheet   *kit.Sheet
	room    chat.Room       // zero when listing the user's own browsers
	welcome []chat.Newcomer // the newcomers that the "let all in" button admits

	root    fyne.CanvasObject
	heading *widget.RichText
	all     *kit.Button
	list    *kit.CardList
}

func newPeople(d *Dialogs, room chat.Room) *people {
	p := &people{
		dialogs: d,
		room:    room,
		heading: kit.Paragraph("", theme.SizeNameText, theme.ColorNameForeground, true),
		list:    kit.NewCardList(),
	}
	p.all = kit.NewButton("", nil, func() {
		p.all.Disable()
		d.LetIn(room.ID, p.welcome, func(err error) {
			p.all.Enable()
			p.sheet.Fail(err)
		})
	})
	p.root = kit.Column(2, beside(p.heading, p.all), p.list.Root)
	return p
}

// visitors returns the people who used any of the addresses, without duplicates, newest first.
func visitors(addresses []chat.PhoneAddress) (list []chat.Visitor) {
	at := map[string]int{}
	for i := range addresses {
		for _, v := range addresses[i].People {
			if j, known := at[v.ID]; known {
				list[j].Online = list[j].Online || v.Online
				continue
			}
			at[v.ID], list = len(list), append(list, v)
		}
	}
	slices.Reverse(list)
	return list
}

func count(n int) locale.Args { return locale.Args{"Count": kit.Lang().Number(uint64(n))} }

// set lists the people and returns how many are waiting for approval.
func (p *people) set(addresses []chat.PhoneAddress) (waiting int) {
	list := visitors(addresses)
	cards := make([]kit.CardWords, len(list))
	here := kit.Tr(phrase.Present)
	away := kit.Tr(phrase.Away)
	knocking := kit.Tr(phrase.Knocking)
	online := 0
	for i := range list {
		v, c := &list[i], &cards[i]
		c.Who = v.ID
		c.Title = markup.VisibleLine(v.Called())
		c.Below = away
		switch {
		case v.Waiting:
			c.Below = knocking
			waiting++
		case v.Online, v.Here, v.Elsewhere:
			c.Below, c.Dot = here, kit.ColorOnline
			online++
		}
		if p.room.ID == "" {
			c.Icon = theme.IconNameComputer
			c.Title = kit.Tr(phrase.MyPhoneBrowser, locale.Args{"Number": len(list) - i})
			since := kit.Lang().Time(v.Came, p.dialogs.Calls.Now())
			c.Below += " · " + kit.Tr(phrase.PhonesSince, locale.Args{"When": since})
		}
	}
	p.list.Set(cards, func(i int) {
		switch {
		case list[i].Waiting:
			p.askAbout(list[i].ID)
		case p.room.ID != "":
			p.dialogs.OnPerson(p.room, list[i].ID, cards[i].Title)
		}
	})
	kit.SetParagraph(p.heading, p.summary(len(list), online, waiting))

	room, _ := roomtext.FindRoom(p.dialogs.Rooms(), p.room.ID)
	p.welcome = slices.DeleteFunc(roomtext.BulkAdmissible(room.Newcomers), func(n chat.Newcomer) bool {
		return !n.Phone
	})
	p.all.SetText(p.dialogs.Actions().Admit(room.ID, p.welcome).Label)
	kit.SetVisible(p.all, len(p.welcome) > 0)
	return waiting
}

// askAbout offers to admit a waiting person. Room.Newcomers is filled only for admins; others get a notice.
func (p *people) askAbout(id string) {
	room, _ := roomtext.FindRoom(p.dialogs.Rooms(), p.room.ID)
	if i := slices.IndexFunc(room.Newcomers, func(n chat.Newcomer) bool { return n.PeerID == id }); i >= 0 {
		p.dialogs.OnWaiting(room, room.Newcomers[i])
		return
	}
	p.sheet.Notice.Info(kit.Tr(phrase.WebCodeAsk), "")
}

func (p *people) summary(came, online, waiting int) string {
	switch {
	case came == 0 && p.room.ID == "":
		return kit.Tr(phrase.MyPhoneNone)
	case came == 0:
		return kit.Tr(phrase.PhonesNobody)
	}
	text := kit.Tr(phrase.PhonesCame, count(came)) + " · " + kit.Tr(phrase.Online, count(online))
	if waiting > 0 {
		text += " · " + kit.Tr(phrase.PhonesWaiting, count(waiting))
	}
	return text
}
