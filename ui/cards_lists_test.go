package ui

import (
	"reflect"
	"testing"

	"tertulia/chat"
)

func TestListCardFormFieldsDependOnCardType(t *testing.T) {
	s := newMeeting(t)
	if s.form(2); !s.Reads("you call them. Everybody sees") || s.Reads("Do not show names") {
		t.Errorf("the form of speakers says %q", s.Words())
	}
	s.Press("Cancel")
	s.form(3)
	if s.tick("Do not show names", 0); !s.Reads("record who asked") {
		t.Errorf("the form of questions says %q", s.Words())
	}
	s.Press("Create")
	want := chat.CardSpec{Type: chat.CardQuestions, Title: "Your questions", Language: "en", HideNames: true}
	if got := *s.sent().Card; !reflect.DeepEqual(got, want) {
		t.Errorf("opened %+v, want %+v", got, want)
	}
}
