package roomtext

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestTheSenderOfAFileIsToldToStayOnline(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2}
	v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a", File: "sun & sea.jpg"}}}
	if banner, _ := RoomTexts(locale.English, &v, &room); !strings.Contains(banner, "all of sun & sea.jpg yet. Stay online") {
		t.Errorf("the banner says %q", banner)
	}
}

func TestTheBannerOfAnUploadNamesAVoiceMessageAndTheOtherPerson(t *testing.T) {
	group := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2}
	direct, mailed := group, group
	direct.Kind, direct.With.Name, mailed.Mailboxes = chat.Direct, "Noam", []chat.Mailbox{{Online: true}}
	requested := direct
	requested.Waiting = chat.Waiting{Reason: chat.WaitConsent, Members: []string{"Noam"}}
	for _, c := range []struct {
		room     chat.Room
		duration time.Duration
		want     string
	}{
		{group, time.Second, "No other member has downloaded your voice message yet."},
		{direct, time.Second, "Noam has not downloaded your voice message yet."},
		{direct, 0, "Noam has not downloaded a.ogg yet."},
		{requested, 0, "Noam has not accepted the conversation yet. Your file is downloaded after that."},
		{mailed, time.Second, "Your voice message is still being sent."},
	} {
		v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a", File: "a.ogg", Time: c.duration}}}
		if banner, _ := RoomTexts(locale.English, &v, &c.room); !strings.Contains(banner, c.want) {
			t.Errorf("the banner says %q, want %q", banner, c.want)
		}
	}
}

func TestUndeliveredWarningIsAppendedOnlyToAffectedRoomsBanner(t *testing.T) {
	v := chat.View{Warnings: []chat.Warning{
		{Kind: chat.WarnUndelivered, RoomID: "a", Members: []string{"Bob"}, Count: 2},
		{Kind: chat.WarnUpload, RoomID: "a", File: "plan.pdf"},
	}}
	const want = "\n2 disappearing messages or their files were erased without a confirmed delivery to Bob."
	banner, _ := RoomTexts(locale.English, &v, &chat.Room{ID: "a", State: chat.Joined})
	if !strings.Contains(banner, "plan.pdf") || !strings.HasSuffix(banner, want) {
		t.Errorf("the banner is %q", banner)
	}
	if other, _ := RoomTexts(locale.English, &v, &chat.Room{ID: "b", State: chat.Joined}); other != "" {
		t.Errorf("another room's banner is %q", other)
	}
}

func TestWarningsAboutMailboxesSayWhatToDo(t *testing.T) {
	for want, w := range map[string]chat.Warning{
		"No space is left at attic":                                   {Kind: chat.WarnMailboxFull},
		"It still stores messages":                                    {Kind: chat.WarnMailboxFull, OnlyFiles: true},
		"until attic can be reached":                                  {Kind: chat.WarnMailboxAway},
		"paste its new link":                                          {Kind: chat.WarnMailboxAway},
		"disk is nearly full":                                         {Kind: chat.WarnMailboxFull, Shortage: chat.ShortOfDisk},
		"until it has space. This conversation has reached its quota": {Kind: chat.WarnMailboxFull, Shortage: chat.ShortOfQuota, Enough: 1},
		"attic no longer keeps":                                       {Kind: chat.WarnMailboxDropped},
		"attic was probably restored":                                 {Kind: chat.WarnMailboxWaits},
		"until an admin repairs":                                      {Kind: chat.WarnMailboxRestored},
		"once it has connected to attic":                              {Kind: chat.WarnRestored},
	} {
		w.Members = []string{"attic"}
		if text := CauseText(locale.English, []chat.Warning{w}, ""); !strings.Contains(text, want) {
			t.Errorf("%+v reads %q", w, text)
		}
	}
}

func TestTheBannerNamesTheMailboxThatAMessageWaitsFor(t *testing.T) {
	v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a", File: "big.zip"}}}
	for want, b := range map[string]chat.Mailbox{
		"mailbox attic cannot be reached":  {Name: "attic"},
		"The computer of Ana, which holds": {Name: "attic", Keeper: "Ana"},
		"mailbox attic is full":            {Name: "attic", Online: true, Full: chat.FullForAll},
		"until the mailbox has it":         {Name: "attic", Online: true},
		"until somebody has downloaded":    {Name: "attic", Online: true, Full: chat.FullForFiles},
	} {
		room := chat.Room{
			ID: "a", State: chat.Joined, Members: 2, Online: 1, Waiting: chat.Waiting{Reason: chat.WaitNobody},
			Last: &chat.Message{Kind: chat.KindText, Mine: true, Received: 1}, Mailboxes: []chat.Mailbox{b},
		}
		if banner, _ := RoomTexts(locale.English, &v, &room); !strings.Contains(banner, want) {
			t.Errorf("with %+v it reads %q", b, banner)
		}
	}
}

func TestEveryMembersBannerNamesAStray(t *testing.T) {
	v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnStray, RoomID: "a", Members: []string{"Eve"}}}}
	for _, isAdmin := range []bool{true, false} {
		room := chat.Room{ID: "a", State: chat.Joined, Members: 3, Admin: isAdmin}
		if banner, _ := RoomTexts(locale.English, &v, &room); !strings.Contains(banner, "has let in Eve") {
			t.Errorf("with Admin %t, the banner is %q", isAdmin, banner)
		}
	}
}

func TestBannerWarnsOfARunningCopyOfTheData(t *testing.T) {
	view := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnTwin}}}
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2}
	if banner, _ := RoomTexts(locale.English, &view, &room); !strings.Contains(banner, "running elsewhere") {
		t.Errorf("the banner reads %q", banner)
	}
}

func TestARequestAwaitsItsRecipientUntilThatPersonHasItsLastMessage(t *testing.T) {
	bob := chat.Person{ID: "b0", Name: "Bob", Owner: true}
	request := chat.Room{Kind: chat.Direct, With: bob, Waiting: chat.Waiting{Reason: chat.WaitConsent}}
	for received, want := range map[int]bool{1: true, 2: false} {
		request.Last = &chat.Message{Mine: true, Received: received, Mailed: true}
		if got := AwaitsRequestTo([]chat.Room{request}, &chat.Member{People: []chat.Person{bob}}); got != want {
			t.Errorf("with %d receivers: %t", received, got)
		}
	}
}

func TestAnAbsentKeeperDoesNotHideThatAMemberIsOutOfReach(t *testing.T) {
	v := chat.View{Warnings: []chat.Warning{
		{Kind: chat.WarnMailboxAway, RoomID: "a", Members: []string{"Ana"}, Member: true},
		{Kind: chat.WarnOutOfReach, Members: []string{"Bob"}, Affects: []string{"a"}},
	}}
	banner, _ := RoomTexts(locale.English, &v, &chat.Room{ID: "a", State: chat.Joined, Members: 3})
	if !strings.Contains(banner, "Ana") || !strings.Contains(banner, "Bob") {
		t.Errorf("the banner reads %q", banner)
	}
}
