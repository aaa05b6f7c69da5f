package network

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/netview"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func TestMembersOfTheGraphDoNotOverlap(t *testing.T) {
	test.NewTempApp(t)
	for n := 1; n <= maxGraph; n++ {
		for _, width := range []float32{390, 430, 500, 700, 1000} {
			at, s := placeVertices(n, width), scaleOf(n)
			if len(at) != n {
				t.Fatalf("%d places for %d members", len(at), n)
			}
			for i, a := range at {
				if b := a.box; b.x < 0 || b.y < -drawtest.Slack || b.x+b.w > width || b.y+b.h > s.height+drawtest.Slack {
					t.Errorf("%d members at %v: %d is at %v, outside", n, width, i, b)
				}
				if a.face.Y-s.face/2 < a.box.y-drawtest.Slack || a.words.Y < a.box.y-drawtest.Slack || a.face.Y+s.face/2 > a.box.y+a.box.h+drawtest.Slack {
					t.Errorf("%d members: %d leaves its box: %+v", n, i, a)
				}
				for j, b := range at[:i] {
					if a.box.touches(b.box) {
						t.Errorf("%d members at %v: %d and %d overlap", n, width, i, j)
					}
				}
			}
		}
	}
}

func TestRoundTripLabelsOverlapNeitherMembersNorEachOther(t *testing.T) {
	test.NewTempApp(t)
	for n := 2; n <= maxGraph; n++ {
		at := placeVertices(n, 560)
		var ties []edge
		for i := range n {
			for j := range i {
				ties = append(ties, edge{from: j, to: i, label: "12 ms"})
			}
		}
		sizes := slices.Repeat([]fyne.Size{{Width: 42, Height: 15}}, len(ties))
		var taken []rect
		for _, a := range at {
			taken = append(taken, a.box)
		}
		placed := 0
		for i, p := range labelPlaces(ties, at, sizes) {
			if p.X != p.X {
				continue
			}
			placed++
			r := rect{p.X - sizes[i].Width/2, p.Y - sizes[i].Height/2, sizes[i].Width, sizes[i].Height}
			if touchesAny(r, taken) {
				t.Errorf("%d members: a round trip at %v covers something", n, r)
			}
			taken = append(taken, r)
		}
		if n <= 5 && placed != len(ties) {
			t.Errorf("%d members: only %d of %d round trips are shown", n, placed, len(ties))
		}
	}
}

func TestDashesSplitsLineIntoSegmentsAndGaps(t *testing.T) {
	got := dashes(fyne.NewPos(0, 0), fyne.NewPos(0, 20), 7, 5)
	want := [][2]fyne.Position{{{X: 0, Y: 0}, {X: 0, Y: 7}}, {{X: 0, Y: 12}, {X: 0, Y: 19}}}
	if len(got) != len(want) {
		t.Fatalf("dashes = %v, want %v", got, want)
	}
	for i := range want {
		for k := range 2 {
			if d := got[i][k].Subtract(want[i][k]); d.X*d.X+d.Y*d.Y > 1e-6 {
				t.Errorf("dashes = %v, want %v", got, want)
			}
		}
	}
	if got := dashes(fyne.Position{}, fyne.Position{}, 7, 5); got != nil {
		t.Errorf("a line of no length has the dashes %v", got)
	}
}

func TestWordsOfTheNetworkPageDoNotOverlap(t *testing.T) {
	test.NewTempApp(t)
	checkPages(t)
}

func checkPages(t *testing.T) {
	t.Helper()
	long := fakenode.Circle()
	long[1].Name = strings.Repeat("a long name ", 5)
	status, diverged := fakenode.SampleStatus(), fakenode.SampleStatus()
	diverged.Rooms[0].Diverged = 7
	many, crowd := fakenode.Crowd(40)
	of := func(s *chat.Status, members []chat.Member) *netview.State {
		return netview.New(kit.Lang(), &chat.Room{ID: "a", Order: chat.Leader, State: chat.Joined, Members: 5, Online: 3}, s, members, false)
	}
	pages := map[string]*netview.State{
		"asked": nil, "as it is": of(&status, fakenode.Circle()), "long names": of(&status, long), "a crowd": of(&many, crowd), "an alarm": of(&diverged, fakenode.Circle()),
	}
	for name, n := range pages {
		for _, width := range []float32{300, 460, 500, 796, 980, 1600} {
			s := &kit.Sketch{Width: width}
			p := NewPage()
			p.Net, p.detailed, p.delivery = n, true, "Your last message has reached everybody."
			p.draw(s, fakenode.Start)
			var words []fyne.CanvasObject
			for _, o := range s.Objects {
				if drawtest.WordsIn(o) != "" {
					words = append(words, o)
				}
			}
			t.Run(fmt.Sprint(name, " ", width), func(t *testing.T) { drawtest.CheckApart(t, words, fyne.NewSize(width, s.Y)) })
		}
	}
}

func TestWordsOfTheNetworkPageDoNotOverlapInPortuguese(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("system", "teal", locale.Portuguese))
	checkPages(t)
}

func TestNoEmptyCardIsDrawnWhileJoining(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("light", "teal", kit.Lang()))
	p := NewPage()
	p.Net = netview.New(kit.Lang(), &chat.Room{State: chat.Joining}, &chat.Status{}, nil, false)
	s := &kit.Sketch{Width: 600}
	p.draw(s, time.Now())
	for _, o := range s.Objects {
		if _, card := o.(*canvas.Rectangle); card {
			t.Error("a card is drawn without members")
		}
	}
}
