package settings

import (
	"testing"

	"tertulia/internal/locale/phrase"
)

func TestStoragePageTurnsCarryingOff(t *testing.T) {
	n, s := open(t)
	s.dialogs.ShowSpace()
	s.Until("the page", s.SheetOpen)
	s.Choose(phrase.CarryQuota, 4) // the last choice
	s.WaitForCalls(n, "limits", "limits {0 0 -1}")
}
