//go:build e2e

package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/locale/phrase"
	"tertulia/ui"
)

// finding has a window and Bruno's node. Both are in the lobby.
type finding struct {
	t     *testing.T
	w     *window
	bruno *client.Client
}

func (f *finding) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *finding) says(d chat.Draft) string {
	f.t.Helper()
	d.Username = "Bruno"
	sent, err := f.bruno.Send(f.t.Context(), d)
	f.must(err)
	return sent.ID
}

// has waits until Bruno has a message in a room.
func (f *finding) has(room, what string, is func(chat.Message) bool) (found chat.Message) {
	f.t.Helper()
	eventually(f.t, "Bruno has "+what, func() bool {
		page, _ := f.bruno.Page(f.t.Context(), chat.PageQuery{Room: room, Limit: 10})
		i := slices.IndexFunc(page.Messages, is)
		if i >= 0 {
			found = page.Messages[i]
		}
		return i >= 0
	})
	return found
}

// lobby waits until the lobby is in some state at the window's node.
func (f *finding) lobby(what string, is func(chat.Room) bool) {
	f.t.Helper()
	eventually(f.t, "the lobby is "+what, func() bool {
		r, ok := f.w.room("lobby")
		return ok && is(r)
	})
}

// clickLast clicks on the last of the places where a text stands.
func (f *finding) clickLast(text, button string) {
	f.t.Helper()
	var at ui.Word
	eventually(f.t, text+" in the window", func() bool {
		for _, word := range f.w.words() {
			if word.Text == text {
				at = word
			}
		}
		return at.Text != ""
	})
	f.w.do("mousemove", "--window", f.w.id, fmt.Sprint(at.X), fmt.Sprint(at.Y), "click", button)
}

func TestWindowSearchesMessagesAndPeopleAndOrdersConversations(t *testing.T) {
	t.Parallel()
	other := newMember(t, "n1")
	f := &finding{t: t, w: newWindow(newDesktop(t), newMember(t, "ana"), "")}
	f.w.open("--join", other.up("--bootstrap").Invite)
	var err error
	f.bruno, err = client.Local(other.dir)
	f.must(err)
	t.Cleanup(f.bruno.Close)
	f.must(f.bruno.SetUsername(t.Context(), "Bruno"))
	f.w.introduce("Ana")
	f.w.shows("lobby")
	f.searches()
	f.listsPins()
	f.findsBruno()
	f.ordersTheList()
	f.w.close()
}

func (f *finding) searches() {
	const hits = 105
	w := f.w
	drafts := make([]chat.Draft, hits)
	for i := range drafts {
		drafts[i] = chat.Draft{Room: "lobby", Username: "Bruno", Text: fmt.Sprintf("wheat %03d", i)}
	}
	for some := range slices.Chunk(drafts, 50) {
		for _, o := range f.bruno.SendAll(f.t.Context(), some) {
			f.must(o.Err)
		}
	}
	f.lobby("full", func(r chat.Room) bool { return r.Last != nil && r.Last.Text == "wheat 104" })
	w.clickOn(phrase.Search)
	w.read(phrase.SearchHint)
	w.write("wheat")
	w.read("105 results")
	w.clickOn(phrase.OlderHit)
	w.read("1 of 105")
	w.keys(append(slices.Repeat([]string{"Next"}, 24), "Down", "Down", "Down", "Return")...) // a page key passes four hits
	w.read("100 of 105")
	w.clickOn(phrase.OlderHit)
	w.read("101 of 105")
	w.keys("F3", "F3", "shift+Return")
	w.read("102 of 105")
	w.clickOn(phrase.NewerHit)
	w.read("101 of 105")
	bar := w.read(phrase.OlderHit)
	eventually(f.t, "the hit in view, below the bar", func() bool {
		return slices.ContainsFunc(w.words(), func(o ui.Word) bool { return o.Text == "wheat 004" && o.X > 300 && o.Y > bar.Y })
	})
	w.picture("search")
	w.do("windowsize", w.id, "600", "360")
	w.read(phrase.ListHits)
	w.still()
	w.picture("low")
	if size := w.do("getwindowgeometry", w.id); !strings.Contains(size, "600x360") {
		f.t.Errorf("the search does not fit a low window: %s", size)
	}
	w.clickOn(phrase.ListHits)
	w.read("Found in lobby")
	w.picture("low-list")
	w.do("windowsize", w.id, "1100", "680")
	w.read(phrase.OlderHit)
	w.clickOn(phrase.Close)
	w.gone(phrase.OlderHit)
}

func (f *finding) listsPins() {
	w := f.w
	for _, text := range []string{"bring bread", "meet at noon"} {
		f.says(chat.Draft{Room: "lobby", Kind: chat.KindPinned, ReplyTo: f.says(chat.Draft{Room: "lobby", Text: text})})
	}
	w.read("Pinned message 2 of 2")
	w.clickOn(phrase.AllPins)
	w.gone(phrase.Search) // the sheet is open
	w.read("bring bread")
	w.picture("pins")
	w.clickOn(phrase.Unpin) // of the newest
	w.read(phrase.UnpinTitle)
	f.clickLast(phrase.Unpin, leftButton)
	f.has("lobby", "one pin less", func(m chat.Message) bool { return m.Text == "meet at noon" && !m.Pinned })
	w.gone("meet at noon")
	w.clickOn("bring bread")
	w.read("wheat 104") // which stands just above it
}

func (f *finding) findsBruno() {
	w := f.w
	w.keys("ctrl+k")
	w.write("brun")
	w.read("In lobby") // he is found before there is a conversation with him
	w.picture("people")
	w.keys("Escape")
	w.gone("In lobby")
	w.still()
	f.clickLast("bring bread", rightButton)
	w.clickOn(phrase.Forward)
	w.clickOn("In lobby")
	w.read("To: Bruno")
	w.picture("forward")
	w.clickOn(phrase.Send)
	w.read("Forwarded to Bruno")
	direct := f.has("Ana", "the forwarded message", func(m chat.Message) bool { return m.Text == "bring bread" && m.Forwarded != "" }).RoomID
	eventually(f.t, "Bruno is asked", func() bool { // the message is shown while the history is still being fetched
		room, err := f.bruno.Room(f.t.Context(), direct)
		return err == nil && room.Waiting.Reason == chat.WaitRequest
	})
	f.must(f.bruno.AnswerRequest(f.t.Context(), direct, true))

	w.clickOn(phrase.NewRoom)
	w.read("In lobby")
	w.write("Garden")
	w.clickOn("In lobby")
	w.read("To: Bruno")
	w.picture("new")
	w.clickOn(phrase.Start)
	w.shows("Garden")
	invite := f.has(direct, "the invite", func(m chat.Message) bool { return m.Kind.Said() && m.Forwarded == "" })
	_, err := f.bruno.JoinRoom(f.t.Context(), invite.Text)
	f.must(err)
	w.read("2 members")

	// The other way round, one click joins.
	trip, err := f.bruno.CreateRoom(f.t.Context(), "Trip", chat.Lamport)
	f.must(err)
	link, err := f.bruno.Invite(f.t.Context(), chat.InviteOptions{Room: trip.ID, Uses: 1})
	f.must(err)
	f.says(chat.Draft{Room: direct, Text: link})
	w.keys("ctrl+k")
	w.write("brun")
	w.gone("meet at noon") // the rooms have made way
	w.keys("Return")
	w.shows("Bruno")
	w.clickOn("Trip")
	w.shows("Trip")
}

func (f *finding) ordersTheList() {
	w := f.w
	w.choose("lobby", rightButton, phrase.PinRoom)
	eventually(f.t, "the lobby on top", func() bool { return w.read("lobby").Y < w.read("Garden").Y && w.read("lobby").Y < w.read("Trip").Y })
	w.choose("lobby", rightButton, phrase.MarkUnread)
	f.lobby("marked", func(r chat.Room) bool { return r.Settings.MarkedUnread })
	w.choose("Garden", rightButton, phrase.ArchiveRoom)
	w.read(phrase.ArchivedRooms)
	w.picture("list")
	w.clickOn(phrase.ArchivedRooms)
	w.gone("lobby")
	w.clickOn(phrase.ArchivedBack)
	w.read("lobby")
	f.says(chat.Draft{Room: "Garden", Text: "tomatoes"})
	w.gone(phrase.ArchivedRooms)

	f.says(chat.Draft{Room: "lobby", Text: "anybody?"})
	last := f.has("lobby", "a final question", func(m chat.Message) bool { return m.Text == "anybody?" && m.State == chat.Final })
	w.read("anybody?")
	w.choose("lobby", rightButton, phrase.MarkRead)
	f.lobby("read", func(r chat.Room) bool { return r.Unread == 0 && r.Settings == chat.RoomSettings{Pinned: true} })
	eventually(f.t, "Bruno sees that it was read", func() bool {
		readers, _ := f.bruno.Readers(f.t.Context(), "lobby")
		return slices.ContainsFunc(readers, func(r chat.Reader) bool { return r.Name == "Ana" && r.UpTo >= last.Index })
	})
}
