package rooms

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
)

// ruleForm returns the controls for a room's rules if the user is an admin. Members who may not invite see
// who can.
func (d *Dialogs) ruleForm(room *chat.Room, members []chat.Member, fail func(error)) fyne.CanvasObject {
	switch {
	case roster.IsAdmin(members):
		return kit.Column(0,
			d.ruleRow(room, chat.RuleAsk, theme.ConfirmIcon(), fail),
			d.refusedForm(room, fail),
			d.ruleRow(room, chat.RuleClass, theme.AccountIcon(), fail),
			d.ruleRow(room, chat.RulePhones, theme.ComputerIcon(), fail),
		)
	case room.MayInvite():
		return kit.Column(0)
	}
	var admins []string
	for i := range members {
		if members[i].Admin > 0 {
			admins = append(admins, members[i].Title)
		}
	}
	return kit.Small(kit.Tr(phrase.Inviters, locale.Args{"Names": kit.Lang().Names(admins)}))
}

// ruleRow returns a row that turns a room rule on or off.
func (d *Dialogs) ruleRow(room *chat.Room, rule chat.Rule, icon fyne.Resource, fail func(error)) *kit.Row {
	now := chat.Room{ID: room.ID, Rules: room.Rules} // Rules follows the row, which may be ahead of the room list
	first := d.Actions().Rule(&now, rule)
	var row *kit.Row
	row = kit.NewRow(kit.RowWords{
		Icon:  icon,
		Title: first.Label,
		Below: first.Below,
		End:   kit.SwitchIcon(*first.On),
	}, func() {
		now.Newcomers = d.newcomers(now.ID)
		a := d.Actions().Rule(&now, rule)
		turned := func() {
			now.Rules = nil
			if !*a.On {
				now.Rules = []chat.Rule{rule}
			}
			row.SetOn(!*a.On)
		}
		if a.Dialog != nil {
			d.ShowThen(a.Dialog, turned)
			return
		}
		d.Run(a, nil, func(err error) {
			fail(err)
			if err == nil {
				turned()
			}
		})
	})
	return row
}

// newcomers returns the people currently waiting for approval to join a room.
func (d *Dialogs) newcomers(room string) []chat.Newcomer {
	for _, r := range d.Rooms() {
		if r.ID == room {
			return r.Newcomers
		}
	}
	return nil
}
