package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// ruleForm is what admins ask of a room. Others read who invites people, if they may not.
func (d *roomDialogs) ruleForm(room *chat.Room, members []chat.Member, fail func(error)) fyne.CanvasObject {
	switch {
	case isAdmin(members):
		return column(2, d.ruleToggle(room, chat.RuleAsk, textApprove, textApproveAbout, fail), d.refusedForm(room, fail), d.ruleToggle(room, chat.RuleClass, textClass, textClassAbout, fail))
	case room.MayInvite():
		return column(0)
	}
	var admins []string
	for i := range members {
		if members[i].Admin > 0 {
			admins = append(admins, members[i].Title)
		}
	}
	return small(tr(textInviters, args{"Names": textOfNames(admins)}))
}

// ruleToggle turns a rule of a room on and off at once.
func (d *roomDialogs) ruleToggle(room *chat.Room, rule chat.Rule, label, about string, fail func(error)) fyne.CanvasObject {
	id, saved := room.ID, slices.Contains(room.Rules, rule)
	t := newToggle(tr(label), saved)
	save := func(on bool) {
		t.Disable()
		d.calls.act(func(ctx context.Context) error { return d.node.SetRule(ctx, id, rule, on) }, func(err error) {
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
			d.askSure(tr(label), tr(textApproveOff, args{"Names": textOfNames(quotedNames(waiting))}), tr(textLetIn), func(s *sheet) {
				sure = true
				s.hide()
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
	return column(2, t, padded(-8, 0, 28, 0, small(tr(about))))
}

// newcomers are those that wait to be let into a room now.
func (d *roomDialogs) newcomers(room string) []chat.Newcomer {
	for _, r := range d.Rooms() {
		if r.ID == room {
			return r.Newcomers
		}
	}
	return nil
}

// mayInvite reports whether the person can invite others to a room.
func mayInvite(r *chat.Room) bool { return mayWrite(r) && r.MayInvite() }
