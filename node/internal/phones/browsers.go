package phones

import (
	"context"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Called returns the phone user who holds name, or a name that looks like it, in a room. It reports false if the
// name is free or belongs to a member with a computer.
func (s *Service) Called(ctx context.Context, room, name string) (chat.Person, bool) {
	r, err := s.rooms.Find(ctx, room)
	if err != nil {
		return chat.Person{}, false
	}
	if name, err = naming.Clean("Your name", name); err != nil {
		return chat.Person{}, false
	}
	v := r.View()
	p := v.Phones.Find(v.NameOwners[naming.Outline(name)])
	if p == nil || p.Removed() {
		return chat.Person{}, false
	}
	return v.PersonOf(p.Person, p.Name), true
}

// AnnounceBrowser writes the line which tells the room that the calling phone user has confirmed another browser.
// It returns once the line is durable.
func (s *Service) AnnounceBrowser(ctx context.Context) error {
	guest := host.PhoneOf(ctx)
	if guest == nil || guest.Key == nil {
		return chat.Errorf(chat.CodeForbidden, "Only a person on a phone can confirm another browser.")
	}
	r, err := s.rooms.Find(ctx, guest.Room)
	if err != nil {
		return err
	}
	p := r.View().Phones.Find(people.PersonKey(guest.Key))
	if p == nil || p.Removed() {
		return roomview.ErrDismissed
	}
	return writeAndPublish(ctx, r, r.StampedEntry(guest.Key, ordering.LineJoined, entrytext.ClientBrowser+uuid.NewString(), ordering.Payload{Name: p.Name}))
}
