package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestTheSenderOfAFileIsToldToStayOnline(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2}
	v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a", File: "sun & sea.jpg"}}}
	if banner, _ := RoomTexts(locale.English, &v, &room); !strings.Contains(banner, "sun & sea.jpg yet. Stay online") {
		t.Errorf("the banner says %q", banner)
	}
}
