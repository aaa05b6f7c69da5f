package kit

import (
	"testing"

	"fyne.io/fyne/v2/test"
)

func TestPostIsIgnoredAfterStopPosting(t *testing.T) {
	test.NewTempApp(t)
	defer quitting.Store(false)
	ran := 0
	Post(func() { ran++ })
	StopPosting()
	if Post(func() { ran++ }); ran != 1 {
		t.Errorf("%d functions ran", ran)
	}
}
