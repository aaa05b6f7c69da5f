package conversation

import (
	"testing"
	"time"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/sheetstest"
	"tertulia/ui/internal/voice"
)

func TestNoItemOfAVoiceMessageHasTheIconOfABlankDocument(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	c := &View{Downloads: &files.Downloads{Shown: &s.Shown, Voice: &voice.Recorder{}}}
	for state := range files.FileActions {
		for _, item := range c.fileItems(&chat.Message{File: &chat.File{State: state, Duration: time.Second}}) {
			if item.Icon.Name() == theme.FileIcon().Name() {
				t.Errorf("%q has no icon of its own", item.Label)
			}
		}
	}
}
