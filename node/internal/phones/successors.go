package phones

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file takes the phone users of a room along to its successor (docs/protocol/continuing.md#phones).

// errMoved ends a session in the earlier room. It is temporary, so the page signs in again.
var errMoved = chat.Errorf(chat.CodeBusy, "This conversation continues in a new one.")

// errCodeLeftBehind is final, so that the page does not go on to the computer that made the code, which may be in other hands.
var errCodeLeftBehind = chat.Errorf(chat.CodeForbidden,
	"This conversation has gone on without the computer that made your QR code.").
	WithHint("Ask another member for a new QR code, and do not use the old one again.")

// RepeatDecisions removes and signs out the same phone users in successor as the legacy of the room of old does.
func (s *Service) RepeatDecisions(ctx context.Context, old *roomview.View, legacy *roomview.Legacy, successor *replica.Room) error {
	for _, p := range old.Phones.List {
		name := nameInLine(old, p.Person, p.Name)
		_, isMerged := old.MergedPeople.Into(p.Person)
		var body func(by string) []byte
		switch {
		case isMerged: // the person still takes part, under another key
			continue
		case legacy.HasRemovedPhone(p):
			body = func(by string) []byte { return ordering.Dismissal{By: by, Person: p.Person, Name: name}.Encode() }
		case old.SignedOutBy(&legacy.SignOuts, p.Person) > 0:
			body = func(by string) []byte { return ordering.SignOut{By: by, Person: p.Person, Name: name}.Encode() }
		default:
			continue
		}
		if err := s.decide(ctx, successor, clientid.None, body); err != nil {
			return err
		}
	}
	return nil
}

// Move serves the phone users and the codes of old in successor from now on. With the rooms swapped, it undoes that.
func (s *Service) Move(ctx context.Context, old, successor *replica.Room) error {
	return errors.Join(s.movePeople(ctx, old, successor), s.moveAddresses(ctx, old.ID, successor.ID))
}

// movePeople lets the people join successor whose keys this node stores.
func (s *Service) movePeople(ctx context.Context, old, successor *replica.Room) error {
	moved := &storage.Write{Put: make(map[string][]byte)}
	for _, p := range old.View().Phones.List {
		key, err := s.host.PhoneKey(ctx, old.ID, p.Person)
		if err != nil {
			return err
		}
		if key == nil || old.View().Legacy.HasRemovedPhone(p) {
			continue
		}
		if successor.View().Phones.Find(p.Person) == nil {
			if err := s.announce(ctx, successor, key, p.Name); err != nil {
				return err
			}
		}
		moved.Put[host.PhoneKeySetting(old.ID, p.Person)] = nil
		moved.Put[host.PhoneKeySetting(successor.ID, p.Person)] = key.Seed()
	}
	if len(moved.Put) == 0 {
		return nil
	}
	return s.host.Store.Commit(ctx, moved)
}

// moveAddresses makes the addresses of one room open another, and ends their sessions.
func (s *Service) moveAddresses(ctx context.Context, from, to ordering.RoomID) error {
	s.addressBook.changing.Lock()
	defer s.addressBook.changing.Unlock()
	defer s.wake.Wake()
	for _, a := range s.addresses {
		if a.Room != from {
			continue
		}
		if a.Shared { // it stays, so that the pages can be told where they stand
			s.table.mu.Lock()
			s.endSessionsOf(a)
			s.table.mu.Unlock()
			continue
		}
		moved := s.copyFor(a, to)
		text, err := json.Marshal(moved)
		if err == nil {
			err = s.host.Store.Put(ctx, host.SettingAddress+a.ID, text)
		}
		if err != nil {
			return err
		}
		s.replaceAddress(a, moved)
	}
	return nil
}

// copyFor returns a copy of a for another room, without sessions.
func (s *Service) copyFor(a *address, room ordering.RoomID) *address {
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	moved := *a
	moved.Room = room
	moved.visitors = make(map[ordering.PersonKey]*visitor, len(a.visitors))
	for person, x := range a.visitors {
		if x.kept {
			moved.visitors[person] = &visitor{Came: x.Came, KeyStored: x.KeyStored, kept: true}
		}
	}
	return &moved
}

// replaceAddress puts moved in the place of a, and ends the sessions of a. The caller must hold the address book's changing.
func (s *Service) replaceAddress(a, moved *address) {
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	addresses := slices.Clone(s.addresses)
	addresses[slices.Index(addresses, a)] = moved
	s.addresses = addresses
	s.endSessionsOf(a)
}

// endSessionsOf makes the pages that came through a sign in again. The caller must hold s.table.mu.
func (s *Service) endSessionsOf(a *address) {
	for _, open := range s.bySecret {
		for x := range open {
			if x.address == a {
				x.end(errMoved)
			}
		}
	}
}
