package rowview

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestFileStatusSaysAwaitedOnlyWhenNotArriving(t *testing.T) {
	for _, arriving := range []bool{false, true} {
		status := FileStatus(locale.English, &chat.File{State: chat.FileComing, Size: 9000, Here: 262, Arriving: arriving})
		if strings.Contains(status, phrase.FileAwaited) == arriving {
			t.Errorf("arriving is %t, and the row says %q", arriving, status)
		}
	}
}

func TestAGIFIsNotCalledAPhoto(t *testing.T) {
	m := &chat.Message{ID: "1", Kind: chat.KindText, File: &chat.File{Type: "image/gif"}}
	if _, text := Preview(locale.English, m); text != "GIF" || QuoteOf(locale.English, "1", m).Text != "GIF" {
		t.Errorf("it is called %q", text)
	}
}
