package node

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
)

func TestOnlyAdministratorsGiveARoomAPictureAndADescription(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _, _ := mailboxOfTwo(t, false)
		ctx, id := t.Context(), ana.state(lobby).ID
		has := func(r *rig, description string, side int) {
			t.Helper()
			r.until("it has the profile", func() bool { return r.state(lobby).Description == description && r.sideOf(id) == side })
		}
		wantCode(t, bob.SetRoomDescription(ctx, lobby, "mine"), chat.CodeForbidden)
		wantCode(t, ana.SetRoomDescription(ctx, lobby, strings.Repeat("é", chat.MaxDescriptionRunes+1)), chat.CodeInvalid)
		wantCode(t, ana.SetRoomPicture(ctx, lobby, []byte("<svg/>")), chat.CodeInvalid)
		noError(t, ana.SetRoomDescription(ctx, lobby, "old"))
		noError(t, ana.SetRoomDescription(ctx, lobby, " Rules:\nbe kind "))
		noError(t, ana.SetRoomPicture(ctx, lobby, square(t, 64)))
		has(bob, "Rules:\nbe kind", 64)

		// A client of an administrator's node gives an ordinary message, without a text, the client id of a change.
		file := must(ana.AddFile(ctx, "a.txt", strings.NewReader("a"), chat.FileOptions{}))(t)
		must(ana.Send(ctx, chat.Draft{Room: lobby, File: file, ClientID: ordering.ClientRoomProfile + chat.RoomDescription + "/1"}))(t)

		// A modified program writes the line without being an administrator.
		name := must(bob.people.Person(ctx, ""))(t)
		forged := bob.inner().StampedEntry(must(bob.people.ClientKey(ctx, name))(t), ordering.LinePortrait,
			ordering.ClientRoomProfile+chat.RoomDescription+"/1", ordering.Payload{Name: name, Text: "forged"})
		noError(t, bob.inner().WriteAndWait(ctx, forged))
		ana.untilShown(bob.say("after").ID)
		ana.promote(bob)
		ana.stop()
		ana = ana.again()
		has(ana, "Rules:\nbe kind", 64)

		bob.until("it is an administrator", func() bool { return bob.state(lobby).Admin })
		noError(t, bob.SetRoomDescription(ctx, lobby, "new"))
		noError(t, bob.SetRoomPicture(ctx, lobby, nil))
		has(ana, "new", 0)
		var changes []string
		for _, m := range must(ana.Page(ctx, chat.PageQuery{Room: lobby}))(t).Messages {
			if m.Kind == chat.KindPortrait {
				changes = append(changes, m.Change.New)
			}
		}
		if got := strings.Join(changes, " "); got != "description description picture description picture" {
			t.Errorf("the history has lines for %q", got)
		}
		if unread := ana.state(lobby).Unread; unread != 1 {
			t.Errorf("%d messages are unread", unread)
		}
	})
}

func TestAPhoneSeesTheProfileOfItsRoomOnlyAndCannotChangeIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "n1")[0]
		other := ana.create("board").ID
		noError(t, ana.SetRoomPicture(t.Context(), other, square(t, 64)))
		noError(t, ana.SetRoomPicture(t.Context(), lobby, square(t, 64)))
		kim := ana.visit(passOf(ana.openPhones(), 1, "Kim"))
		if ana.SetRoomDescription(kim.ctx, lobby, "Kim's") == nil || ana.SetRoomPicture(kim.ctx, lobby, nil) == nil {
			t.Error("a phone has changed the profile")
		}
		if listed := must(ana.View(kim.ctx))(t).Portraits; len(listed) != 1 || listed[0].Person != ana.state(lobby).ID {
			t.Errorf("the phone sees the pictures %v", listed)
		}
		_, err := ana.Portrait(kim.ctx, other)
		wantCode(t, err, chat.CodeNotFound)
	})
}
