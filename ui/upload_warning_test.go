package ui

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestTheSenderOfAFileIsToldToStayOnline(t *testing.T) {
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2}
	v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a", File: "sun & sea.jpg"}}}
	if banner, _ := roomTexts(&v, &room); !strings.Contains(banner, "sun & sea.jpg yet. Stay online") {
		t.Errorf("the banner says %q", banner)
	}
}

func TestAFileWaitsForAMemberOnlyWhileNoneSendsIt(t *testing.T) {
	for _, arriving := range []bool{false, true} {
		status := fileStatus(&chat.File{State: chat.FileComing, Size: 9000, Arriving: arriving})
		if strings.Contains(status, tr(textFileAwaited)) == arriving {
			t.Errorf("arriving is %t, and the row says %q", arriving, status)
		}
	}
}
