//go:build e2e

package e2e

import (
	"net/http"
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/testenv"
)

func TestTheWindowOpensAConversationToPhonesAndStopsThat(t *testing.T) {
	testenv.NeedsOwnNetwork(t)
	w := newWindow(newDesktop(t), newMember(t, "ana"), "")
	w.open("--bootstrap")
	w.write("Ana")
	w.clickOn(phrase.Continue)
	w.shows("lobby")
	w.clickOn(phrase.Invite)
	w.clickOn(phrase.ByPhone)
	address := strings.TrimSuffix(w.read("http://").Text, "#")
	web := http.Client{Timeout: toolPatience, Transport: &http.Transport{DisableKeepAlives: true}}
	answers := func() bool {
		answer, err := web.Get(address)
		if err != nil {
			return false
		}
		answer.Body.Close()
		return answer.StatusCode == http.StatusOK
	}
	eventually(t, "a page at "+address, answers)
	w.picture("phones")

	w.clickOn(phrase.PhonesEnlarge)
	w.gone(phrase.PhonesPrint)
	w.picture("wall")
	w.clickOn(address)
	w.clickOn(phrase.PhonesStop)
	w.read(phrase.PhonesStopTitle)
	w.clickOn(phrase.PhonesStop)
	w.gone(phrase.PhonesStop)
	eventually(t, "no page at "+address, func() bool { return !answers() })
	w.write("the keys are back")
	w.composes("the keys are back")
	w.close()
}
