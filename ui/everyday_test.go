package ui

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func (s *stage) tabs() (texts []string) {
	for _, tab := range s.win.rooms.Folders.Tabs.Objects {
		texts = append(texts, tab.(*kit.Button).Text)
	}
	return texts
}

func (s *stage) enterName(name string) {
	field := s.win.win.Canvas().Focused().(*kit.Entry)
	field.SetText(name)
	press(field, fyne.KeyReturn)
}

func TestAFolderListsItsRoomsCountsTheUnreadAndSurvivesARestart(t *testing.T) {
	n, s := inRooms(t)
	folders := s.win.rooms.Folders
	if folders.Root.Visible() {
		t.Error("there are tabs without folders")
	}
	folders.AskFor("b", fyne.Position{})
	s.enterName("Work")
	folders.ItemsFor("a")[1].Action()
	s.enterName("work")
	if !s.Reads(phrase.FolderTaken) {
		t.Fatal("two folders can have one name")
	}
	s.enterName("Home")
	n.Mu.Lock()
	n.Arrive("b", "Bruno", "news", "")
	n.Mu.Unlock()
	n.Signal()
	s.Until("the count", func() bool { return s.tabs()[1] == "Work (1)" })

	test.Tap(folders.Tabs.Objects[1].(*kit.Button))
	if listed := s.win.rooms.Rooms; len(listed) != 1 || listed[0].ID != "b" {
		t.Fatalf("the folder lists %v", listed)
	}
	folders.ItemsFor("a")[0].Action()
	folders.ItemsFor("b")[0].Action()
	if listed := s.win.rooms.Rooms; len(listed) != 1 || listed[0].ID != "a" {
		t.Fatalf("after the exchange, the folder lists %v", listed)
	}

	again := newStageWith(t, n, Config{Source: Source{State: s.stateNow()}, Settings: stageSettings()})
	again.Until("the tabs", func() bool { return len(again.tabs()) == 3 && strings.HasPrefix(again.tabs()[2], "Home") })
}

// arrivalsNode lists the reactions that a test has added.
type arrivalsNode struct {
	*fakenode.Node
	reactions []chat.Message
}

func (n *arrivalsNode) Since(_ context.Context, _ string, arrival uint64, _ int) ([]chat.Message, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return slices.DeleteFunc(slices.Clone(n.reactions), func(m chat.Message) bool { return m.Arrival <= arrival }), nil
}

func (n *arrivalsNode) Info(_ context.Context, room, id string) (chat.Info, error) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	i := slices.IndexFunc(n.Messages[room], func(m chat.Message) bool { return m.ID == id })
	return chat.Info{Message: n.Messages[room][i]}, nil
}

func (n *arrivalsNode) react(i int) {
	n.Mu.Lock()
	n.Messages["a"] = slices.Clone(n.Messages["a"])
	m := &n.Messages["a"][i]
	m.Reactions = []chat.Reaction{{Emoji: "👍", By: []chat.Person{{ID: "bruno", Name: "Bruno"}}}}
	n.reactions = append(n.reactions, chat.Message{Kind: chat.KindReacted, ReplyTo: m.ID, Arrival: uint64(1000 + len(n.reactions))})
	chat.Changes{Rooms: map[string]string{"a": chat.BeforeAll}}.Tell(n.Changed)
	n.Mu.Unlock()
}

func TestAReactionToOnesOwnMessageOutOfViewGetsAJumpButton(t *testing.T) {
	n := &arrivalsNode{Node: fakenode.New()}
	fakenode.Populate(n.Node)
	n.Messages["a"] = nil
	for _, sender := range slices.Repeat([]string{"Ana", "Bruno"}, 40) {
		n.Arrive("a", sender, "text", "")
	}
	n.ChangeRoom("a", func(r *chat.Room) { r.Unread = 0 })
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" && len(s.win.session.IdsInView()) > 0 })

	n.react(3)  // somebody else's message
	n.react(78) // in view
	n.react(2)
	button := s.win.room.Reaction
	s.Until("the button", func() bool { return button.Visible() && s.stateNow().Rooms["a"].Reacted == n.Messages["a"][2].ID })
	if button.Count != "1" {
		t.Errorf("the button counts %q", button.Count)
	}
	button.OnTap()
	s.Until("the message", func() bool { return slices.Contains(s.win.session.IdsInView(), n.Messages["a"][2].ID) })
	if button.Visible() {
		t.Error("the button stays")
	}
}

func TestDownloadingARoomAgainRestartsTheSearchForReactions(t *testing.T) {
	n := &arrivalsNode{Node: fakenode.New()}
	fakenode.Populate(n.Node)
	s := newStage(t, n)
	s.Until("the first search", func() bool { return s.loadedRoom() == "a" && s.win.room.Reactions["a"].Scanned > 0 })

	n.Mu.Lock()
	n.State.Rooms = slices.Clone(n.State.Rooms)
	n.ChangeRoom("a", func(r *chat.Room) { r.State = chat.Joining })
	n.Mu.Unlock()
	n.Report(chat.Changes{All: true})
	s.Until("the old arrival numbers are dropped", func() bool { return s.win.room.Reactions["a"].Scanned == 0 })
}

// profileNode records the description and the picture of a group.
type profileNode struct {
	*fakenode.Node
	picture chan []byte
}

func (n *profileNode) SetRoomDescription(_ context.Context, _, text string) error {
	return n.Do("describe "+text, func() {})
}

func (n *profileNode) SetRoomPicture(_ context.Context, _ string, jpeg []byte) error {
	n.picture <- jpeg
	return nil
}

func TestRoomEditFormSavesNameDescriptionAndCroppedPicture(t *testing.T) {
	wide := image.NewRGBA(image.Rect(0, 0, 300, 100))
	draw.Draw(wide, wide.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(wide, image.Rect(0, 0, 100, 100), image.NewUniform(color.Black), image.Point{}, draw.Src)
	var file bytes.Buffer
	path := filepath.Join(t.TempDir(), "wide.png")
	if err := png.Encode(&file, wide); err != nil || os.WriteFile(path, file.Bytes(), 0o600) != nil {
		t.Fatal("the picture was not written", err)
	}
	n := &profileNode{Node: fakenode.New(), picture: make(chan []byte, 1)}
	fakenode.Populate(n.Node)
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	s.win.dialogs.ChoosePicture = func(chosen func(string)) { chosen(path) }

	room := *s.room("a")
	room.Admin = true
	s.win.dialogs.rooms.AskEdit(room)
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("Evening circle")
	sheetstest.OnTop[*kit.LinesEntry](s)[0].SetText("On Sundays")
	s.Press(phrase.PictureChoose)
	crop := sheetstest.OnTop[*kit.Crop](s)[0]
	s.Until("the preview", func() bool { return crop.Square() != nil })
	crop.Dragged(&fyne.DragEvent{Dragged: fyne.NewDelta(500, 0)})
	if len(n.picture) > 0 {
		t.Error("the picture was saved before the form")
	}
	s.Press(phrase.Save)
	s.Until("the form closes", func() bool { return !s.SheetOpen() })

	s.WaitForCalls(n.Node, "rename", "rename a to Evening circle")
	s.WaitForCalls(n.Node, "describe", "describe On Sundays")
	saved, err := jpeg.Decode(bytes.NewReader(<-n.picture))
	if err != nil {
		t.Fatal(err)
	}
	if red, _, _, _ := saved.At(50, 50).RGBA(); red > 0x2000 {
		t.Error("the picture is not the dark square that was chosen")
	}
}

func TestNoNetworkWarningIsShownOnceAtEveryWindowSize(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.State.Warnings = []chat.Warning{{Kind: chat.WarnNoNetwork}}
	n.Mu.Unlock()
	n.Signal()
	s.Until("the warning", func() bool { return len(s.win.shown.View.Warnings) > 0 })
	for _, size := range []fyne.Size{{Width: 1000, Height: 700}, {Width: 900, Height: kit.MinHeight}, {Width: 420, Height: kit.MinHeight}} {
		s.win.win.Resize(size)
		times := 0
		for _, word := range s.win.Words() {
			times += strings.Count(word.Text, phrase.NoNetwork)
		}
		if times != 1 {
			t.Errorf("a window of %v says it %d times", size, times)
		}
	}
}

func TestNearbyRoomsHaveTheirOwnButton(t *testing.T) {
	n, s := inRooms(t)
	n.Mu.Lock()
	n.Offered = []chat.Nearby{{RoomID: "z", Room: "Chess club"}}
	n.Mu.Unlock()
	buttons := sheetstest.Find[*kit.Button](s.win.rooms.Root)
	test.Tap(buttons[slices.IndexFunc(buttons, func(b *kit.Button) bool { return b.Text == phrase.NearbyButton })])
	s.Until("the room", func() bool {
		cards := sheetstest.OnTop[*kit.Card](s)
		return len(cards) == 1 && cards[0].Title == "Chess club"
	})
}

func TestTheJumpButtonCoversNoBubble(t *testing.T) {
	_, s := inRooms(t)
	list, button := s.win.room.List, s.win.room.Newest
	s.win.room.SetAtEnd(false)
	for i := range list.Rows {
		if shape := list.Shape(i); list.Rows[i].IsMessage() && shape.Top.X+shape.Bubble.Width > button.Position().X {
			t.Errorf("row %d reaches under the button", i)
		}
	}
}
