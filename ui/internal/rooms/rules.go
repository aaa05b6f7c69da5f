package rooms

import (
	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// ruleForm returns the controls for a room's rules if the user is an admin. Members who may not invite see
// who can.
func (d *Dialogs) ruleForm(room *chat.Room, members []chat.Member, fail func(error)) fyne.CanvasObject {
	switch {
	case present.IsAdmin(members):
		return kit.Column(2, d.ruleToggle(room, chat.RuleAsk, fail), d.refusedForm(room, fail), d.ruleToggle(room, chat.RuleClass, fail))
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

// ruleToggle returns a checkbox that immediately turns a room rule on or off.
func (d *Dialogs) ruleToggle(room *chat.Room, rule chat.Rule, fail func(error)) fyne.CanvasObject {
	now := chat.Room{ID: room.ID, Rules: room.Rules} // Rules follows the checkbox, which may be ahead of the room list
	first := d.Actions().Rule(&now, rule)
	t := kit.NewToggle(first.Label, *first.On)
	save := func(a action.Action, on bool) {
		t.Disable()
		d.Run(a, nil, func(err error) {
			t.Enable()
			if err != nil {
				t.SetChecked(!on)
				fail(err)
			} else if now.Rules = nil; on {
				now.Rules = []chat.Rule{rule}
			}
		})
	}
	t.OnChanged = func(on bool) {
		now.Newcomers = d.newcomers(now.ID)
		switch a := d.Actions().Rule(&now, rule); {
		case on == *a.On:
		case a.Dialog != nil:
			sure := false
			d.Confirm(a.Dialog.Title, a.Dialog.Text, a.Dialog.Submit.Label, func(s *kit.Sheet) {
				sure = true
				s.Hide()
				save(a.Dialog.Submit, on)
			}).OnHide = func() {
				if !sure {
					t.SetChecked(!on)
				}
			}
		default:
			save(a, on)
		}
	}
	return kit.Column(2, t, kit.Padded(-8, 0, 28, 0, kit.Small(first.Below)))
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
