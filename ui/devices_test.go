package ui

import (
	"context"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/node/invite"
)

var linkCode = invite.Device{Secret: "secret", Username: "Ana"}.String()

func (n *fakeNode) Devices(context.Context) ([]chat.Device, error) {
	return []chat.Device{{Name: "desk", Self: true}, {Name: "laptop", PeerID: "p2"}}, nil
}

func (n *fakeNode) LinkCode(context.Context, string) (string, error) { return linkCode, nil }

func (n *fakeNode) LinkDevice(context.Context, string) error {
	return n.do("link", func() { n.view.Username = "Ana" })
}

func (n *fakeNode) RemoveDevice(_ context.Context, device string) error {
	return n.do("remove device "+device, func() {})
}

func TestADeviceIsRemovedAfterAQuestion(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.showDevices()
	s.until("the devices", func() bool { return strings.Contains(s.words(), "laptop") })
	s.press(textRemove)
	s.until("the question", func() bool { return strings.Contains(s.words(), textDeviceRemoveSure) })
	s.press(textRemove)
	s.until("the node is asked", func() bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		return slices.Contains(n.calls, "remove device p2")
	})
}

func TestANewDeviceTakesOnlyAWholeLinkCode(t *testing.T) {
	s := newStage(t, newFakeNode())
	s.until("the welcome", s.win.onboarding.root.Visible)
	s.win.onboarding.link.OnTapped()
	code := onTop[*entry](s)[0]
	code.SetText(linkCode[:len(linkCode)-4])
	s.press(textDeviceJoin)
	if !strings.Contains(s.words(), textDeviceCodeWrong) {
		t.Errorf("half a code: %s", s.words())
	}
	code.SetText(linkCode)
	s.press(textDeviceJoin)
	s.until("it is Ana's", func() bool { return !s.sheetOpen() && s.win.shown.view.Username == "Ana" })
}
