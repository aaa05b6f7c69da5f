package history

import (
	"context"
	"encoding/hex"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/storage"
)

// Portrait returns the profile picture of the person or the room with the given ID, if Portraits lists it.
func (h *History) Portrait(ctx context.Context, person string) ([]byte, error) {
	for _, r := range h.rooms.Readable(ctx) {
		if v := r.View(); v.Room.ID == person && v.Profile.Picture != nil {
			return v.Profile.Picture, nil
		}
	}
	shown, err := h.shownPortraits(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(shown, func(p storage.Portrait) bool { return hex.EncodeToString(p.Person[:8]) == person })
	if i < 0 {
		return nil, chat.Errorf(chat.CodeNotFound, "%q has no profile picture.", person)
	}
	p, err := h.host.Store.Portrait(ctx, shown[i].Person)
	return p.Picture, err
}

// Portraits lists the profile pictures that the caller may see.
func (h *History) Portraits(ctx context.Context) (list []chat.Portrait, err error) {
	own, _ := h.people.Profile()
	if g := chat.GuestOf(ctx); g != nil {
		own = (people.Profile{})
		if g.Key != nil {
			own.Person = people.PersonKey(g.Key)
		}
	}
	shown, err := h.shownPortraits(ctx)
	for _, p := range shown {
		list = append(list, chat.Portrait{
			Person:  hex.EncodeToString(p.Person[:8]),
			Version: p.Version,
			Mine:    p.Person == own.Person,
		})
	}
	for _, r := range h.rooms.Readable(ctx) {
		if v := r.View(); v.Profile.Picture != nil {
			list = append(list, chat.Portrait{Person: v.Room.ID, Version: v.Profile.PictureVersion})
		}
	}
	return list, err
}

// shownPortraits lists the profile pictures that may be displayed. Anybody can copy a picture, so a person
// who uses somebody else's name in any room gets none until verified.
func (h *History) shownPortraits(ctx context.Context) ([]storage.Portrait, error) {
	all, err := h.host.Store.Portraits(ctx)
	if len(all) == 0 {
		return nil, err
	}
	namesake := make(map[ordering.PersonKey]bool) // has a key for every known author
	for _, r := range h.rooms.All() {
		v := r.View()
		if !v.ShownTo(ctx) {
			continue
		}
		for _, authors := range v.Authors {
			for _, a := range authors {
				if !namesake[a.Person] {
					namesake[a.Person] = a.Namesake.SeenMS > 0 || v.NameOwners.TagOf(a.Person, a.Name) != ""
				}
			}
		}
	}
	return slices.DeleteFunc(all, func(p storage.Portrait) bool {
		_, own := h.people.KeyOf(p.Person)
		doubted, known := namesake[p.Person]
		if host.PhoneOf(ctx) != nil && !known { // the person is not in the phone's room
			return true
		}
		needsVerification := !own && (doubted || !known)
		return needsVerification && !h.people.IsVerified(ctx, p.Person)
	}), nil
}
