package roomtext

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestUndeliveredStateAndBannerForEachRoomSituation(t *testing.T) {
	for _, c := range []struct {
		name        string
		change      func(*chat.View, *chat.Room)
		undelivered bool
		details     string
		banner      string
	}{
		{"a group", func(*chat.View, *chat.Room) {}, true, "Nobody else is connected. Keep Tertulia open", ""},
		{"a direct conversation", func(_ *chat.View, r *chat.Room) { r.Kind, r.Waiting.Reason = chat.Direct, "" }, true, "Bob is not connected. Keep Tertulia open", ""},
		{"on its way to one person", func(_ *chat.View, r *chat.Room) { r.Kind, r.Waiting.Reason, r.Online = chat.Direct, "", 2 }, true, "", ""},
		{"a request", func(_ *chat.View, r *chat.Room) {
			r.Kind, r.Members, r.Waiting.Reason = chat.Direct, 1, chat.WaitConsent
		}, true, "Bob gets your request and your messages once you are connected, unless they refused", ""},
		{"no network", func(v *chat.View, r *chat.Room) {
			r.Kind, r.Waiting.Reason, v.Warnings = chat.Direct, "", []chat.Warning{{Kind: chat.WarnNoNetwork}}
		}, true, "Bob is not connected", "not connected to a network. Keep Tertulia open"},
		{"on its way", func(_ *chat.View, r *chat.Room) { r.Online, r.Waiting.Reason = 2, "" }, true, "", ""},
		{"a file on its way", func(v *chat.View, r *chat.Room) {
			r.Last.Received, r.UndeliveredFiles, v.Warnings = 2, 1, []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a"}}
			r.Online, r.Waiting.Reason = 2, ""
		}, true, "", "with Tertulia open"},
		{"a file that nobody is online to fetch", func(v *chat.View, r *chat.Room) {
			r.Last.Received, r.UndeliveredFiles, v.Warnings = 2, 1, []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a"}}
		}, true, "Nobody else is connected", ""},
		{"the search is off", func(v *chat.View, _ *chat.Room) { v.Internet = chat.InternetOff }, true, "Nobody else is connected", ""},
		{"the network blocks the search", func(v *chat.View, _ *chat.Room) { v.Internet = chat.InternetBlocked }, true, "Nobody else is connected", "This network blocks"},
		{"a file before a delivered text", func(_ *chat.View, r *chat.Room) { r.Last.Received, r.UndeliveredFiles = 2, 1 }, true, "Nobody else is connected", ""},
		{"a file at a linked device", func(_ *chat.View, r *chat.Room) { r.Last.File = &chat.File{State: chat.FileElsewhere} }, false, "", ""},
		{"a phone wrote last", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Origin: "here", State: chat.Tentative} }, true, "", ""},
		{"another member wrote last", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Origin: "there", State: chat.Tentative} }, false, "", ""},
		{"only own computers are on", func(_ *chat.View, r *chat.Room) { r.Waiting.Reason = chat.WaitReturn }, true, "Nobody else", ""},
		{"one member has it", func(_ *chat.View, r *chat.Room) { r.Last.Received = 2 }, false, "", ""},
		{"notes", func(_ *chat.View, r *chat.Room) { r.Kind, r.Members, r.Waiting.Reason = chat.Notes, 1, "" }, false, "", ""},
		{"alone", func(_ *chat.View, r *chat.Room) { r.Members, r.Waiting.Reason = 1, chat.WaitAlone }, false, "", ""},
		{"removed", func(_ *chat.View, r *chat.Room) { r.Waiting.Reason = chat.WaitRemoved }, false, "", ""},
		{"a removal made here", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Kind: chat.KindRemoved, Received: 1} }, true, "your last change", ""},
		{"another's removal", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Kind: chat.KindRemoved} }, false, "", ""},
		{"empty", func(_ *chat.View, r *chat.Room) { r.Last = nil }, false, "", ""},
	} {
		v := chat.View{NodeID: "here", Rooms: []chat.Room{{
			ID: "a", Name: "Bob", State: chat.Joined, Members: 2, Online: 1, Waiting: chat.Waiting{Reason: chat.WaitNobody},
			Last: &chat.Message{Kind: chat.KindText, Mine: true, Received: 1},
		}}}
		c.change(&v, &v.Rooms[0])
		if got := len(Undelivered(&v)) > 0; got != c.undelivered {
			t.Errorf("%s: undelivered = %t", c.name, got)
		}
		if got := DeliveryText(locale.English, &v.Rooms[0]); !strings.Contains(got, c.details) || c.details == "" && got != "" {
			t.Errorf("%s: the details are %q, want %q", c.name, got, c.details)
		}
		subtitle := RemotePhones{}.Subtitle(locale.English, &v.Rooms[0])
		if strings.HasSuffix(subtitle, " · waiting to deliver") != (c.details != "") {
			t.Errorf("%s: the subtitle is %q", c.name, subtitle)
		}
		if got, _ := RoomTexts(locale.English, &v, &v.Rooms[0]); !strings.Contains(got, c.banner) || c.banner == "" && got != "" {
			t.Errorf("%s: the banner says %q, want %q", c.name, got, c.banner)
		}
	}
}
