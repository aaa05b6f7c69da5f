package ui

import (
	"slices"
	"strings"
	"testing"

	"tertulia/internal/fakenode"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

func TestADeviceIsRemovedAfterAQuestion(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.settings.ShowDevices()
	s.until("the devices", func() bool { return strings.Contains(s.words(), "laptop") })
	s.press(phrase.Remove)
	s.until("the question", func() bool { return strings.Contains(s.words(), phrase.DeviceRemoveSure) })
	s.press(phrase.Remove)
	s.until("the node is asked", func() bool {
		n.Mu.Lock()
		defer n.Mu.Unlock()
		return slices.Contains(n.Calls, "remove device p2")
	})
}

func TestANewDeviceTakesOnlyAWholeLinkCode(t *testing.T) {
	s := newStage(t, fakenode.New())
	s.until("the welcome", s.win.onboarding.Root.Visible)
	s.win.onboarding.Link.OnTapped()
	code := onTop[*kit.Entry](s)[0]
	code.SetText(fakenode.DeviceCode[:len(fakenode.DeviceCode)-4])
	s.press(phrase.DeviceJoin)
	if !strings.Contains(s.words(), phrase.DeviceCodeWrong) {
		t.Errorf("half a code: %s", s.words())
	}
	code.SetText(fakenode.DeviceCode)
	s.press(phrase.DeviceJoin)
	s.until("it is Ana's", func() bool { return !s.sheetOpen() && s.win.shown.View.Username == "Ana" })
}
