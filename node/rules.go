package node

import (
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Rules of a room, which administrators turn on and off.

// rules has the names that people see.
var rules = map[ordering.Rule]chat.Rule{ordering.Ask: chat.RuleAsk, ordering.Class: chat.RuleClass}

// How the line ends by which a rule is turned on or off.
const ruleOn, ruleOff = " on", " off"

// mayInvite returns an error if the rules of the room do not let people here invite others.
func (n *Node) mayInvite(v *roomView) error {
	if v.room.MayInvite() {
		return nil
	}
	return n.administrator(v, "invite people")
}

func rulesOf(g *dag.Graph) (list []chat.Rule) {
	for _, r := range slices.Sorted(maps.Keys(rules)) {
		if g.HasRule(r) {
			list = append(list, rules[r])
		}
	}
	return list
}

// SetRule turns a rule of a room on or off. Only an administrator can. It returns when that is on
// this node's disk.
func (n *Node) SetRule(ctx context.Context, ref string, rule chat.Rule, on bool) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	for known, name := range rules {
		if name != rule {
			continue
		}
		if err := n.administrator(r.view.Load(), "change its rules"); err != nil {
			return err
		}
		has, err := ask(ctx, r.shared, func() bool { return r.core.Graph().HasRule(known) })
		if err != nil || has == on {
			return err
		}
		s, err := n.decides(ctx, r, ordering.Decision{Deed: ordering.Restrict, Rule: known, On: on}, 0, nil)
		if err != nil {
			return err
		}
		if err := r.outbox.sayAndWait(ctx, s); err != nil {
			return err
		}
		return r.do(ctx, func() error { // for a caller that looks at once
			r.views.show()
			return nil
		})
	}
	return chat.Errorf(chat.CodeInvalid, "No room has the rule %q.", rule)
}
