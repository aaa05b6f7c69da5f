package roomview

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/storage"
)

// WhoHasNames returns who has each name: persons of this node, those who were verified, administrators, then
// others in the order in which they came. Nobody has it who took it from somebody known.
func (v *View) WhoHasNames(ctx context.Context, ps *people.People) NameOwners {
	const own, verified, administrator, other, taker = 0, 1, 2, 3, 4
	kept, claims := make(NameOwners, 2*len(v.Phones.List)), make(map[string]int, len(v.Phones.List))
	if me, ok := ps.Profile(); ok { // also where the person has not written yet
		kept[naming.Outline(me.Name)], claims[naming.Outline(me.Name)] = me.Person, own
	}
	weigh := func(a *storage.Author, outline string, admin bool) {
		claim, keeper := other, a.Person
		if _, mine := ps.KeyOf(a.Person); mine {
			claim = own
		} else if ps.IsVerified(ctx, a.Person) {
			claim = verified
		} else if admin {
			claim = administrator
		} else if a.Namesake.SeenMS > 0 {
			claim, keeper = taker, a.Namesake.Of // who may be in other rooms alone
		}
		if best, taken := claims[outline]; !taken || claim < best {
			kept[outline], claims[outline] = keeper, claim
		}
	}
	for _, m := range v.Members {
		for _, a := range v.Authors[m.Device] {
			weigh(&a, naming.Outline(a.Name), m.Admin > 0 && a.IsOwner())
		}
	}
	for _, p := range v.Phones.List {
		weigh(&p.Author, p.outline, false)
	}
	for _, p := range v.Phones.List { // nobody can take a name together with the digits behind it
		kept[p.tagged] = p.Person
	}
	for _, m := range v.Members {
		for _, a := range v.Authors[m.Device] {
			kept[naming.Outline(chat.Called(a.Name, DigitsOf(a.Person)))] = a.Person
		}
	}
	return kept
}
