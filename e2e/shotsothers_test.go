//go:build e2e

package e2e

import (
	"fmt"
	"time"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// shoot takes the pictures of what there is beside the main views.
type shoot struct {
	*window
	studio *studio
	dress  dress
}

func (s *studio) others(w *window, d dress) {
	o := shoot{w, s, d}
	o.ofTheRoom()
	o.ofTheList()
	o.ofMessages()
	w.strike("Prior", "Prior")
	o.take("merge")
	w.clickOn(roomGarden)
	o.take("unread")
	w.network()
	w.strike("Return")
	o.take("leader-network")
}

func (o shoot) take(name string) {
	time.Sleep(shotAnswer)
	o.studio.shot(o.window, wide, fmt.Sprintf("%s_%s_other-%s", o.dress, wide.name, name))
}

// view takes a picture after a click on each of some phrases, and leaves by so many presses of Escape.
func (o shoot) view(name string, escapes int, phrases ...string) {
	for _, p := range phrases {
		text := locale.Match(o.dress.language).Tr(p)
		o.read(text)
		time.Sleep(shotStart) // until the sheet has its size
		o.clickOn(text)
	}
	o.take(name)
	for range escapes {
		o.strike("Escape")
	}
}

func (o shoot) ofTheRoom() {
	o.view("menu", 0, phrase.More)
	o.view("about-room", 0, phrase.About)
	o.view("about-room-more", 1, phrase.Advanced)
	o.view("members", 1, phrase.More, phrase.Members)
	o.view("invite", 0, phrase.Invite)
	o.view("invite-link", 1, phrase.ByLink)
	o.view("phones", 0, phrase.Invite, phrase.ByPhone)
	o.view("phones-wall", 2, phrase.PhonesEnlarge)
	o.view("pins", 1, phrase.AllPins)
	o.view("phone-mine", 1, phrase.Settings, phrase.MyPhoneUse)
	o.view("settings-top", 0, phrase.Settings)
	o.strike("End")
	o.view("about", 1, phrase.AboutProgram)
}

func (o shoot) ofTheList() {
	o.view("new", 1, phrase.NewRoom)
	o.view("join", 1, phrase.Join)
	o.press(roomGarden, rightButton)
	o.view("room-menu", 1)
	o.strike("ctrl+k")
	o.write("br")
	o.view("switcher", 1)
	o.strike("ctrl+f")
	o.write("harbour")
	time.Sleep(shotAnswer)
	o.strike("Return")
	o.view("search", 1)
}

func (o shoot) ofMessages() {
	const caption = "The hills behind"
	at := o.read(caption)
	o.do("mousemove", "--window", o.id, fmt.Sprint(at.X), fmt.Sprint(at.Y))
	o.view("reactions", 0)
	o.press(caption, rightButton)
	o.view("message-menu", 0)
	o.view("info", 1, phrase.Info)
	o.press(caption, rightButton)
	o.view("forward", 1, phrase.Forward)
	o.view("person", 0, phrase.More, phrase.Members, "Clara")
	o.view("compare", 3, phrase.Compare)
}
