package ui

import (
	"context"
	"fmt"
	"testing"

	"tertulia/chat"
)

func (n *fakeNode) Space(_ context.Context) (chat.Space, error) {
	return chat.Space{Rooms: []chat.RoomSpace{{ID: "a", Name: "Book circle", Files: 5 << 20}, {ID: "z", Name: "Choir", Left: true}}}, nil
}

func (n *fakeNode) ClearFiles(_ context.Context, what chat.Clearing) (chat.Cleared, error) {
	var c chat.Cleared
	if !what.Force {
		c.Files, c.Kept = 1, 2
	}
	return c, n.do(fmt.Sprint("clear ", what), func() {})
}

func (n *fakeNode) SetFileLimits(_ context.Context, l chat.FileLimits) (chat.Cleared, error) {
	return chat.Cleared{}, n.do(fmt.Sprint("limits ", l), func() {})
}

func (n *fakeNode) DeleteRoom(_ context.Context, room string, force bool) error {
	if !force {
		return chat.Errorf(chat.CodeConflict, "Nobody was online.")
	}
	return n.do("delete room "+room, func() {})
}

func TestTheStoragePageAsksBeforeTheOnlyCopyGoes(t *testing.T) {
	n, s := inRooms(t)
	asks := func() bool { return s.reads(textSpaceOnly) }
	s.win.dialogs.showSpace()
	s.until("the page", s.sheetOpen)
	s.press(textSpaceClear)
	s.press(textCancel) // clears nothing
	s.press(textSpaceClear)
	s.press(textSpaceClear)
	s.until("a question", func() bool { return asks() && s.reads(textSpaceRest) && s.button(textSpaceKeep) != nil })
	s.said(n, "clear", "clear {a  false}")
	s.press(textSpaceAnyway)
	s.said(n, "clear", "clear {a  false}", "clear {a  true}")
	s.press(textDelete)
	s.press(textDelete)
	s.until("a second question", asks)
	s.press(textSpaceAnyway)
	s.said(n, "delete room", "delete room z")
}
