package present

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/fold"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// Limits of the contact list.
const (
	maxContactRooms = 500  // rooms scanned for contacts, newest first
	maxContacts     = 5000 // people
	MaxInvited      = 50   // people per batch of invites
)

// Contact is a person with whom the reader shares a room, and to whom they can write.
type Contact struct {
	chat.Person          // Tag is set if another contact has the same name
	Rooms       []string // names of the shared group rooms
	In          []string // ids of the shared group rooms
	Direct      string   // id of their direct conversation, "" if there is none yet
	LeftBehind  bool     // a group has gone on without one of the person's computers, which still reads Direct
}

// Title returns the contact's name as a list shows it.
func (c *Contact) Title() string { return markup.VisibleLine(c.Called()) }

// Known describes which rooms the reader shares with the contact. It starts with a warning if the contact
// uses another person's name, or has a computer that was left behind.
func (c *Contact) Known(lang locale.Language) string {
	const named = 3 // maximum number of rooms listed
	text := lang.Tr(phrase.KnownDirectly)
	if len(c.Rooms) > 0 {
		text = lang.Tr(phrase.KnownFrom, locale.Args{"Rooms": strings.Join(c.Rooms[:min(len(c.Rooms), named)], ", ")})
	}
	if c.LeftBehind {
		text = lang.Tr(phrase.LeftBehindShort) + " · " + text
	}
	if doubt := roster.ShortNamesakeWarning(lang, c.Namesake); doubt != "" {
		return doubt + " · " + text
	}
	return text
}

// MembersNode is what ReadContacts needs of a node.
type MembersNode interface {
	Members(ctx context.Context, room string) ([]chat.Member, error)
	View(ctx context.Context) (chat.View, error)
}

// ReadContacts returns the people in the given rooms, in room order. It omits the reader, blocked people,
// bots, guests on someone else's computer, phone users, and people with a pending conversation request.
func ReadContacts(ctx context.Context, node MembersNode, rooms []chat.Room) ([]Contact, error) {
	b := contactBook{index: map[string]int{}, out: map[string]bool{}}
	for i := range rooms[:min(len(rooms), maxContactRooms)] {
		switch r := &rooms[i]; {
		case SilentRequest(*r):
		case r.Waiting.Reason == chat.WaitRequest, r.Waiting.Reason == chat.WaitBlocked:
			b.out[r.With.ID] = true
		case !roomtext.MayWrite(r), r.Kind == chat.Notes:
		case r.Kind == chat.Direct:
			b.add(r.With).Direct = r.ID
		default:
			members, err := node.Members(ctx, r.ID)
			if err != nil && chat.CodeOf(err) != chat.CodeNotFound { // not found: the user has just left the room
				return nil, err
			}
			b.addMembers(r, roster.Staying(members))
		}
	}
	view, err := node.View(ctx)
	if err == nil {
		err = b.addMissed(ctx, node, &view)
	}
	all := slices.DeleteFunc(b.all, func(c Contact) bool { return b.out[c.ID] })
	tagNamesakes(all)
	markLeftBehind(all, view.Warnings)
	return all, err
}

// markLeftBehind marks the contacts whose direct conversation has a warning about a computer that was left behind.
func markLeftBehind(all []Contact, warnings []chat.Warning) {
	for i := range all {
		all[i].LeftBehind = MayReachLostComputer(warnings, all[i].Direct)
	}
}

// MayReachLostComputer reports whether a room has a warning about a computer that another group has left behind.
func MayReachLostComputer(warnings []chat.Warning, room string) bool {
	return slices.ContainsFunc(warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnLeftBehind && w.RoomID == room })
}

// contactBook collects contacts.
type contactBook struct {
	all   []Contact
	index map[string]int  // index into all, by person id
	out   map[string]bool // ids of people to exclude from the result
}

// add returns the contact for p, creating it if needed. If the book is full, the new contact is not stored.
func (b *contactBook) add(p chat.Person) *Contact {
	i, known := b.index[p.ID]
	switch {
	case known:
	case len(b.all) == maxContacts:
		return &Contact{}
	default:
		i = len(b.all)
		b.index[p.ID], b.all = i, append(b.all, Contact{Person: p})
	}
	return &b.all[i]
}

func (b *contactBook) addMembers(r *chat.Room, members []chat.Member) {
	for i := range members {
		switch p := roster.PersonOf(&members[i]); {
		case p == nil, !p.Owner, p.Bot, p.Phone:
		case members[i].Self, p.Blocked:
			b.out[p.ID] = true
		default:
			if c := b.add(*p); !slices.Contains(c.In, r.ID) { // a person may have several devices
				c.In, c.Rooms = append(c.In, r.ID), append(c.Rooms, markup.VisibleLine(r.Name))
			}
		}
	}
}

// addMissed adds the people whom an offer to continue a room has missed, so that the reader can invite them.
func (b *contactBook) addMissed(ctx context.Context, node MembersNode, view *chat.View) error {
	for _, w := range view.Warnings {
		successor, isListed := roomtext.FindRoom(view.Rooms, w.RoomID)
		if w.Kind != chat.WarnMissedMembers || !isListed || len(successor.Continues) == 0 {
			continue
		}
		old := chat.Room{ID: successor.Continues[0], Name: successor.Name}
		members, err := node.Members(ctx, old.ID)
		if err != nil {
			return err
		}
		b.addMembers(&old, slices.DeleteFunc(members, func(m chat.Member) bool { return !slices.Contains(w.Members, m.Title) }))
	}
	return nil
}

// tagNamesakes tags contacts that share a name with the first digits of their ids. Existing tags only
// distinguish people within one room.
func tagNamesakes(all []Contact) {
	count := map[string]int{}
	for i := range all {
		count[fold.String(all[i].Name)]++
	}
	for i := range all {
		if c := &all[i]; count[fold.String(c.Name)] > 1 && len(c.ID) >= 8 {
			c.Tag = c.ID[:4] + " " + c.ID[4:8]
		}
	}
}

// DirectNode is what OpenDirect needs of a node.
type DirectNode interface {
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
	AnswerRequest(ctx context.Context, room string, accept bool) error
}

// OpenDirect opens the direct conversation with a person. If that person has already made a [SilentRequest],
// which the reader never saw, OpenDirect accepts it.
func OpenDirect(ctx context.Context, node DirectNode, room, username, person string) (chat.Room, error) {
	r, err := node.OpenDirect(ctx, room, username, person)
	if err == nil && SilentRequest(r) {
		err = node.AnswerRequest(ctx, r.ID, true)
	}
	return r, err
}

// InviteNode is what InviteAll needs of a node.
type InviteNode interface {
	View(ctx context.Context) (chat.View, error)
	DirectNode
	Invite(ctx context.Context, o chat.InviteOptions) (string, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
}

// InviteAll sends each person a single-use invite to room in their direct conversation. It returns the people
// who could not be invited, and the first error.
func InviteAll(
	ctx context.Context,
	node InviteNode,
	room string,
	people []chat.Person,
) (missed []chat.Person, first error) {
	v, err := node.View(ctx)
	if err != nil {
		return people, err
	}
	invite := func(p chat.Person) error {
		direct, err := OpenDirect(ctx, node, "", v.Username, p.ID)
		if err != nil {
			return err
		}
		link, err := node.Invite(ctx, chat.InviteOptions{Room: room, Uses: 1})
		if err != nil {
			return err
		}
		_, err = node.Send(ctx, chat.Draft{Room: direct.ID, Username: v.Username, Text: link})
		return err
	}
	for _, p := range people {
		if err := invite(p); err != nil {
			missed = append(missed, p)
			if first == nil {
				first = err
			}
		}
	}
	return missed, first
}
