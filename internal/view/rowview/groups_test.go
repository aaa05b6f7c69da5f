package rowview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
)

// sentTogether returns n pictures of one album.
func sentTogether(n int) []chat.Message {
	ms := fakenode.Messages(n)
	for i := range ms {
		m := &ms[i]
		m.Sender, m.SenderID, m.Time, m.Mine = ms[0].Sender, ms[0].SenderID, ms[0].Time, false
		m.ID, m.Text, m.Album, m.File = fmt.Sprint(i), "", "a", &chat.File{Type: "image/jpeg", Width: 400, Height: 300}
	}
	return ms
}

// grouped lists the messages of each row.
func grouped(ms []chat.Message) string {
	var all []string
	for _, r := range rowsOf(ms)[1:] {
		all = append(all, strings.Join(slices.Collect(r.IDs()), "+"))
	}
	return strings.Join(all, " ")
}

func TestPicturesThatWereSentTogetherAreOneRow(t *testing.T) {
	for want, change := range map[string]func(ms []chat.Message){
		"0+1+2+3": func([]chat.Message) {},
		"0+1 2+3": func(ms []chat.Message) { ms[2].Album, ms[3].Album = "b", "b" },
		"0+1+2 3": func(ms []chat.Message) { ms[3].SenderID = "another" },
		"0+2+3 1": func(ms []chat.Message) {
			ms[1].DeletedBy, ms[1].File, ms[1].Album = chat.Person{ID: "x", Name: "X"}, nil, ""
		},
		"0 1+2+3":  func(ms []chat.Message) { ms[0].Text, ms[1].Text = "one caption", "another" },
		"0+1 2 3":  func(ms []chat.Message) { ms[2].Blocked = true },
		"0 1 2+3":  func(ms []chat.Message) { ms[1].File.Type = "application/pdf" },
		"0+1+2 3 ": func(ms []chat.Message) { ms[3].Namesake = chat.NamesakeKnown },
	} {
		ms := sentTogether(4)
		change(ms)
		if got := grouped(ms); got != want {
			t.Errorf("rows %q, want %q", got, want)
		}
	}
	if got := grouped(sentTogether(12)); got != "0+1+2+3+4+5+6+7+8+9 10+11" {
		t.Errorf("twelve pictures: %q", got)
	}
}

func TestAnAlbumHasOneCaptionAndTheReactionsOfAllItsPictures(t *testing.T) {
	ms := sentTogether(3)
	ana, bia := chat.Person{ID: "a", Name: "Ana"}, chat.Person{ID: "b", Name: "Bia"}
	ms[1].Text = "the garden"
	ms[0].Reactions = []chat.Reaction{{Emoji: "👍", By: []chat.Person{ana}}}
	ms[2].Reactions = []chat.Reaction{{Emoji: "👍", By: []chat.Person{ana, bia}, Mine: true}}
	r := rowsOf(ms)[1]
	if r.Key != "1" || r.Body != "the garden" || r.File.Alone || !r.First || !r.Last || !r.Has("2") || r.Has("3") {
		t.Errorf("the row: %+v", r)
	}
	want := []Reaction{{Emoji: "👍", Count: "2", Names: "Ana and Bia", Mine: true}}
	if got := slices.Collect(r.Reactions.All()); !slices.Equal(got, want) || r.ReactionTo("👍") != "2" || r.ReactionTo("😮") != "1" {
		t.Errorf("reactions %+v, want %+v", got, want)
	}
	if r != rowsOf(ms)[1] {
		t.Error("the same album gives another row")
	}
}

func TestConsecutiveJoinsCollapseIntoOneRow(t *testing.T) {
	ms := sentTogether(7)
	for i := range ms {
		ms[i].Kind, ms[i].File, ms[i].Change.Who = chat.KindJoined, nil, "P"+ms[i].ID
	}
	ms[5].Namesake = chat.NamesakeKnown
	if got := grouped(ms); got != "0+1+2+3+4 5  6" {
		t.Errorf("rows %q", got)
	}
	if got := rowsOf(ms)[1].Text; !strings.HasPrefix(got, "P0, P1, P2 and 2 ") || !strings.HasSuffix(got, " joined") {
		t.Errorf("the line reads %q", got)
	}
}

func TestPromotionOfEachDeviceOfAPersonIsOneRow(t *testing.T) {
	ms := sentTogether(5)
	for i, who := range []string{"Bia", "Bia", "Caio", "Caio", "Caio"} {
		ms[i].Kind, ms[i].File, ms[i].Time = chat.KindPromoted, nil, ms[0].Time
		ms[i].Change = chat.Change{Who: who, By: "Ana"}
	}
	ms[4].Time = ms[0].Time.Add(time.Minute)
	if got := grouped(ms); got != "0+1 2+3 4" {
		t.Errorf("rows %q", got)
	}
}

func TestPhonesThatJoinThroughDifferentComputersAreOneLineThatNamesNoComputer(t *testing.T) {
	ms := sentTogether(4)
	for i := range ms {
		ms[i].Kind, ms[i].File = chat.KindJoined, nil
		ms[i].Change = chat.Change{Who: "P" + ms[i].ID, Phone: true, At: []string{"Ana", "Bia"}[i%2]}
	}
	if got := grouped(ms); got != "0+1+2+3" {
		t.Errorf("rows %q", got)
	}
	if got := rowsOf(ms)[1].Text; !strings.HasSuffix(got, " joined in their browsers") {
		t.Errorf("the line reads %q", got)
	}
}

func TestPictureBoxKeepsAspectRatioUnlessItIsExtreme(t *testing.T) {
	for _, c := range []struct {
		width, height int
		want          Box
	}{
		{3000, 4000, Box{Width: 285, Height: 380}},
		{4000, 3000, Box{Width: 300, Height: 225}},
		{200, 120, Box{Width: 200, Height: 120}},
		{16, 16, Box{Width: 100, Height: 100}},
		{1, 1 << 30, Box{Width: 100, Height: 380}},
		{1 << 30, 1, Box{Width: 300, Height: 67}},
		{0, -1, Box{Width: 280, Height: 190}},
	} {
		if got := PictureBox(c.width, c.height, 300); got != c.want {
			t.Errorf("%d × %d: %v, want %v", c.width, c.height, got, c.want)
		}
	}
}

func TestTilesFillTheAlbumWithoutOverlap(t *testing.T) {
	sizes := [][2]int{{4, 3}, {3, 4}, {1, 9000}, {16, 9}, {0, 0}, {9000, 1}, {3, 4}}
	for n := 2; n <= chat.MaxAlbum; n++ {
		for step := range sizes {
			tiles := make([]Tile, n)
			for i := range tiles {
				size := sizes[(n+i*step)%len(sizes)]
				tiles[i].Width, tiles[i].Height = size[0], size[1]
			}
			boxes, height := AlbumBoxes(listOf(tiles), 380)
			var x, y float32
			for _, b := range boxes {
				if b.X != x || b.Y != y || b.Width < 40 || b.Height < 40 {
					t.Fatalf("%d tiles: %v", n, boxes)
				}
				if x += b.Width + TileGap; x == 380+TileGap {
					x, y = 0, y+b.Height+TileGap
				}
			}
			if len(boxes) != n || x != 0 || y != height+TileGap || height > 1.5*380 {
				t.Fatalf("%d tiles, %v high: %v", n, height, boxes)
			}
		}
	}
}

func TestSpoilerIsMaskedInPreviewsAndQuotes(t *testing.T) {
	var lang locale.Language
	for _, text := range []string{"it was ||the butler||", "it was ||the butler " + strings.Repeat("and so on ", 40) + "indeed||"} {
		m := &chat.Message{ID: "m", Kind: chat.KindText, Text: text}
		_, preview := Preview(lang, m)
		for _, got := range []string{preview, QuoteOf(lang, m.ID, m).Text, PlainLine(lang, text)} {
			if got != "it was "+markup.Covered {
				t.Errorf("it reads %q", got)
			}
		}
	}
}

func TestAlbumPictureIsQuotedByCaptionAndPreviewedAsAlbum(t *testing.T) {
	ms := fakenode.Messages(3)
	for i, text := range []string{"The venue", ""} {
		ms[i].Text, ms[i].SenderID, ms[i].Album, ms[i].File = text, "ana", "a", &chat.File{Name: "a.png", Type: "image/png", Size: 9}
	}
	if _, text := Preview(locale.English, &ms[1]); text != "Album" {
		t.Errorf("the list reads %q", text)
	}
	ms[2].ReplyTo = ms[1].ID
	rows := MessageRange{Messages: ms, Quotes: map[string]*chat.Message{ms[1].ID: &ms[1]}}.Rows()
	if q := rows[len(rows)-1].Quote; q.Text != "The venue" || q.ID != ms[1].ID {
		t.Errorf("the quote is %+v", q)
	}
}

func TestMessageShowsNoDeliveryStateOnceAllOtherMembersAreGone(t *testing.T) {
	ms := fakenode.Messages(3)
	for i := range ms {
		ms[i].Mine, ms[i].Received, ms[i].State = true, 1, chat.Final
	}
	ms[1].Kind = chat.KindRemoved
	rows := MessageRange{Messages: ms, Room: chat.Room{Members: 1, State: chat.Joined}}.Rows()
	if before, after := rows[1].Delivery, rows[3].Delivery; before != DeliveryNone || after != DeliveryNone {
		t.Errorf("before the removal it stands at %d, and after it at %d", before, after)
	}
	rows = MessageRange{Messages: ms, Room: chat.Room{Members: 1, Phones: 1, State: chat.Joined}}.Rows()
	if after := rows[3].Delivery; after != DeliveryLocal {
		t.Errorf("with a phone user in the room, it stands at %d", after)
	}
}

func TestAnAlbumIsUndeliveredWhileOneOfItsPicturesIsUnfetched(t *testing.T) {
	picture := func(id string, received int) chat.Message {
		return chat.Message{
			ID: id, Kind: chat.KindText, Mine: true, SenderID: "ana", State: chat.Final, Index: 1, Received: received,
			File: &chat.File{Type: "image/png", State: chat.FileHere, Unfetched: received == 1},
		}
	}
	unfetched, fetched := picture("1", 1), picture("2", 2)
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2, Last: &unfetched, Readers: []chat.Reader{{Person: chat.Person{ID: "bob"}, UpTo: 9}}}
	l := MessageRange{Lang: locale.English, Room: room}
	if got := l.albumRow([]*chat.Message{&unfetched, &fetched}).Delivery; got != DeliveryLocal {
		t.Errorf("an album whose first picture is unfetched stands at %d", got)
	}
	if got := l.albumRow([]*chat.Message{&fetched, &fetched}).Delivery; got != DeliveryRead {
		t.Errorf("a fetched album stands at %d", got)
	}
}

func TestUndeliveredRequestKeepsItsClockAfterTheUserUnlinksADevice(t *testing.T) {
	ms := fakenode.Messages(2)
	for i := range ms {
		ms[i].Mine, ms[i].Received, ms[i].State = true, 1, chat.Final
	}
	ms[1].Kind, ms[1].Change.OwnDevice = chat.KindRemoved, true
	rows := MessageRange{Messages: ms, Room: chat.Room{Members: 1, Kind: chat.Direct, State: chat.Joined}}.Rows()
	if got := rows[1].Delivery; got != DeliveryLocal {
		t.Errorf("the message stands at %d", got)
	}
}
