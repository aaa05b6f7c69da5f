package replica

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"slices"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/clientid"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// A group's profile is its picture and its description (docs/protocol/entries.md#profile). Each change is an encrypted line that
// earlier versions skip. Of the lines that administrators wrote, the latest counts.

// profileField tracks the lines that set one field of the profile.
type profileField struct {
	name   string             // chat.RoomDescription or chat.RoomPicture
	lines  []storage.Row      // each origin's last line
	winner ordering.Hash      // zero if no line counts
	text   string             // the winner's text
	void   []ordering.EntryID // the lines that were passed over, because their authors were no administrators

	ignores func(*storage.Row) bool // selects further lines to pass over; may be nil
}

// maxVoidLines is how many void lines of one origin are passed over in search of a line that counts.
const maxVoidLines = 16

// changesProfile reports whether w may change the room's profile.
func changesProfile(w *storage.Write) bool {
	setsProfile := func(x storage.Entry) bool { return isOfProfile(x.Entry) }
	return len(w.Opened) > 0 || w.Install != nil || slices.ContainsFunc(w.Entries, setsProfile)
}

func isOfProfile(e *ordering.Entry) bool {
	return e.Client != nil && clientid.RoomProfile.Marks(e.Kind, e.Client.ID)
}

// showsProfileChange reports whether e changes the profile and so gets a line in the history. That includes an overruled
// change, because the history must not depend on the order of arrival.
func (ls *lines) showsProfileChange(e *ordering.Entry) bool {
	return isOfProfile(e) && ls.state.pair == ordering.Pair{} && ls.state.core.Graph().HadOffice(e.Ref())
}

// loadProfile reads the lines that may determine the room's profile.
func (ls *lines) loadProfile(ctx context.Context) (err error) {
	fields := map[string]*profileField{chat.RoomDescription: &ls.description, chat.RoomPicture: &ls.picture}
	for name, f := range fields {
		f.name = name
		f.lines, err = ls.Host.Store.RoomProfileLines(ctx, ls.ID, name)
		if err != nil {
			return err
		}
		if len(f.lines) > 0 {
			ls.shownMembersVersion = -1
		}
	}
	return nil
}

// profile returns the room's profile. The result depends on who is an administrator, so call it whenever members change.
func (ls *lines) profile() roomview.Profile { return ls.profileOf(&ls.description, &ls.picture) }

// profileWithout returns the profile that the room would have without the lines that the given function selects.
func (ls *lines) profileWithout(ignores func(*storage.Row) bool) roomview.Profile {
	description, portrait := ls.description, ls.picture
	description.ignores, portrait.ignores = ignores, ignores
	return ls.profileOf(&description, &portrait)
}

func (ls *lines) profileOf(descriptionField, pictureField *profileField) (p roomview.Profile) {
	if ls.state.pair != (ordering.Pair{}) {
		return p
	}
	description := []rune(ls.current(descriptionField))
	p.Description = string(description[:min(len(description), chat.MaxDescriptionRunes)])
	if jpeg, err := base64.StdEncoding.DecodeString(ls.current(pictureField)); err == nil && picture.IsPortrait(jpeg) {
		p.Picture, p.PictureVersion = jpeg, int64(binary.BigEndian.Uint32(pictureField.winner[:]))
	}
	return p
}

// current returns the text of the line that counts for f.
func (ls *lines) current(f *profileField) string {
	var byAdmins []storage.Row
	f.void = nil
	for i := range f.lines {
		if row := ls.lastAuthorized(f, &f.lines[i]); row != nil {
			byAdmins = append(byAdmins, *row)
		}
	}
	row, err := ls.Host.Store.Latest(ls.state.ctx, ls.ID, byAdmins)
	switch {
	case err != nil:
		ls.Log.Warn("could not read the room's profile", "err", err)
	case row == nil:
		f.winner, f.text = ordering.Hash{}, ""
	case row.Hash != f.winner:
		e, _, err := ls.Host.Store.Entry(ls.state.ctx, ls.ID, row.ID)
		if err != nil {
			ls.Log.Warn("could not read the room's profile", "err", err)
		} else if p, err := ls.keys.Ring.Read(e); err == nil {
			f.winner, f.text = row.Hash, p.Text
		}
	}
	return f.text
}

// lastAuthorized returns row or the last earlier line of its origin that an administrator wrote, or nil. It adds the lines
// that it passes over to f.void.
func (ls *lines) lastAuthorized(f *profileField, row *storage.Row) *storage.Row {
	for range maxVoidLines {
		isIgnored := f.ignores != nil && f.ignores(row)
		if !isIgnored && ls.state.core.Graph().ByAdministrator(ordering.Ref{EntryID: row.ID, Hash: row.Hash}) {
			return row
		}
		f.void = append(f.void, row.ID)
		earlier, _ := ls.Host.Store.RoomProfileLinesBefore(ls.state.ctx, ls.ID, f.name, row.Place()) // none after an error
		i := slices.IndexFunc(earlier, func(other storage.Row) bool { return other.ID.Origin == row.ID.Origin })
		if i < 0 {
			break
		}
		row = &earlier[i]
	}
	return nil
}
