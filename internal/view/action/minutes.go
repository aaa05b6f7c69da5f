package action

import (
	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

// FieldTitle is the ID of the first field of [Set.MinutesForm].
const FieldTitle = "title"

// MinutesForm returns the fields and the notes of a form that opens minutes. The fields begin with the values of before.
func (s Set) MinutesForm(before *chat.CardSpec) *Dialog {
	f := cardForms{Set: s}
	return &Dialog{
		Fields: []Field{
			f.field(FieldTitle, Text, phrase.MeetTitle, before.Title),
			f.field("place", Text, phrase.MeetPlace, before.Place),
			f.field("chair", Text, phrase.MeetChair, before.ChairName),
			f.field("secretary", Text, phrase.MeetSecretary, before.Secretary),
			f.check("conversation", phrase.MeetConversation, before.Conversation),
		},
		Notes: []string{f.tr(phrase.MeetEvidence)},
	}
}

// FillMinutes copies the values of a [Set.MinutesForm] into spec.
func FillMinutes(spec *chat.CardSpec, v Values) {
	spec.Title = v.Get(FieldTitle)
	spec.Place = v.Get("place")
	spec.ChairName = v.Get("chair")
	spec.Secretary = v.Get("secretary")
	spec.Conversation = v.Get("conversation") == Checked
}
