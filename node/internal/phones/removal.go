package phones

import (
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// Remove removes the phone user identified by who, and reports whether who refers to a phone user. members
// are the room members that also match who, for detecting ambiguity.
func (s *Service) Remove(ctx context.Context, r *replica.Room, who string, members []chat.Member) (meant bool, err error) {
	v := r.View()
	p, err := phoneCalled(v, who, members)
	if p == nil {
		return err != nil, err
	}
	if !p.At(s.host.Device) {
		if err := v.RequireAdmin("remove others"); err != nil {
			return true, err
		}
	}
	return true, s.decide(ctx, r, func(by string) []byte {
		return ordering.Dismissal{By: by, Person: p.Person, Name: nameInLine(v, p.Person, p.Name)}.Encode()
	})
}

// decide writes a decision about phone users, signed by the caller. body receives the caller's name.
func (s *Service) decide(ctx context.Context, r *replica.Room, body func(by string) []byte) error {
	by, err := s.people.Person(ctx, "")
	if err != nil {
		return err
	}
	key, err := s.people.ClientKey(ctx, by)
	if err != nil {
		return err
	}
	entry := replica.PlainEntry(ordering.LineDecision, body(by), nil)
	entry.Client = ordering.SignClient(key, r.ID, 0, s.host.Device, uuid.NewString(), entry.Body)
	defer s.reconcile()
	return writeAndPublish(ctx, r, entry)
}

// nameInLine returns a person's name for the text of a decision, with its tag if the name is shared.
func nameInLine(v *roomview.View, person ordering.PersonKey, name string) string {
	shown := v.PersonOf(person, name)
	return naming.Shown(shown.Called(), name)
}

// phoneCalled returns the phone user with the id or name who, or nil. Ids take precedence, so nobody can
// shadow an id with a name. A phone user whose name is shown with a tag does not shadow a member of that
// name.
func phoneCalled(v *roomview.View, who string, members []chat.Member) (*roomview.Phone, error) {
	if slices.ContainsFunc(members, func(m chat.Member) bool {
		return m.PeerID == who || slices.ContainsFunc(m.People, func(p chat.Person) bool { return p.Owner && p.HasKey(who) })
	}) {
		return nil, nil //nolint:nilnil // a member is meant
	}
	for tier, match := range []func(*chat.Person) bool{
		func(p *chat.Person) bool { return p.ID == who || p.HasKey(who) },
		func(p *chat.Person) bool { return p.Called() == who },
		func(p *chat.Person) bool { return p.Name == who && len(members) == 0 },
	} {
		var found *roomview.Phone
		var ids []string
		for _, p := range v.Phones.List {
			if shown := v.PersonOf(p.Person, p.Name); !p.Removed() && match(&shown) {
				found, ids = p, append(ids, shown.ID)
			}
		}
		if found == nil {
			continue
		}
		for i := 0; tier > 0 && i < len(members); i++ {
			ids = append(ids, members[i].PeerID)
		}
		if len(ids) > 1 {
			return nil, chat.Errorf(chat.CodeAmbiguous, "%d people are called %q: %s.", len(ids), who, strings.Join(ids, ", ")).
				WithHint("Name one by the node id, or by the sender_id in `tertulia members --json`.")
		}
		return found, nil
	}
	return nil, nil //nolint:nilnil // nobody on a phone is meant
}

// endRemoved ends the sessions of people who were removed or merged. The caller must hold s.mu.
func (s *Service) endRemoved(v *roomview.View) {
	for _, visits := range s.visits {
		for x := range visits {
			if p := v.Phones.Find(x.person); x.address.Room == v.Meta.ID && p != nil && p.Removed() {
				why := roomview.ErrDismissed
				if _, merged := v.MergedPeople.Into(x.person); merged {
					why = errMerged
				}
				x.end(why)
			}
		}
	}
}

// eraseKeys erases the stored keys of phone users in the rooms of which this node is no longer a member. erased records the rooms that
// have none.
func (s *Service) eraseKeys(ctx context.Context, erased map[ordering.RoomID]bool) {
	for _, r := range s.rooms.All() {
		if v := r.View(); v == nil || v.Self || v.Meta.State != string(chat.Joined) {
			delete(erased, r.ID)
			continue
		}
		for !erased[r.ID] {
			keys, err := s.host.Store.Settings(ctx, host.SettingPhoneKey+r.ID.String()+"/")
			for name := range keys {
				keys[name] = nil
			}
			if len(keys) > 0 {
				err = s.host.Store.Commit(ctx, &storage.Write{Put: keys})
			}
			if err != nil {
				s.host.Log.Debug("could not erase the keys of phone users", "err", err)
				return
			}
			erased[r.ID] = len(keys) == 0
		}
	}
}
