package rooms

import (
	"slices"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
)

func TestDisappearingTimerDialogShowsCaveatsAndSavesChoice(t *testing.T) {
	n, s := open(t)
	s.Host.Actor = fakenode.WithTimers{Node: n}
	s.dialogs.ShowRoom(*s.Room("a"))
	s.Until("the sheet", s.SheetOpen)
	s.Press(phrase.Timer)
	s.Until("the limits are shown", func() bool { return s.SheetOpen() && s.Reads(kit.Tr(phrase.TimerCannot)) })
	s.Press("After 1 day")
	s.Press(phrase.Save)
	s.Until("it is saved", func() bool { return slices.Equal(n.CallsWithPrefix("timer"), []string{"timer of a: 24h0m0s"}) })
}
