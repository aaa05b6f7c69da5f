package roster

import (
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// Card describes a member, or a person on a phone, in a list of members.
type Card struct {
	ID       string // argument for RemoveMember
	Who      string // key that selects the avatar colour
	Title    string
	Note     string // follows the title: "you", "admin"
	Below    string // second line: presence, and other names used on the device
	Verified bool
	Online   bool
	Phone    bool // a person on a phone
}

// Cards returns a card for each member, merging the devices of one person, and then for each phone user.
// People who are online come first.
func Cards(lang locale.Language, members []chat.Member) []Card {
	members = chat.ByPerson(members)
	cards := append(memberCards(lang, members), phoneCards(lang, members)...)
	return onlineFirst(cards)
}

// CountLeaving counts the people who have left, and are listed only because one of their devices has yet to learn of that.
func CountLeaving(members []chat.Member) (count int) {
	for _, m := range chat.ByPerson(members) {
		if m.Leaving {
			count++
		}
	}
	return count
}

// Staying returns members without the devices whose owner has left.
func Staying(members []chat.Member) []chat.Member {
	return slices.DeleteFunc(slices.Clone(members), func(m chat.Member) bool { return m.Leaving })
}

// CardsForGuest is like [Cards] for a phone user, to whom the local node is just another member.
func CardsForGuest(lang locale.Language, members []chat.Member) []Card {
	shown := slices.Clone(members)
	for i := range shown {
		if shown[i].Self {
			shown[i].Self = false
			shown[i].State = chat.PeerConnected
		}
	}
	cards := memberCards(lang, chat.ByPerson(shown))
	// The presence of a phone is relative to the local node, so these cards need the original members.
	cards = append(cards, phoneCards(lang, chat.ByPerson(members))...)
	return onlineFirst(cards)
}

func memberCards(lang locale.Language, members []chat.Member) (cards []Card) {
	for i := range members {
		cards = append(cards, MemberCard(lang, &members[i]))
	}
	return cards
}

func phoneCards(lang locale.Language, members []chat.Member) (cards []Card) {
	below := map[*chat.Member]string{} // cached, because hundreds of people may share a host
	for _, p := range OnPhones(members) {
		if p.isServedByAnother() {
			cards = append(cards, p.card(lang, lang.Tr(phrase.OnPhone)))
			continue
		}
		if below[p.Host] == "" {
			below[p.Host] = throughText(lang, p.Host)
		}
		cards = append(cards, p.card(lang, below[p.Host]))
	}
	return cards
}

func onlineFirst(cards []Card) []Card {
	online := slices.DeleteFunc(slices.Clone(cards), func(c Card) bool { return !c.Online })
	return append(online, slices.DeleteFunc(cards, func(c Card) bool { return c.Online })...)
}

// MemberCard returns the card of a member.
func MemberCard(lang locale.Language, m *chat.Member) Card {
	m = WithoutPhones(m)
	c := Card{
		ID:    m.PeerID,
		Who:   AvatarKey(m),
		Title: markup.VisibleLine(m.Title),
		Below: lang.Absence(m.Seen, time.Now()),
	}
	if m.Self || m.State == chat.PeerConnected {
		c.Below, c.Online = lang.Tr(phrase.Present), true
	}
	if m.Leaving {
		c.Below = lang.Tr(phrase.MemberLeft)
	}
	if p := PersonOf(m); p != nil && !m.Self {
		c.Verified = p.Verified
		if p.Blocked {
			c.Below += " · " + lang.Tr(phrase.Blocked)
		}
	}
	var notes []string
	if m.Self {
		notes = append(notes, lang.Tr(phrase.You))
	}
	if m.Admin > 0 {
		notes = append(notes, lang.Tr(phrase.Admin))
	}
	c.Note = strings.Join(notes, ", ")
	if doubt := ShortNamesakeWarning(lang, m.Namesake()); doubt != "" && !m.Self {
		c.Below += " · " + doubt
	}
	if also := AliasText(lang, m); also != "" {
		c.Below += " · " + also
	}
	if others := othersAt(lang, m); len(others) > 0 {
		c.Below += " · " + lang.Names(others)
	}
	return c
}

// ShortNamesakeWarning returns a short warning that a member uses another person's name, or "".
func ShortNamesakeWarning(lang locale.Language, n chat.Namesake) string {
	switch n {
	case chat.NamesakeOwn:
		return lang.Tr(phrase.NamesakeOwnShort)
	case chat.NamesakeKnown, chat.NamesakeVerified:
		return lang.Tr(phrase.NamesakeShort)
	}
	return ""
}

// AliasText lists the other names under which the owner of a member wrote, or returns "".
func AliasText(lang locale.Language, m *chat.Member) string {
	var names []string
	for _, p := range m.People {
		if p.Owner && p.ID != AvatarKey(m) {
			names = append(names, p.Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return lang.Tr(phrase.AlsoAs, locale.Args{"Names": lang.Names(names)})
}

// othersAt returns the names of the guests and bots that post through m. Bots are tagged.
func othersAt(lang locale.Language, m *chat.Member) (names []string) {
	for _, p := range m.People {
		switch {
		case p.Bot:
			names = append(names, WithTag(p.Called(), lang.Tr(phrase.Bot)))
		case !p.Owner && p.Called() != m.Title:
			names = append(names, p.Called())
		}
	}
	return names
}

// PersonOf returns the person after whom the member device is named, or nil if there is none.
func PersonOf(m *chat.Member) *chat.Person {
	if i := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.ID == AvatarKey(m) }); i >= 0 {
		return &m.People[i]
	}
	return nil
}

// MayDecide reports whether the local device may remove the member about and change its rights.
func MayDecide(members []chat.Member, about *chat.Member) bool {
	return slices.ContainsFunc(members, func(m chat.Member) bool { return m.Self && m.Outranks(about) })
}

// Settles reports whether m has been appointed to finalize the room's message order.
func Settles(r *chat.Room, m *chat.Member) bool {
	return m.Settles || slices.Contains(r.Settlers, m.Title)
}

// IsAdmin reports whether the local device is an admin of the room with these members.
func IsAdmin(members []chat.Member) bool {
	return slices.ContainsFunc(members, func(m chat.Member) bool { return m.Admin > 0 && m.Self })
}
