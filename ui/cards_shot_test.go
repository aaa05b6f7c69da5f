package ui

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func TestCardsAndTheirSheetsFitASmallWindow(t *testing.T) {
	poll := cardOf(chat.CardPoll, "Where do we go for lunch on Friday?", "The soup place at the corner", "Salad", "Pizza")
	poll.Chair, poll.Voted, poll.Items[0].Count, poll.Items[0].Chosen, poll.Items[1].Count = true, 3, 2, true, 1
	poll.Items[0].People = []chat.Person{{Name: "Ana"}, {Name: "Bruno"}}
	speakers := cardOf(chat.CardSpeakers, "The budget", "Bruno", "Kim", "Leo")
	speakers.Chair, speakers.Seconds, speakers.Items[0].Now, speakers.Items[0].Time = true, 120, true, time.Now()
	questions := cardOf(chat.CardQuestions, "Ask the board", "When is the roof mended?", "Who pays?")
	questions.Items[0].Count, questions.Items[0].Chosen = 12, true
	s := newMeeting(t, questions, poll, speakers)
	c := s.win.win.Canvas()
	picture := func(name string) {
		if b := cmp.Or(s.Button("Close"), s.Button("Create")); b != nil && s.win.app.Driver().AbsolutePositionForObject(b).Y+b.Size().Height > c.Size().Height {
			t.Errorf("%s: the button is below the window", name)
		}
		if os.Getenv("TERTULIA_SHOTS") != "" {
			drawtest.SavePicture(t, "cards-"+name, c.Capture())
		}
		for s.SheetOpen() {
			c.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape})
		}
	}
	for look, size := range map[string]fyne.Size{"light": {Width: 1000, Height: 900}, "dark": {Width: 600, Height: 360}} {
		s.win.app.Settings().SetTheme(kit.NewTheme(look, "teal", kit.Lang()))
		s.win.win.Resize(size)
		if words := drawtest.WordsIn(s.win.room.List); !strings.Contains(words, "Call Kim") {
			t.Errorf("%s: the list shows %q", look, words)
		}
		picture(look)
		s.win.room.Cards.ShowOpen()
		picture(look + "-open")
		for _, i := range []int{0, 1, 4} {
			s.form(i)
			picture(fmt.Sprint(look, "-form", i))
		}
	}
}
