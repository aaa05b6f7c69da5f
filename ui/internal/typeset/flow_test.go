package typeset

import (
	"testing"

	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
)

// The name before a message must not turn its direction.
func TestRoomPreviewKeepsRightToLeftTextDirection(t *testing.T) {
	last := fakenode.Message(1, "Bob")
	last.Text = "שלום (הכול בסדר)?"
	who, text := rowview.Preview(locale.English, &last)
	if parts := VisualRuns(who, who+text, ""); len(parts) != 2 || parts[0].Shown() != "Bob: " || parts[1].Shown() != RightMark+last.Text {
		t.Errorf("it is drawn as %+v", parts)
	}
}
