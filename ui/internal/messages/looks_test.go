package messages

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
	"tertulia/node/invite"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

// byAna returns texts as one run of messages.
func byAna(texts ...string) []chat.Message {
	ms := said(texts...)
	for i := range ms {
		ms[i].Sender, ms[i].SenderID, ms[i].Mine, ms[i].Time = "Ana", "ana", false, ms[0].Time
	}
	return ms
}

func TestLongRunShowsShortSenderNameInMarginAndFullNameInTooltip(t *testing.T) {
	for name, want := range map[string]string{"Ana Li": "Ana Li", "Carla Nascimento": "Carla", "Maximiliana-Theodora": "Max"} {
		l, win := newListWindow(t)
		ms := byAna(slices.Repeat([]string{"note 1989"}, 40)...)
		for i := range ms {
			ms[i].Sender = name
		}
		l.SetRows(rowsOf(ms), false, false)
		drawtest.SavePicture(t, "run-"+want, win.Canvas().Capture())
		text := l.plate.text
		if l.plate.root.Hidden || !strings.HasPrefix(text.Text, want) || text.Position().X < 0 || text.Position().X+text.MinSize().Width > BubbleLeft {
			t.Errorf("%s is named %q at %v", name, text.Text, text.Position())
		}
		if (mouse{t, l}).move(l.plate.root.Position().AddXY(30, 35)); !l.Tip.Root.Visible() || l.Tip.Text.Text != name {
			t.Errorf("the tip of the face of %s is %q", name, l.Tip.Text.Text)
		}
	}
}

func TestDirectConversationHidesSenderNamesAndAvatars(t *testing.T) {
	l, _ := newListWindow(t)
	l.SetRows(rowview.MessageRange{Messages: byAna("one", "two"), Room: chat.Room{Kind: chat.Direct}, Now: fakenode.Start}.Rows(), false, false)
	if words := drawtest.WordsIn(l.content); strings.Contains(words, "Ana") || l.hasAvatar(2, 3) || l.Shape(1).Top.X != kit.PadEdge {
		t.Errorf("it reads %q, from %v on", words, l.Shape(1).Top.X)
	}
}

func TestMessageOfUpToThreeEmojiHasNoBubble(t *testing.T) {
	l, _ := newListWindow(t)
	l.SetRows(rowsOf(byAna("🍕", "🍕🍕🍕", "🍕🍕🍕🍕", "a 🍕")), false, false)
	for i, want := range []bool{false, false, true, true} {
		if v := l.Views[l.Rows[i+1].Key]; slices.Contains(v.Root.Objects, fyne.CanvasObject(v.ground)) != want {
			t.Errorf("%s has a bubble: %t", v.row.Body, !want)
		}
	}
}

func TestInviteLinkIsDrawnAsClickableJoinCard(t *testing.T) {
	link := invite.Link{Name: "Kitchen"}.String()
	for text, card := range map[string]bool{link: true, "come: " + link: true, "||" + link + "||": false} {
		hand, asked := answering(t, text)
		l := hand.list
		if words := drawtest.WordsIn(l.content); strings.Contains(words, "Join") != card || strings.Contains(words, "Kitchen") != card {
			t.Fatalf("%.12s reads %q", text, words)
		}
		s := l.Shape(1)
		hand.clicks(l.Views[s.row.Key].Root.Position().AddXY(s.Top.X+60, s.ChipsTop(l.Metrics)-20), 1)
		if slices.Equal(*asked, []string{"open " + link}) != card {
			t.Errorf("a click on %.12s asks for %q", text, *asked)
		}
	}
}

func TestEachBlockOfCodeIsCopiedWholeByItsButton(t *testing.T) {
	long := strings.Repeat("x++\n", 2*foldLines) + "end"
	hand, _ := answering(t, "```\nif a {\n\tb()\n}\n```\nand\n```\n"+long+"\n```")
	l := hand.list
	l.Jump(0)
	var copied []string
	l.OnCode = func(code string) { copied = append(copied, code) }
	s := l.Shape(1)
	for _, b := range s.blocks {
		hand.clicks(l.Views[s.row.Key].Root.Position().Add(s.copyCorner(b, l.Metrics)).AddXY(8, 8), 1)
	}
	if want := []string{"if a {\n\tb()\n}", long}; !slices.Equal(copied, want) {
		t.Errorf("copied %q, want %q", copied, want)
	}
}
