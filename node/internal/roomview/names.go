package roomview

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/storage"
)

// AssignNames decides who is shown under each name without a tag. Local people take priority, then verified
// people, administrators, and the rest in order of arrival. A person who copied a known person's name does
// not get it.
func (v *View) AssignNames(ctx context.Context, ps *people.People) NameOwners {
	const own, verified, administrator, other, taker = 0, 1, 2, 3, 4
	kept, claims := make(NameOwners, 2*len(v.Phones.List)), make(map[string]int, len(v.Phones.List))
	if me, ok := ps.Profile(); ok { // even if the person has not written in this room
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
			claim, keeper = taker, a.Namesake.Of // the original owner may be only in other rooms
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
	// Reserve each "name plus tag" too, so that nobody can imitate it.
	for _, p := range v.Phones.List {
		kept[p.tagged] = p.Person
	}
	for _, m := range v.Members {
		for _, a := range v.Authors[m.Device] {
			kept[naming.Outline(chat.Called(a.Name, DigitsOf(a.Person)))] = a.Person
		}
	}
	return kept
}
