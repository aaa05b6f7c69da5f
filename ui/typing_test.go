package ui

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheetstest"
)

// lateNode is a node that answers only while its gate is open.
type lateNode struct {
	*fakenode.Node
	gate   sync.RWMutex
	isShut bool
}

func (n *lateNode) setShut(shut bool) {
	switch {
	case shut == n.isShut:
	case shut:
		n.gate.Lock()
	default:
		n.gate.Unlock()
	}
	n.isShut = shut
}

func (n *lateNode) wait() {
	n.gate.RLock()
	defer n.gate.RUnlock()
}

func (n *lateNode) View(ctx context.Context) (chat.View, error) {
	n.wait()
	return n.Node.View(ctx)
}

func (n *lateNode) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	n.wait()
	return n.Node.Page(ctx, q)
}

func (n *lateNode) Members(ctx context.Context, room string) ([]chat.Member, error) {
	n.wait()
	return n.Node.Members(ctx, room)
}

func (n *lateNode) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	n.wait()
	return n.Node.Send(ctx, d)
}

func (n *lateNode) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	n.wait()
	if known, err := n.Room(ctx, "with-"+person); err == nil {
		return known, nil
	}
	return n.Node.OpenDirect(ctx, room, username, person)
}

func (n *lateNode) CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error) {
	n.wait()
	return n.Node.CreateRoom(ctx, name, order)
}

// sentTo returns the texts that the window has sent to a room.
func (n *lateNode) sentTo(room string) (texts []string) {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	for _, m := range n.Messages[room] {
		if strings.HasPrefix(m.ID, "sent/") {
			texts = append(texts, m.Text)
		}
	}
	return texts
}

var typingRooms = []string{"apples", "beans", "corn", "dates"}

func newLateNode() *lateNode {
	n := &lateNode{Node: fakenode.New()}
	n.State.Username = "Ana"
	for _, id := range typingRooms {
		n.State.Rooms = append(n.State.Rooms, chat.Room{ID: id, Name: id, State: chat.Joined, Members: 3})
		n.Messages[id] = fakenode.Messages(3)
	}
	return n
}

func newLateStage(t *testing.T) (*stage, *lateNode) {
	t.Helper()
	n := newLateNode()
	s := newStage(t, n)
	t.Cleanup(func() { n.setShut(false) })
	s.Until("the first room", func() bool { return len(s.win.shown.Messages) > 0 })
	return s, n
}

// typeKeys types like a keyboard: each character goes to whatever has the focus by then, and "\n" is Enter.
func (s *stage) typeKeys(text string) {
	canvas := s.win.win.Canvas()
	for _, r := range text {
		switch to := canvas.Focused(); {
		case to == nil:
			canvas.OnTypedRune()(r)
		case r == '\n':
			to.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		default:
			to.TypedRune(r)
		}
	}
}

func (s *stage) pressShortcut(key fyne.KeyName, modifier fyne.KeyModifier) {
	s.win.win.Canvas().Focused().(fyne.Shortcutable).TypedShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: modifier})
}

func (s *stage) cellOf(room string) *rooms.RoomCell {
	s.t.Helper()
	for _, cell := range sheetstest.Find[*rooms.RoomCell](s.win.rooms.List) {
		if cell.Room.ID == room {
			return cell
		}
	}
	s.t.Fatalf("%s is not listed", room)
	return nil
}

func (s *stage) draftOf(room string) string {
	if room == s.win.shown.Room {
		return s.win.room.Editor.Field.Text
	}
	return s.win.viewState.work.Drafts[room].Text
}

// runPosts runs the functions that are waiting for the toolkit's goroutine.
func (s *stage) runPosts() {
	for range len(s.Posts) {
		(<-s.Posts)()
	}
}

// chooseAtRandom opens a room in one of the ways that the window offers, and returns its ID.
func (s *stage) chooseAtRandom(random *rand.Rand) string {
	listed := s.win.rooms.Rooms
	i := random.IntN(min(len(listed), len(typingRooms)))
	target := typingRooms[i]
	switch random.IntN(6) {
	case 0:
		test.Tap(s.cellOf(target))
	case 1:
		target = listed[i].ID
		s.pressShortcut(fyne.KeyName(fmt.Sprint(i+1)), kit.Ctrl)
	case 2:
		target = present.NextRoom(listed, s.win.shown.Room, 1, anyRoom)
		s.pressShortcut(fyne.KeyDown, kit.Alt)
	case 3:
		s.pressShortcut(fyne.KeyK, kit.Ctrl)
		s.typeKeys(target + "\n")
	case 4:
		s.win.room.Search.OnMessage(target, "m/1")
	case 5:
		person := fmt.Sprint("p", random.IntN(3))
		s.win.room.Search.OnPerson(person, person)
		return "with-" + person
	}
	return target
}

func TestEveryCharacterOfABurstReachesTheChosenConversation(t *testing.T) {
	for seed := range testenv.Rounds(uint64(8)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, n := newLateStage(t)
			random := rand.New(rand.NewPCG(seed, 0))
			typed := map[string]string{} // by room, without the Enter keys
			room := s.win.shown.Room
			for step := range 40 {
				switch random.IntN(8) {
				case 0:
					n.setShut(!n.isShut)
				case 1:
					s.runPosts()
				case 2, 3:
					room = s.chooseAtRandom(random)
				case 4:
					s.typeKeys("\n")
				default:
					word := fmt.Sprintf("w%d.", step)
					s.typeKeys(word)
					typed[room] += word
				}
			}
			n.setShut(false)
			s.Until("the chosen room", func() bool { return s.loadedRoom() == room })
			for room, want := range typed {
				s.Until(fmt.Sprintf("%q in %s", want, room), func() bool {
					got := strings.Join(n.sentTo(room), "") + s.draftOf(room)
					return slices.Equal(sortedWords(got), sortedWords(want))
				})
			}
		})
	}
}

// sortedWords ignores the order of words, because a stand-in's message overtakes a draft that its room has.
func sortedWords(text string) []string {
	return slices.Sorted(strings.SplitSeq(strings.ReplaceAll(text, "\n", ""), "."))
}

func TestTextTypedAfterAnEarlyEnterInTheSearchGoesToTheResult(t *testing.T) {
	s, n := newLateStage(t)
	n.Mu.Lock()
	n.People = fakenode.Circle()
	n.People[1].People = []chat.Person{{Name: "Zoe", ID: "zoe", Owner: true}}
	n.Mu.Unlock()
	n.setShut(true)
	s.pressShortcut(fyne.KeyK, kit.Ctrl)
	s.typeKeys("zoe\nhello\nmore")
	n.setShut(false)
	s.Until("the message", func() bool { return slices.Equal(n.sentTo("with-zoe"), []string{"hello"}) })
	s.Until("the draft", func() bool { return s.draftOf("with-zoe") == "more" })
}

func TestTypedTextReturnsToDraftWhenConversationFailsToOpen(t *testing.T) {
	s, n := newLateStage(t)
	first := s.win.shown.Room
	n.Mu.Lock()
	n.Fail = chat.Errorf(chat.CodeDisk, "The disk is full.")
	n.Mu.Unlock()
	s.win.room.Search.OnPerson("zoe", "Zoe")
	s.typeKeys("one\ntwo")
	s.Until("the text is back", func() bool { return s.win.shown.Room == first && s.draftOf(first) == "one\ntwo" })
	if sent := n.CallsWithPrefix("send"); len(sent) > 0 {
		t.Errorf("the window has made the calls %q", sent)
	}
}

func TestTypingStaysOutOfNextRoomWhenOpenRoomIsRemoved(t *testing.T) {
	s, n := newLateStage(t)
	first := s.win.shown.Room
	s.typeKeys("for this ")
	n.Mu.Lock()
	n.State.Rooms = slices.DeleteFunc(slices.Clone(n.State.Rooms), func(r chat.Room) bool { return r.ID == first })
	n.Mu.Unlock()
	n.Signal()
	s.Until("another room", func() bool { return s.win.shown.Room != first })
	s.typeKeys("group only\n")
	if areas := sheetstest.OnTop[*kit.Area](s.Screen); !s.Reads(phrase.RoomGoneDraft) || areas[0].Text != "for this group only\n" {
		t.Errorf("the dialog says %q", s.Words())
	}
}

func TestWindowSaysThatTheOpenRoomWasLeftElsewhere(t *testing.T) {
	s, n := newLateStage(t)
	first := s.win.shown.Room
	n.Mu.Lock()
	n.State.Rooms = slices.DeleteFunc(slices.Clone(n.State.Rooms), func(r chat.Room) bool { return r.ID == first })
	n.Mu.Unlock()
	n.Signal()
	s.Until("another room", func() bool { return s.win.shown.Room != first })
	if !s.Reads(phrase.RoomGoneWhy) || s.win.session.Seen() {
		t.Errorf("the window says %q, and the next room counts as seen: %t", s.Words(), s.win.session.Seen())
	}
}

func TestRoomListIsNotReorderedWhileHovered(t *testing.T) {
	s, n := newLateStage(t)
	last := s.win.rooms.Rooms[len(typingRooms)-1].ID
	cell := s.cellOf(last)
	cell.MouseIn(&desktop.MouseEvent{})
	n.Mu.Lock()
	news := fakenode.Message(3, "Bob")
	news.Text, news.Time = "news", time.Now()
	n.Messages[last] = append(n.Messages[last], news)
	slices.Reverse(n.State.Rooms)
	n.Mu.Unlock()
	n.Signal()
	s.Until("the preview", func() bool { return s.cellOf(last).Room.Last.Text == "news" })
	if s.win.rooms.Rooms[0].ID == last {
		t.Fatal("the row has moved under the pointer")
	}
	cell.MouseOut()
	s.Until("the new order", func() bool { return s.win.rooms.Rooms[0].ID == last })
}

func TestPasteFinishingAfterRoomSwitchGoesToOriginalRoom(t *testing.T) {
	s, n := newLateStage(t)
	first := s.win.shown.Room
	s.win.uploads.ReadClipboard = func() ([]string, []byte, error) { return nil, nil, nil }
	s.win.room.Editor.Field.TypedShortcut(&fyne.ShortcutPaste{Clipboard: &kit.Clipboard{Text: "/no/file"}})
	s.win.uploads.AttachPaths([]string{tempFile(t, "a.txt")})
	s.win.openRoom(s.win.rooms.Rooms[1].ID)
	s.Until("the text", func() bool { return s.draftOf(first) == "/no/file" })
	s.Until("the notice", s.win.notice.Root.Visible)
	if s.SheetOpen() || s.win.room.Editor.Field.Text != "" {
		t.Error("the other conversation has got something")
	}

	s.win.openRoom(first)
	s.win.room.List.OnFile(s.untilPlaceholder("a.txt", isNotSent))
	s.typeKeys("caption\n")
	s.Until("the sent file", func() bool { return slices.Equal(n.sentTo(first), []string{"caption"}) })
}

func TestEscapeReturnsACaptionToTheComposerWithoutAQuestion(t *testing.T) {
	s, _ := newLateStage(t)
	s.typeKeys("begun")
	s.win.uploads.AttachPaths([]string{tempFile(t, "a.txt")})
	s.Until("the dialog", s.SheetOpen)
	s.typeKeys(" and continued")
	s.escape()
	if text := s.win.room.Editor.Field.Text; s.SheetOpen() || text != "begun and continued" {
		t.Errorf("a dialog is open: %t; the composer has %q", s.SheetOpen(), text)
	}
}

func TestTextTypedInDirectRequestBecomesItsDraft(t *testing.T) {
	s, n := newLateStage(t)
	n.Mu.Lock()
	request := chat.Room{ID: "request", Name: "Bruno", Kind: chat.Direct, State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitRequest}}
	n.State.Rooms = append(n.State.Rooms, request)
	n.Mu.Unlock()
	n.Signal()
	s.Until("the request", func() bool { return roomtext.HasRoom(s.win.shown.View.Rooms, "request") })
	s.win.openRoom("request")
	s.typeKeys("hello there")
	if draft := s.draftOf("request"); draft != "hello there" || !s.win.notice.Root.Visible() {
		t.Errorf("the draft is %q; a notice is shown: %t", draft, s.win.notice.Root.Visible())
	}
}

func TestUpEditsTheMessageThatWasJustSent(t *testing.T) {
	s, n := newLateStage(t)
	room := s.win.shown.Room
	field := s.win.room.Editor.Field
	s.typeKeys("older\n")
	s.Until("the older message", func() bool { return s.win.shown.Messages[len(s.win.shown.Messages)-1].Text == "older" })
	n.setShut(true)
	s.typeKeys("typo\n")
	press(field, fyne.KeyUp)
	s.typeKeys(" fixed")
	n.setShut(false)
	s.Until("the edit", func() bool { return field.Text == "typo fixed" && s.win.room.Editor.Reply.To.Edits })
	press(field, fyne.KeyEscape)

	s.win.openRoom(s.win.rooms.Rooms[slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.ID != room })].ID)
	s.Until("the other room", func() bool { return s.loadedRoom() != room && s.loadedRoom() != "" })
	n.setShut(true)
	s.win.openRoom(room)
	s.pressShortcut(fyne.KeyUp, kit.Ctrl)
	s.typeKeys("answer")
	n.setShut(false)
	s.Until("the reply", func() bool { return field.Text == "answer" && s.win.room.Editor.Reply.To.Text == "typo" })
}

func TestTextTypedWhilePastedFileLoadsBecomesCaption(t *testing.T) {
	s, _ := newLateStage(t)
	s.win.uploads.ReadClipboard = func() ([]string, []byte, error) { return []string{tempFile(t, "a.txt")}, nil, nil }
	s.win.room.Editor.Field.TypedShortcut(&fyne.ShortcutPaste{Clipboard: &kit.Clipboard{}})
	s.typeKeys("caption\nnext")
	s.Until("the file and the next text", func() bool {
		isFile := func(m chat.Message) bool { return m.File != nil && m.Text == "caption" }
		return slices.ContainsFunc(s.win.shown.Messages, isFile) && s.win.room.Editor.Field.Text == "next"
	})
}

func TestUpEditsTheCaptionThatWasJustSent(t *testing.T) {
	s, n := newLateStage(t)
	field := s.win.room.Editor.Field
	s.typeKeys("older\n")
	s.win.uploads.AttachPaths([]string{tempFile(t, "a.txt")})
	s.Until("the dialog", s.SheetOpen)
	n.setShut(true)
	s.typeKeys("caption\n")
	press(field, fyne.KeyUp)
	s.typeKeys(" fixed")
	n.setShut(false)
	s.Until("the edit", func() bool { return field.Text == "caption fixed" })
}

// slowTextNode takes longer to accept the text "older" than any other message.
type slowTextNode struct{ *lateNode }

func (n slowTextNode) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	if d.Text == "older" {
		time.Sleep(time.Second)
	}
	return n.lateNode.Send(ctx, d)
}

func TestFileDoesNotOvertakeAnEarlierText(t *testing.T) {
	n := slowTextNode{newLateNode()}
	s := newStage(t, n)
	s.Until("the first room", func() bool { return len(s.win.shown.Messages) > 0 })
	room := s.win.shown.Room
	s.typeKeys("older\n")
	s.win.uploads.AttachPaths([]string{tempFile(t, "a.txt")})
	s.Until("the dialog", s.SheetOpen)
	s.typeKeys("caption\n")
	s.Until("both messages", func() bool { return len(n.sentTo(room)) == 2 })
	if sent := n.sentTo(room); sent[0] != "older" {
		t.Errorf("the node received the messages in the order %q", sent)
	}
}

func TestMessageFromADialogDoesNotOvertakeAnEarlierText(t *testing.T) {
	n := slowTextNode{newLateNode()}
	s := newStage(t, n)
	s.Until("the first room", func() bool { return len(s.win.shown.Messages) > 0 })
	room := s.win.shown.Room
	s.typeKeys("older\n")
	forwarded := chat.Draft{Room: room, Text: "newer"}
	if _, err := s.win.dialogs.Actions().Node.Send(t.Context(), forwarded); err != nil {
		t.Fatal(err)
	}
	if sent := n.sentTo(room); !slices.Equal(sent, []string{"older", "newer"}) {
		t.Errorf("the node received the messages in the order %q", sent)
	}
}

func TestTextTypedDuringRoomCreationGoesToNewRoom(t *testing.T) {
	s, n := newLateStage(t)
	before := s.win.shown.Room
	s.win.dialogs.rooms.AskNewRoom()
	n.setShut(true)
	s.typeKeys("Lake\n\nfirst words\nmore")
	n.setShut(false)
	s.Until("the message and the draft", func() bool {
		room := s.win.shown.Room
		return room != before && slices.Equal(n.sentTo(room), []string{"first words"}) && s.draftOf(room) == "more"
	})
}

func TestTextTypedBeforeBuiltInChooserOpensReachesChooser(t *testing.T) {
	s, n := newLateStage(t)
	s.win.uploads.ChooseFiles = func(context.Context, string) ([]string, error) { return nil, errors.New("no chooser") }
	s.win.uploads.ChooseFile()
	s.typeKeys(tempFile(t, "a.txt") + "\ncaption\n")
	s.Until("the file", func() bool {
		return slices.ContainsFunc(s.win.shown.Messages, func(m chat.Message) bool { return m.File != nil && m.Text == "caption" })
	})
	if sent := n.sentTo(s.win.shown.Room); len(sent) != 1 {
		t.Errorf("sent %q", sent)
	}
}

func TestAMentionIsCompletedInAConversationThatIsStillOpening(t *testing.T) {
	s, n := newLateStage(t)
	name := s.win.shown.People()[0].Name
	other := s.win.rooms.Rooms[slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.ID != s.win.shown.Room })].ID
	n.setShut(true)
	s.win.openRoom(other)
	s.typeKeys("ask @" + name[:2] + "\nfirst\n")
	n.setShut(false)
	s.Until("one message", func() bool { return slices.Equal(n.sentTo(other), []string{"ask @" + name + " first"}) })
}

func TestSendingInBrieflyOpenedRoomMarksItRead(t *testing.T) {
	s, n := newLateStage(t)
	first := s.win.shown.Room
	other := s.win.rooms.Rooms[slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.ID != first })].ID
	n.Mu.Lock()
	n.Arrive(other, "Bruno", "news", "")
	n.Mu.Unlock()
	n.Signal()
	s.Until("the count", func() bool { return s.win.listedRoom(other).Unread > 0 })
	n.setShut(true)
	s.win.openRoom(other)
	s.typeKeys("answer\n")
	s.win.openRoom(first)
	s.win.session.SetSeen(false)
	n.setShut(false)
	s.Until("the read mark", func() bool { return len(n.CallsWithPrefix("read "+other)) > 0 })
}

func TestEnterSavesAFormAfterAnotherDialogHasCoveredIt(t *testing.T) {
	s, _ := newLateStage(t)
	s.win.dialogs.rooms.AskNewRoom()
	field := s.win.win.Canvas().Focused()
	s.win.win.Canvas().Unfocus() // as after a click on a button
	s.win.uploads.ChoosePicture(func(string) {})
	s.escape()
	if focused := s.win.win.Canvas().Focused(); focused != field {
		t.Errorf("%T has the focus", focused)
	}
}

func TestRoomClickIsQueuedBehindTypedAheadReply(t *testing.T) {
	s, n := newLateStage(t)
	first := s.win.shown.Room
	other := s.win.rooms.Rooms[slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.ID != first })].ID
	n.setShut(true)
	s.typeKeys("question\n")
	s.pressShortcut(fyne.KeyUp, kit.Ctrl)
	s.typeKeys("answer\n")
	s.win.rooms.OnOpen(other)
	s.typeKeys("elsewhere\n")
	n.setShut(false)
	s.Until("each text in its conversation", func() bool {
		return slices.Equal(n.sentTo(first), []string{"question", "answer"}) && slices.Equal(n.sentTo(other), []string{"elsewhere"})
	})
}

func TestUpEditsTheLastOwnMessageThatIsNotLoaded(t *testing.T) {
	s, n := newLateStage(t)
	room := s.win.shown.Room
	other := s.win.rooms.Rooms[slices.IndexFunc(s.win.rooms.Rooms, func(r chat.Room) bool { return r.ID != room })].ID
	n.Mu.Lock()
	n.Arrive(other, "Ana", "long ago", "")
	n.Messages[other][3].SenderID = "Ana" // the fake node searches by id only
	for range 3 * present.PageMessages {
		n.Arrive(other, "Bruno", "later", "")
	}
	n.Mu.Unlock()
	s.win.openRoom(other)
	s.win.room.ToNewest()
	s.Until("the newest messages", func() bool { return s.loadedRoom() == other && s.win.shown.Older && !s.win.shown.Newer })
	field := s.win.room.Editor.Field
	press(field, fyne.KeyUp)
	s.typeKeys(" fixed")
	s.Until("the edit", func() bool { return field.Text == "long ago fixed" && s.win.room.Editor.Reply.To.Edits })
}

func TestAnEscapeThatIsTypedAheadDoesNotCancelANewConversation(t *testing.T) {
	s, n := newLateStage(t)
	before := s.win.shown.Room
	s.win.dialogs.rooms.AskNewRoom()
	n.setShut(true)
	s.typeKeys("Surprise\nfirst\n")
	s.win.win.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
	s.typeKeys("second\n")
	n.setShut(false)
	s.Until("both messages", func() bool {
		return s.win.shown.Room != before && slices.Equal(n.sentTo(s.win.shown.Room), []string{"first", "second"})
	})
}

func TestQuittingKeepsACaptionAndAsksAboutItsFile(t *testing.T) {
	s, _ := newLateStage(t)
	s.win.uploads.AttachPaths([]string{tempFile(t, "a.txt")})
	s.Until("the dialog", s.SheetOpen)
	s.typeKeys("caption")
	s.win.quit()
	if draft := s.win.room.Editor.Field.Text; draft != "caption" || !s.Reads(phrase.QuitEarly) {
		t.Errorf("the draft is %q, and the window says %v", draft, s.Words())
	}
}

func TestClickOutsideBusyDialogIsQueuedInOrderWithKeys(t *testing.T) {
	s, n := newLateStage(t)
	var corn fyne.Position
	for _, word := range s.win.Words() {
		if word.Text == "corn" {
			corn = fyne.NewPos(float32(word.X), float32(word.Y))
		}
	}
	s.win.dialogs.rooms.AskNewRoom()
	n.setShut(true)
	s.typeKeys("Pots\nfirst\n")
	test.TapCanvas(s.win.win.Canvas(), corn)
	s.typeKeys("second\n")
	n.setShut(false)
	s.Until("each text in its conversation", func() bool {
		rooms := s.win.shown.View.Rooms
		pots := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.Name == "Pots" })
		return pots >= 0 && slices.Equal(n.sentTo(rooms[pots].ID), []string{"first"}) && slices.Equal(n.sentTo("corn"), []string{"second"})
	})
}
