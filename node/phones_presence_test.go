package node

import (
	"context"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
)

// untilPresence waits until a person on a phone has a presence. Like a front end, it reads the members again only
// after a change of the node.
func (r *rig) untilPresence(what string, elsewhere, away bool) {
	r.t.Helper()
	ctx, cancel := context.WithCancel(r.t.Context())
	defer cancel()
	changes := r.Changes(ctx)
	members := must(r.Members(ctx, lobby))(r.t)
	r.until(what, func() bool {
		select {
		case c := <-changes:
			if c.Node || c.All {
				members = must(r.Members(ctx, lobby))(r.t)
			}
		default:
		}
		return slices.ContainsFunc(members, func(m chat.Member) bool {
			return slices.ContainsFunc(m.People, func(p chat.Person) bool { return p.Phone && !p.Here && p.Elsewhere == elsewhere && p.Away == away })
		})
	})
}

func TestOtherMembersSeeWhetherAPhoneIsAway(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea", "Cid")
		a, b, chair := nodes[0], nodes[1], nodes[2]
		kim := a.visit(passOf(a.openPhones(), 1, "Kim"))
		chair.untilPresence("Kim is present", true, false)
		kim.Presence.SetAway(true)
		chair.untilPresence("Kim is away", false, true)
		kim.Presence.SetAway(false)
		chair.untilPresence("Kim is back", true, false)
		b.untilPhones(1)
		a.stop()
		chair.untilPresence("Kim is away with Ana's computer", false, true)
		b.visit(passOf(b.openPhones(), 1, "Kim"))
		chair.untilPresence("Kim goes on through Bea without having written there", true, false)
	})
}

func TestPhoneServedByOlderVersionHasUnknownPresence(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		a.visit(passOf(a.openPhones(), 1, "Kim"))
		b.untilPresence("Kim is present", true, false)
		a.claim(b, a.notice(1, ordering.Serving{Addresses: []ordering.Address{{}}}))
		b.untilPresence("nothing is known of Kim", false, false)
	})
}
