package roomview

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// MakeTitles returns each device's display name: its owner's name, or else the name from its join request
// (returned by given), or else its node id. A suffix is added if the result resembles another person's or
// device's name.
func (v *View) MakeTitles(
	ctx context.Context,
	ps *people.People,
	have ordering.Vector,
	given func(ordering.DeviceKey) string,
) map[ordering.DeviceKey]string {
	claims := v.claims(ctx, ps)
	byClaim := slices.Clone(v.Members) // in order of admission
	slices.SortStableFunc(byClaim, func(a, b dag.Member) int { return cmp.Compare(claims[a.Device], claims[b.Device]) })
	titles := make(map[ordering.DeviceKey]string, len(v.Members))
	taken := make(map[string]bool, len(v.Members))
	for _, m := range byClaim {
		title := cmp.Or(given(m.Device), v.Names[m.Device])
		nameOwner, isOwned := v.NameOwners[naming.Outline(title)]
		resemblesPerson := isOwned && !v.Authors.IsProgramOf(m.Device, nameOwner)
		owner, known := v.Authors.Owner(m.Device)
		if !known {
			owner, known = v.ownerOfAbsent(m.Device)
		}
		if known {
			title = chat.Called(owner.Name, v.NameOwners.TagOf(owner.Person, owner.Name))
			resemblesPerson = false
		}
		if resemblesPerson || taken[naming.Outline(title)] {
			addition := v.Names[m.Device]
			if lookalike.Outline(addition) == lookalike.Outline(title) {
				addition = "~" + naming.TagOf(m.Device, have)
			}
			title += " (" + addition + ")"
		}
		taken[naming.Outline(title)] = true
		titles[m.Device] = title
	}
	return titles
}

// TitlesOfAwaited is like [View.TitlesOf], for devices that the room waits for. If the owner of such a device has several,
// the title also names the device, because the owner's other devices cannot stand in for it.
func (v *View) TitlesOfAwaited(origins []ordering.Origin) []string {
	return sorted(origins, func(o ordering.Origin) string {
		title, name := v.TitleOf(o.Device), v.NameOf(o)
		suffix := " (" + name + ")"
		namesDevice := title == name || strings.HasSuffix(title, suffix)
		hasSeveral := len(v.DevicesWith(o.Device)) > 1
		if namesDevice || !hasSeveral {
			return title
		}
		return title + suffix
	})
}

// claims returns the claim of each device. The members of one person share their best claim, so that the first of them, which
// stands for the person in lists, gets the plain name.
func (v *View) claims(ctx context.Context, ps *people.People) map[ordering.DeviceKey]int {
	claims := make(map[ordering.DeviceKey]int, len(v.Members))
	for _, m := range v.Members {
		claims[m.Device] = v.claim(ctx, ps, &m)
	}
	for d, first := range v.Firsts {
		claims[first] = min(claims[first], claims[d])
	}
	return claims
}

// claim ranks members that compete for the same display name. The lowest value wins.
func (v *View) claim(ctx context.Context, ps *people.People, m *dag.Member) int {
	const (
		verified = iota
		administrator
		member
		newcomer // copied somebody's name, or has only a node id
		former
	)
	owner, known := v.Authors.Owner(m.Device)
	switch {
	case known && ps.IsVerified(ctx, owner.Person):
		return verified
	case m.Admin > 0:
		return administrator
	case m.Former:
		return former
	case !known || owner.Namesake.SeenMS > 0:
		return newcomer
	}
	return member
}
