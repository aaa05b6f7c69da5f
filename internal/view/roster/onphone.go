package roster

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// OnPhone is a phone user, together with the member that serves their web page.
type OnPhone struct {
	chat.Person
	Host *chat.Member
}

// OnPhones lists each person on a phone once. The Host of a person who wrote through several members is this node,
// else the member that serves the person now, else one that is online.
func OnPhones(members []chat.Member) []OnPhone {
	var list []OnPhone
	at := map[string]int{}
	for i := range members {
		m := &members[i]
		for _, p := range m.People {
			j, known := at[p.ID]
			if !p.Phone {
				continue
			}
			if !known {
				at[p.ID] = len(list)
				list = append(list, OnPhone{p, m})
				continue
			}
			x := &list[j]
			present := x.Here || x.Elsewhere
			isBetterHost := p.Elsewhere || (!present && m.State == chat.PeerConnected)
			if m.Self || (!x.Host.Self && isBetterHost) {
				x.Host = m
			}
			x.Here, x.Elsewhere = x.Here || p.Here, x.Elsewhere || p.Elsewhere
		}
	}
	return list
}

// isServedByAnother reports whether the person's page is open, but cannot be open at Host. The person has then moved to a
// member through which they have not written yet.
func (p *OnPhone) isServedByAnother() bool {
	if p.Host.Self {
		return p.Elsewhere && !p.Here
	}
	if p.Elsewhere {
		return p.Host.State != chat.PeerConnected
	}
	return p.Here
}

// Card returns the person's card without the host's name, for places that name the host separately.
func (p *OnPhone) Card(lang locale.Language) Card {
	if p.Here || p.Elsewhere {
		return p.card(lang, lang.Tr(phrase.Present))
	}
	return p.card(lang, lang.Tr(phrase.OnPhone))
}

func (p *OnPhone) card(lang locale.Language, below string) Card {
	if p.Away {
		below = lang.Tr(phrase.Away) + " · " + below
	}
	if p.Blocked {
		below += " · " + lang.Tr(phrase.Blocked)
	}
	if doubt := ShortNamesakeWarning(lang, p.Namesake); doubt != "" {
		below = doubt + " · " + below // first, because long lines are truncated
	}
	return Card{
		ID:     p.ID,
		Who:    p.ID,
		Title:  markup.VisibleLine(p.Called()),
		Below:  below,
		Online: p.Here || p.Elsewhere,
		Phone:  true,
	}
}

// MayRemove reports whether this computer may remove the person: as an administrator, or because it serves the page.
func (p *OnPhone) MayRemove(members []chat.Member) bool { return p.Host.Self || IsAdmin(members) }

// ClaimText tells an administrator about a claim.
func ClaimText(lang locale.Language, c *chat.Claim) string {
	return lang.Tr(phrase.ClaimAsks, locale.Args{"Name": markup.VisibleLine(c.Name)})
}

func throughText(lang locale.Language, host *chat.Member) string {
	if host.Title == "" {
		return lang.Tr(phrase.OnPhone)
	}
	return lang.Tr(phrase.OnPhoneAt, locale.Args{"Owner": markup.VisibleLine(host.Title)})
}

// WithoutPhones returns a copy of a member that has no people on phones.
func WithoutPhones(m *chat.Member) *chat.Member {
	own := *m
	own.People = slices.DeleteFunc(slices.Clone(m.People), func(p chat.Person) bool { return p.Phone })
	return &own
}

// ServesPhones reports whether people on phones are in a room through this node or through one of its linked devices,
// which leave a room together with it. A phone that is away counts, because its screen may only be locked.
func ServesPhones(r *chat.Room, members []chat.Member) bool {
	hasOwnHost := func(p OnPhone) bool { return p.Host.Self }
	return r.PhonesHere > 0 || slices.ContainsFunc(OnPhones(chat.ByPerson(members)), hasOwnHost)
}
