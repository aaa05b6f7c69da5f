package use

import (
	"bytes"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestRoomsCalledResolvesNameIDOrDefaultRoom(t *testing.T) {
	lobby, second := chat.Room{ID: "aaaaaa1", Name: "lobby"}, chat.Room{ID: "aaaaaa2", Name: "lobby"}
	failed := chat.Room{ID: "ffffff1", Name: "lobby", State: chat.Failed}
	club := chat.Room{ID: "cccccc1", Name: "club"}
	for _, c := range []struct {
		rooms []chat.Room
		ref   string
		want  string // ids
	}{
		{[]chat.Room{club}, "", "cccccc1"},
		{[]chat.Room{club, lobby}, "", "aaaaaa1"},
		{[]chat.Room{club, lobby, second}, "", "aaaaaa1 aaaaaa2"},
		{[]chat.Room{club, {ID: "dddddd1", Name: "x"}}, "", "cccccc1 dddddd1"},
		{[]chat.Room{failed, club}, "", "cccccc1"},
		{[]chat.Room{failed, lobby}, "lobby", "aaaaaa1"},
		{[]chat.Room{failed}, "lobby", "ffffff1"},
		{[]chat.Room{club, lobby, second}, "lobby", "aaaaaa1 aaaaaa2"},
		{[]chat.Room{club, lobby, second}, "AAAAAA2", "aaaaaa2"},
		{[]chat.Room{club, lobby, second}, "cccc", ""},
		{nil, "", ""},
	} {
		var ids []string
		for _, r := range roomsCalled(c.rooms, c.ref) {
			ids = append(ids, r.ID)
		}
		if got := strings.Join(ids, " "); got != c.want {
			t.Errorf("%q of %v is %s, want %s", c.ref, c.rooms, got, c.want)
		}
	}
}

func TestAmbiguousRoomNamePromptsUserToChoose(t *testing.T) {
	rooms := []chat.Room{{ID: "aaaaaaaaaaaa1", Name: "lobby", Members: 1}, {ID: "bbbbbbbbbbbb1", Name: "lobby", Members: 3}}
	for answers, want := range map[string]string{"\n": "bbbbbbbbbbbb1", "2\n": "aaaaaaaaaaaa1", "9\nx\n1\n": "bbbbbbbbbbbb1", "": ""} {
		in := strings.NewReader(answers + "hello\n")
		if want == "" {
			in = strings.NewReader("")
		}
		var out bytes.Buffer
		id, err := askRoom(t.Context(), in, &out, rooms)
		if id != want || (want == "") != (err != nil) {
			t.Errorf("%q chose %q, %v", answers, id, err)
		}
		if want != "" && in.Len() != len("hello\n") {
			t.Errorf("%q: %d bytes are left for the conversation", answers, in.Len())
		}
	}
}
