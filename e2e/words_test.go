//go:build e2e

package e2e

import (
	"slices"
	"strings"
	"testing"

	"tertulia/desktop/desktoptest"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/testenv"
)

func TestWindowFollowsDesktopThemeInvitesAndWarnsOnQuitWithUndeliveredMessage(t *testing.T) {
	testenv.NeedsOwnNetwork(t)
	w, witness := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	setTheme := desktoptest.StartXSettings(t, w.display, "Greybird")
	w.open("--bootstrap")
	w.looks("light")
	w.picture("first")
	setTheme("Greybird-dark")
	w.looks("dark")
	w.write("Ana")
	w.clickOn(phrase.Continue)
	w.shows("lobby")

	w.clickOn(phrase.Invite)
	w.read(phrase.ByLinkAbout)
	w.picture("ways")
	w.clickOn(phrase.ByNetwork)
	w.clickOn(phrase.OfferStart)
	w.read(phrase.OfferStop)
	if r, _ := w.room("lobby"); !r.Settings.Nearby {
		t.Error("the room is not visible on the network")
	}
	w.clickOn(phrase.Done)
	setTheme("Greybird")
	w.clickOn(phrase.Invite)
	w.clickOn(phrase.ByPhone)
	w.read("http://")
	w.clickOn(phrase.Close)
	w.read(phrase.PhonesOpen)
	w.clickOn(phrase.Invite)
	w.clickOn(phrase.ByLink)
	w.read("tertulia:")
	w.read("It works") // this line loads last, and moves everything below it
	w.still()
	w.clickOn(phrase.CopyLink)
	w.read(phrase.Copied)
	w.keys("Escape", "ctrl+v")
	var invite string
	eventually(t, "an invite in the composer", func() bool {
		s := w.state()
		invite = s.Rooms[s.Room].Draft
		return strings.HasPrefix(invite, "tertulia:")
	})
	witness.up("--join", invite)
	witness.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	w.read("2 online")

	witness.kill()
	w.gone("2 online")
	w.keys("ctrl+a")
	w.write("for later")
	w.clickOn(phrase.Send)
	w.read(phrase.AwaitsDelivery)
	w.keys("ctrl+q")
	w.read("“lobby”")
	w.picture("question")
	w.clickOn(phrase.StayOpen)
	w.gone(phrase.QuitEarly)
	witness.up()
	witness.has("lobby", "for later")
	w.clickOn(phrase.Network)
	w.read(phrase.LastToAll)
	w.picture("network")
	w.clickOn(phrase.Details)
	w.read(phrase.EveryOrder)
	w.keys("ctrl+q")
	w.ends()
}

// looks waits until the window is "light" or "dark".
func (w *window) looks(look string) {
	w.screen.t.Helper()
	eventually(w.screen.t, "a "+look+" window", func() bool {
		picture := w.grab()
		slices.Sort(picture)
		return len(picture) > 0 && picture[len(picture)/2] > 127 == (look == "light")
	})
}
