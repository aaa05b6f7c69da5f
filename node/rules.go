package node

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
)

// SetRule turns a room's rule on or off. Only an administrator may call it. It returns once the change is
// persisted locally.
func (n *Node) SetRule(ctx context.Context, ref string, rule chat.Rule, on bool) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	return n.setRule(ctx, r, rule, on, clientid.None)
}

// setRule is SetRule with a purpose for the decision's client id.
func (n *Node) setRule(ctx context.Context, r *replica.Room, rule chat.Rule, on bool, purpose clientid.Purpose) error {
	if rule == chat.RulePhones {
		return n.phones.SetSharing(ctx, r, on, purpose)
	}
	for known, name := range entrytext.Rules {
		if name != rule {
			continue
		}
		if err := r.View().RequireAdmin("change its rules"); err != nil {
			return err
		}
		has, err := replica.Inspect(ctx, r, func(c *core.Core) bool { return c.Graph().HasRule(known) })
		if err != nil || has == on && !n.mayLackOwnChanges(r) {
			return err
		}
		s, err := r.AdminEntryFor(ctx, purpose, ordering.Decision{Deed: ordering.Restrict, Rule: known, On: on})
		if err != nil {
			return err
		}
		return r.WriteAndWait(ctx, s)
	}
	return chat.Errorf(chat.CodeInvalid, "%q is not a valid room rule.", rule)
}

// mayLackOwnChanges reports whether the user has another device in the room that is not connected. A setting must then be
// written even if it already has the wanted value here, or an earlier change on that device would win.
func (n *Node) mayLackOwnChanges(r *replica.Room) bool {
	v := r.View()
	isAbsent := func(d ordering.DeviceKey) bool { return !slices.Contains(v.Connected, d) }
	return slices.ContainsFunc(v.LinkedDevices(n.people.Linked.Has), isAbsent)
}

// endRules turns off a room's rules if all its administrators are in losing, the devices about to lose that
// role. The rules would lapse anyway, but an explicit change gives members a history line about it.
func (n *Node) endRules(ctx context.Context, r *replica.Room, losing []ordering.DeviceKey) {
	v := r.View()
	stays := func(m dag.Member) bool { return m.Admin > 0 && !slices.Contains(losing, m.Device) }
	administers := v.Inside() && v.Room.Admin
	if !administers || v.Room.Members == 1 || slices.ContainsFunc(v.Members, stays) {
		return
	}
	for _, rule := range v.Rules {
		if err := n.setRule(ctx, r, rule, false, clientid.Lapsed); err != nil { // the members get a warning instead
			r.Log.Warn("could not end a rule", "rule", string(rule), "err", err)
		}
	}
}
