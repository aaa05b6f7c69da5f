package rooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// ruleForm returns the controls for a room's rules if the user is an admin. Members who may not invite see
// who can.
func (d *Dialogs) ruleForm(room *chat.Room, members []chat.Member, fail func(error)) fyne.CanvasObject {
	switch {
	case present.IsAdmin(members):
		return kit.Column(2, d.ruleToggle(room, chat.RuleAsk, phrase.Approve, phrase.ApproveAbout, fail), d.refusedForm(room, fail), d.ruleToggle(room, chat.RuleClass, phrase.Class, phrase.ClassAbout, fail))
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
func (d *Dialogs) ruleToggle(room *chat.Room, rule chat.Rule, label, about string, fail func(error)) fyne.CanvasObject {
	id, saved := room.ID, slices.Contains(room.Rules, rule)
	t := kit.NewToggle(kit.Tr(label), saved)
	save := func(on bool) {
		t.Disable()
		d.Calls.Do(func(ctx context.Context) error { return d.Node.SetRule(ctx, id, rule, on) }, func(err error) {
			t.Enable()
			if err != nil {
				t.SetChecked(saved)
				fail(err)
				return
			}
			saved = on
		})
	}
	t.OnChanged = func(on bool) {
		waiting := d.newcomers(id)
		switch {
		case on == saved:
		case rule == chat.RuleAsk && !on && len(waiting) > 0:
			sure := false
			d.Confirm(kit.Tr(label), kit.Tr(phrase.ApproveOff, locale.Args{"Names": kit.Lang().Names(present.QuotedNames(waiting))}), kit.Tr(phrase.LetIn), func(s *kit.Sheet) {
				sure = true
				s.Hide()
				save(on)
			}).OnHide = func() {
				if !sure {
					t.SetChecked(saved)
				}
			}
		default:
			save(on)
		}
	}
	return kit.Column(2, t, kit.Padded(-8, 0, 28, 0, kit.Small(kit.Tr(about))))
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
