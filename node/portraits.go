package node

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/ordering"
	"tertulia/storage"
)

// Profile pictures. Each choice is an entry in every room of the person, so members that come later get it
// with the history. Its version is part of the client id: the person signs it, and a room takes it only once.

const clientPortrait = "tertulia/portrait/" // + version

// SetPortrait gives a person of this node a profile picture, or removes it if there is none. picture.Portrait makes one.
func (n *Node) SetPortrait(ctx context.Context, username string, jpeg []byte) error {
	jpeg, err := cleanPortrait(jpeg)
	if err != nil {
		return err
	}
	name, err := n.person(ctx, username)
	if err != nil {
		return err
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return err
	}
	p, err := n.store.Portrait(ctx, personKey(key))
	if err != nil || bytes.Equal(p.Picture, jpeg) {
		return err
	}
	p.Picture, p.Version = jpeg, max(time.Now().UnixMilli(), p.Version+1) // the clock of another device may be ahead
	if err := n.store.KeepPortrait(ctx, p); err != nil {
		return err
	}
	n.notify(chat.Changes{Node: true})
	for _, r := range n.all() {
		if r.started.Load() {
			if err := r.post(ctx, func() { r.lines.portraitsDue = true }); err != nil {
				return err
			}
		}
	}
	return nil
}

// cleanPortrait returns a profile picture without metadata.
func cleanPortrait(jpeg []byte) ([]byte, error) {
	if len(jpeg) == 0 {
		return nil, nil
	}
	if picture.IsPortrait(jpeg) {
		if clean, err := picture.Portrait(bytes.NewReader(jpeg)); err == nil {
			return clean, nil
		}
	}
	return nil, chat.Errorf(chat.CodeInvalid, "A profile picture is a square JPEG of at most %d pixels a side and %d bytes.", chat.MaxPortraitSide, chat.MaxPortraitBytes).
		WithHint("This makes one of any picture: tertulia picture set FILE")
}

// Portrait returns a profile picture that View lists, by the id of its person.
func (n *Node) Portrait(ctx context.Context, person string) ([]byte, error) {
	shown, err := n.shownPortraits(ctx)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(shown, func(p storage.Portrait) bool { return hex.EncodeToString(p.Person[:8]) == person })
	if i < 0 {
		return nil, chat.Errorf(chat.CodeNotFound, "There is no profile picture of %q.", person)
	}
	p, err := n.store.Portrait(ctx, shown[i].Person)
	return p.Picture, err
}

// portraits lists the profile pictures for View.
func (n *Node) portraits(ctx context.Context) (list []chat.Portrait, err error) {
	own, _ := n.profile()
	if g := chat.GuestOf(ctx); g != nil {
		own.person = personKey(g.Key)
	}
	shown, err := n.shownPortraits(ctx)
	for _, p := range shown {
		list = append(list, chat.Portrait{Person: hex.EncodeToString(p.Person[:8]), Version: p.Version, Mine: p.Person == own.person})
	}
	return list, err
}

// shownPortraits lists the profile pictures that people may see. Anybody can copy a picture, so a person
// who has the name of another in any room has none until verified.
func (n *Node) shownPortraits(ctx context.Context) ([]storage.Portrait, error) {
	all, err := n.store.Portraits(ctx)
	if len(all) == 0 {
		return nil, err
	}
	namesake := make(map[ordering.PersonKey]bool) // has all known authors
	for _, r := range n.all() {
		v := r.view.Load()
		if !v.shownTo(ctx) {
			continue
		}
		for _, authors := range v.authors {
			for _, a := range authors {
				namesake[a.Person] = namesake[a.Person] || a.Namesake.SeenMS > 0 || v.keepers.tagOf(a.Person, a.Name) != ""
			}
		}
	}
	return slices.DeleteFunc(all, func(p storage.Portrait) bool {
		_, own := n.keyOf(p.Person)
		doubted, known := namesake[p.Person]
		return (doubted || !known) && !own && !n.isVerified(ctx, p.Person)
	}), nil
}

// portraitIn returns the choice that an entry has, nil if it has none within the limits.
func portraitIn(e *ordering.Entry, p *ordering.Payload) *storage.Portrait {
	digits, ok := strings.CutPrefix(e.Client.ID, clientPortrait)
	version, err := strconv.ParseInt(digits, 10, 63) // a bit less, so that there is a next one
	if !ok || err != nil {
		return nil
	}
	jpeg, err := base64.StdEncoding.DecodeString(p.Text)
	if err != nil || len(jpeg) > 0 && !picture.IsPortrait(jpeg) {
		return nil
	}
	return &storage.Portrait{Person: e.Client.Key, Version: version, Picture: jpeg}
}

// notePortraits draws the consequences of a commit for profile pictures.
func (ls *lines) notePortraits(w *storage.Write) {
	if slices.ContainsFunc(w.Authors, func(a storage.Author) bool { return a.Device == ls.n.id.origin.Device }) {
		ls.portraitsDue = true
	}
	if slices.ContainsFunc(w.Entries, func(e storage.Entry) bool { return e.Line != nil && e.Line.Portrait != nil }) ||
		slices.ContainsFunc(w.Opened, func(o storage.Opened) bool { return o.Line.Portrait != nil }) {
		ls.n.notify(chat.Changes{Node: true})
	}
}

// presentPortraits writes the newest choices of the persons who write at this device, on whichever device they were made.
func (o *outbox) presentPortraits() {
	if !o.lines.portraitsDue || o.meta.State != string(chat.Joined) || !o.isMember() {
		return
	}
	o.lines.portraitsDue = false
	for _, a := range o.lines.authors[o.n.id.origin.Device] {
		p, err := o.n.store.Portrait(context.WithoutCancel(o.ctx), a.Person)
		if err != nil {
			o.log.Warn("could not read a profile picture", "err", err)
		}
		id := clientPortrait + strconv.FormatInt(p.Version, 10)
		if key, ok := o.n.keyOf(a.Person); ok && p.Version > 0 {
			s := o.person(key, ordering.LinePortrait, id, ordering.Payload{Name: a.Name, Text: base64.StdEncoding.EncodeToString(p.Picture)})
			s.reply = func(ordering.Ref, bool, error) {} // the room may have it under an earlier name; after a failed commit, it is due again
			o.say(s)
		}
	}
}
