package rooms

import (
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// profileEdit is what the user has entered in the form of a group.
type profileEdit struct {
	name, description string
	picture           func() (jpeg []byte, err error) // nil if the picture is unchanged
}

// profileForms holds the dialogs of package action that the form of a group combines.
type profileForms struct {
	rename   *action.Dialog
	describe *action.Dialog // nil if it is not offered
}

// AskEdit opens the form for a group's name, description and picture.
func (d *Dialogs) AskEdit(room chat.Room) {
	forms := profileForms{rename: d.Actions().RenameForm(&room), describe: d.Actions().Describe(&room).Dialog}
	name := sheets.NewNameField(forms.rename.Field(action.FieldName).Label, kit.Tr(phrase.RoomNameHint))
	name.Entry.SetText(room.Name)
	description := kit.NewLinesEntry(room.Description)
	body := kit.Column(6, name.Root)
	s := kit.NewSheet(d.Win, kit.Tr(phrase.EditRoom), kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), body, name.Submit)
	picture := d.NewPictureField(s, room.ID, room.Name)
	if forms.describe != nil {
		body.Add(kit.Labelled(forms.describe.Field(action.FieldDescription).Label, description))
		body.Add(picture.Root)
	}
	name.Remark.OnSize = s.Fit
	name.OnSubmit = func(to string) {
		if !s.Begin() {
			return
		}
		s.HoldKeys()
		edit := profileEdit{name: to, description: strings.TrimSpace(description.Text), picture: picture.Change()}
		d.Calls.Do(func(ctx context.Context) error { return d.saveProfile(ctx, &room, forms, edit) }, s.Done)
	}
	s.First = name.Entry
	s.Show()
	name.SelectAll()
}

// saveProfile saves the parts that differ from room, and updates room, so that a second attempt does not repeat them.
func (d *Dialogs) saveProfile(ctx context.Context, room *chat.Room, forms profileForms, edit profileEdit) error {
	values := action.Values{action.FieldName: {edit.name}, action.FieldDescription: {edit.description}}
	if forms.describe != nil && edit.description != room.Description {
		if _, err := forms.describe.Submit.Run(ctx, values); err != nil {
			return err
		}
		room.Description = edit.description
	}
	if edit.name != room.Name {
		if _, err := forms.rename.Submit.Run(ctx, values); err != nil {
			return err
		}
		room.Name = edit.name
	}
	profiles := capability.Of(d.Actor).RoomProfiles
	if profiles == nil || edit.picture == nil {
		return nil
	}
	jpeg, err := edit.picture()
	if err != nil {
		return err
	}
	return profiles.SetRoomPicture(ctx, room.ID, jpeg)
}
