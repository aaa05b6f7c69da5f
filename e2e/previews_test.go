//go:build e2e

package e2e

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/testenv"
)

const seedSwap = "http://" + testenv.PublicHost + "/swap"

// previewedSite is a web site with one page and its picture.
type previewedSite struct {
	photo    string
	requests atomic.Int32
}

func (s *previewedSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.requests.Add(1); r.URL.Path == "/photo" {
		http.ServeFile(w, r, s.photo)
		return
	}
	io.WriteString(w, `<html><title>Seed swap &lt;b&gt;</title><meta name="description" content="Bring envelopes"><meta property="og:image" content="/photo">`)
}

// message waits until the lobby has a message with a text that satisfies so.
func (m *member) message(text string, so func(*chat.Message) bool) (found chat.Message) {
	m.t.Helper()
	c := m.client()
	eventually(m.t, m.name+" has "+text, func() bool {
		page, _ := c.Page(m.t.Context(), chat.PageQuery{Room: "lobby"})
		for _, found = range page.Messages {
			if found.Text == text && so(&found) {
				return true
			}
		}
		return false
	})
	return found
}

func hasSeedSwap(m *chat.Message) bool {
	p := m.LinkPreview
	return p != nil && p.Title == "Seed swap <b>" && p.Description == "Bring envelopes" && picture.IsPortrait(p.Picture)
}

func TestALinkGetsAPreviewAndItsRepliesAreListedWithTheMouse(t *testing.T) {
	site := &previewedSite{photo: sunset(t)}
	testenv.ServePublic(t, site)
	w, witness := lobbyWithWitness(t)
	w.write(seedSwap)
	if w.read(phrase.LinkPreviewsYes); site.requests.Load() > 0 {
		t.Error("the site was contacted before the answer")
	}
	w.clickOn(phrase.LinkPreviewsYes)
	w.read("Bring envelopes")
	w.picture("composing")
	w.clickOn(phrase.Send)
	sent := witness.message(seedSwap, hasSeedSwap)
	if !strings.Contains(witness.command("history", "--json"), `"link_preview":{"url":"`+seedSwap) || site.requests.Load() != 2 {
		t.Errorf("the history lacks the preview, or the site had %d requests", site.requests.Load())
	}
	w.write(seedSwap + "/plain")
	w.read(phrase.LinkPreviewRemove)
	w.gone(phrase.LinkPreviewLoading)
	w.clickOn(phrase.LinkPreviewRemove)
	w.gone(phrase.LinkPreviewRemove)
	w.clickOn(phrase.Send)
	witness.message(seedSwap+"/plain", func(m *chat.Message) bool { return m.LinkPreview == nil })

	bruno := witness.attach("Bruno")
	bruno.order(map[string]string{"text": "I have beans", "reply_to": sent.ID})
	w.read("1 reply")
	bruno.order(map[string]string{"text": "And peas", "reply_to": sent.ID})
	w.read("2 replies")
	w.picture("counted")
	w.opens("the replies", func() { w.clickOn("2 replies") })
	w.read("I have beans")
	w.picture("replies")
	w.clickOn(phrase.Reply)
	w.read(phrase.CancelReply)
	w.write("Thanks")
	w.clickOn(phrase.Send)
	witness.message(seedSwap, func(m *chat.Message) bool { return m.Replies == 3 })
	w.close()
}

func TestAConversationGetsADescriptionAndAPictureWithTheMouse(t *testing.T) {
	w, witness := lobbyWithWitness(t)
	photo, err := os.ReadFile(sunset(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(w.home, "sunset.jpg"), photo, 0o600))
	info := func() { w.opens("the conversation info", func() { w.choose(phrase.More, leftButton, phrase.About) }) }
	info()
	w.read(phrase.EditRoom)
	w.still()
	w.clickOn(phrase.EditRoom)
	w.read(phrase.PictureChoose)
	w.keys("Tab")
	w.write("We meet on Sundays")
	w.clickOn(phrase.PictureChoose)
	w.clickOn("sunset")
	w.read("Drag the picture")
	w.still()
	w.picture("form")
	w.clickOn(phrase.Save)
	room, _ := w.room("lobby")
	c := witness.client()
	hasPicture := func() bool {
		jpeg, _ := c.Portrait(t.Context(), room.ID)
		return jpeg != nil
	}
	eventually(t, "the witness has the description and the picture", func() bool {
		return hasPicture() && strings.TrimSpace(witness.command("rooms", "describe", "lobby")) == "We meet on Sundays"
	})
	w.gone(phrase.PictureChoose)

	info()
	w.read("We meet on Sundays")
	w.still()
	w.clickOn(phrase.EditRoom)
	w.read(phrase.Remove)
	w.still()
	w.clickOn(phrase.Remove)
	w.clickOn(phrase.Save)
	eventually(t, "the picture is gone", func() bool { return !hasPicture() })
	w.gone(phrase.PictureChoose)
	w.still()
	w.close()
}

func TestTheOwnersPageMakesAPreviewAndAPhoneShowsItWithRepliesAndTheDescription(t *testing.T) {
	s := newStudy(t)
	site := &previewedSite{photo: sunset(t)}
	s.host.ip("route", "add", "local", testenv.PublicHost, "dev", "lo")
	server := &http.Server{Handler: site}
	go server.Serve(listenIn(t, s.host.namespace, ":80"))
	t.Cleanup(func() { server.Close() })

	s.do("fill", named("textbox", phrase.Write), seedSwap)
	if s.sees(button(phrase.LinkPreviewsYes)); site.requests.Load() > 0 {
		t.Error("the site was contacted before the answer")
	}
	s.picture("question")
	s.taps(button(phrase.LinkPreviewsYes))
	s.sees(button(phrase.LinkPreviewRemove))
	s.taps(button(phrase.Send))
	sent := s.bruno.message(seedSwap, hasSeedSwap)
	s.his.order(map[string]string{"text": "I have beans", "reply_to": sent.ID})
	s.host.command("rooms", "describe", "lobby", "We meet on <i>Sundays</i>")
	s.host.command("rooms", "picture", "lobby", site.photo)

	bia := s.hall.joins(s.hall.address, "Bia")
	bia.sees(saying("link", "Seed swap <b>"))
	bia.do("holds", `document.querySelector(".site img")?.naturalWidth > 0 && document.querySelector("header .face img")?.naturalWidth > 0`)
	bia.isAccessible("a link preview")
	bia.picture("preview")
	bia.taps(button("1 reply"))
	bia.picture("replies")
	bia.taps(openDialog.with(saying("button", "I have beans")))
	bia.writes(seedSwap + "/hers")
	s.bruno.message(seedSwap+"/hers", func(m *chat.Message) bool { return m.LinkPreview == nil })
	bia.taps(button("Menu"), button(phrase.Members))
	bia.sees(wording("We meet on <i>Sundays</i>"))
	bia.picture("description")
	if site.requests.Load() != 2 {
		t.Errorf("the site had %d requests", site.requests.Load())
	}
}

func TestTheNodeOfAReleaseSkipsPreviewsAndProfilesAndShowsThemAfterItsUpgrade(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		ana, old := newMember(t, "ana"), newMember(t, "old").with(release)
		old.up("--join", ana.up("--bootstrap").Invite)
		photo, err := os.ReadFile(sunset(t))
		must(t, err)
		jpeg, err := picture.Portrait(bytes.NewReader(photo))
		must(t, err)
		ana.command("rooms", "describe", "lobby", "We meet on Sundays")
		preview := &chat.LinkPreview{URL: seedSwap, Title: "Seed swap <b>", Description: "Bring envelopes", Picture: jpeg}
		_, err = ana.client().Send(t.Context(), chat.Draft{Room: "lobby", Username: "Ana", Text: seedSwap, LinkPreview: preview})
		must(t, err)
		old.settles("lobby", seedSwap)
		if history := old.command("history", "lobby"); strings.Contains(history, "Sundays") || strings.Contains(history, "newer version") {
			t.Errorf("the release shows:\n%s", history)
		}
		old.refusedNothing()
		old.stop()
		upgraded := old.with("")
		upgraded.up()
		upgraded.message(seedSwap, hasSeedSwap)
		eventually(t, "the description is there", func() bool { return strings.Contains(upgraded.command("rooms", "describe", "lobby"), "Sundays") })
	})
}
