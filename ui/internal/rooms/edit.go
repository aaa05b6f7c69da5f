package rooms

import (
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// profileEdit is what the user has entered in the form of a group.
type profileEdit struct {
	name, description string
	picture           func() (jpeg []byte, err error) // nil if the picture is unchanged
}

// AskEdit opens the form for a group's name, description and picture.
func (d *Dialogs) AskEdit(room chat.Room) {
	name := sheets.NewNameField(kit.Tr(phrase.RoomName), kit.Tr(phrase.RoomNameHint))
	name.Entry.SetText(room.Name)
	description := kit.NewLinesEntry(room.Description)
	body := kit.Column(6, name.Root)
	s := kit.NewSheet(d.Win, kit.Tr(phrase.EditRoom), kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), body, name.Submit)
	picture := d.NewPictureField(s, room.ID, room.Name)
	if d.Actions().Describe(&room).Offered() {
		body.Add(kit.Labelled(kit.Tr(phrase.DescriptionField), description))
		body.Add(picture.Root)
	}
	name.Remark.OnSize = s.Fit
	name.OnSubmit = func(to string) {
		if !s.Begin() {
			return
		}
		s.HoldKeys()
		edit := profileEdit{name: to, description: strings.TrimSpace(description.Text), picture: picture.Change()}
		d.Calls.Do(func(ctx context.Context) error { return d.saveProfile(ctx, &room, edit) }, s.Done)
	}
	s.First = name.Entry
	s.Show()
	name.SelectAll()
}

// saveProfile saves the parts that differ from room, and updates room, so that a second attempt does not repeat them.
func (d *Dialogs) saveProfile(ctx context.Context, room *chat.Room, edit profileEdit) error {
	profiles := capability.Of(d.Actor).RoomProfiles
	if profiles != nil && edit.description != room.Description {
		if err := profiles.SetRoomDescription(ctx, room.ID, edit.description); err != nil {
			return err
		}
		room.Description = edit.description
	}
	if edit.name != room.Name {
		if err := d.Actor.RenameRoom(ctx, room.ID, edit.name); err != nil {
			return err
		}
		room.Name = edit.name
	}
	if profiles == nil || edit.picture == nil {
		return nil
	}
	jpeg, err := edit.picture()
	if err != nil {
		return err
	}
	return profiles.SetRoomPicture(ctx, room.ID, jpeg)
}
