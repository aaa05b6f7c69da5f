package ui

import (
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestLinkDeviceDialogRejectsTruncatedCode(t *testing.T) {
	s := newStage(t, fakenode.New())
	s.Until("the welcome", s.win.onboarding.Root.Visible)
	s.win.onboarding.Return.OnTapped()
	s.Press(phrase.DeviceJoin)
	code := sheetstest.OnTop[*kit.Entry](s)[0]
	code.SetText(fakenode.DeviceCode[:len(fakenode.DeviceCode)-4])
	s.Press(phrase.DeviceJoin)
	if !strings.Contains(s.Words(), "This link code is mistyped or incomplete.") {
		t.Errorf("half a code: %s", s.Words())
	}
	code.SetText(fakenode.DeviceCode)
	s.Press(phrase.DeviceJoin)
	s.Until("it is Ana's", func() bool { return !s.SheetOpen() && s.win.shown.View.Username == "Ana" })
}
