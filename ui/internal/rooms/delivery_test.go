package rooms

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/chat"
)

func TestRoomRowShowsDeliveryStatusOfOwnLastMessage(t *testing.T) {
	open(t)
	for _, c := range []struct {
		what           string
		mine           bool
		received       int
		read           uint64
		dials, strokes int
	}{{"another's", false, 0, 1, 0, 0}, {"only here", true, 1, 0, 1, 2}, {"received", true, 2, 0, 0, 2}, {"read", true, 2, 1, 0, 4}} {
		cell := NewRoomCell(nil)
		cell.Room = chat.Room{
			Name: "lobby", State: chat.Joined, Members: 2, Readers: []chat.Reader{{Person: chat.Person{ID: "bob"}, UpTo: c.read}},
			Last: &chat.Message{Kind: chat.KindText, Text: "hello", Mine: c.mine, Received: c.received, State: chat.Final, Index: 1},
		}
		dials, strokes := 0, 0
		for _, o := range cell.Draw(fyne.NewSize(290, 60)) {
			switch o := o.(type) {
			case *canvas.Line:
				strokes++
			case *canvas.Circle:
				if o.FillColor == nil {
					dials++
				}
			}
		}
		if dials != c.dials || strokes != c.strokes {
			t.Errorf("%s: %d dials and %d strokes", c.what, dials, strokes)
		}
	}
}
