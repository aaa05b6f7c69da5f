package action

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
)

// FieldDescription is the ID of the field of [Set.Describe].
const FieldDescription = "description"

// Describe asks for the description of r.
func (s Set) Describe(r *chat.Room) Action {
	node := capability.Of(s.Node).RoomProfiles
	if node == nil || !mayGovern(r) {
		return Action{}
	}
	room, label := r.ID, phrase.DescriptionEdit
	if r.Description == "" {
		label = phrase.DescriptionAdd
	}
	field := Field{ID: FieldDescription, Kind: Lines, Label: s.Lang.Tr(phrase.DescriptionField), Value: r.Description}
	return Action{
		ID:    "describe",
		Label: s.Lang.Tr(label),
		Icon:  IconPrint,
		Dialog: &Dialog{
			Title: s.Lang.Tr(phrase.Description), Fields: []Field{field},
			Submit: s.submit(phrase.Save, func(ctx context.Context, v Values) (Result, error) {
				return Result{}, node.SetRoomDescription(ctx, room, v.Get(field.ID))
			}),
		},
	}
}
