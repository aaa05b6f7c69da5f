package terminal_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
)

// sitting is a person at a terminal.
type sitting struct {
	*emulator
	keys     *io.PipeWriter
	resized  chan os.Signal
	restored int
	stop     context.CancelFunc
	done     chan error
}

func sit(t *testing.T, s *apitest.Server, columns, rows int) *sitting {
	t.Helper()
	return sitFor(t, s, patience, columns, rows)
}

// sitFor is sit with a time to wait.
func sitFor(t *testing.T, s *apitest.Server, wait time.Duration, columns, rows int) *sitting {
	t.Helper()
	r, w := io.Pipe()
	ctx, stop := context.WithCancel(context.Background())
	p := &sitting{emulator: newEmulator(t, columns, rows), keys: w, resized: make(chan os.Signal, 1), stop: stop, done: make(chan error, 1)}
	c := client.New(s.Dial)
	go func() {
		defer c.Close()
		p.done <- terminal.Run(ctx, c, terminal.Config{
			In: r, Out: p.emulator, Room: chat.DefaultRoom, Username: "Ana", Wait: wait, Colour: true,
			Console: &terminal.Console{
				Raw:     func() (func(), error) { return func() { p.restored++ }, nil },
				Size:    func() (int, int) { p.mu.Lock(); defer p.mu.Unlock(); return p.columns, p.rows },
				Resized: p.resized,
			},
		})
	}()
	t.Cleanup(func() {
		stop()
		w.Close()
	})
	return p
}

func (p *sitting) press(keys string) {
	p.t.Helper()
	if _, err := io.WriteString(p.keys, keys); err != nil {
		p.t.Fatal(err)
	}
}

// ends waits until the conversation is over and the terminal given back.
func (p *sitting) ends() error {
	p.t.Helper()
	select {
	case err := <-p.done:
		if p.restored == 0 {
			p.t.Error("the terminal was not restored")
		}
		return err
	case <-time.After(patience):
		p.t.Fatalf("it does not end:\n%s", p.sight())
		return nil
	}
}

// said returns what is in the lobby, one line a message.
func said(t *testing.T, n *apitest.Node) string {
	t.Helper()
	page, err := n.Page(t.Context(), chat.PageQuery{Room: chat.DefaultRoom})
	if err != nil {
		t.Fatal(err)
	}
	var lines []string
	for _, m := range page.Messages {
		line := m.Sender + ": " + m.Text
		if m.ReplyTo != "" {
			line += " (to " + m.ReplyTo + ")"
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// awaitSaid waits until the lobby has a line.
func awaitSaid(t *testing.T, n *apitest.Node, line string) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), patience)
	defer stop()
	changes := n.Changes(ctx)
	for !strings.Contains(said(t, n), line) {
		if _, open := <-changes; !open {
			t.Fatalf("nobody said %q but %q", line, said(t, n))
		}
	}
}

// awaitCall waits until the node has received a call that the client makes in the background.
func awaitCall(t *testing.T, n *apitest.Node, call string) {
	t.Helper()
	deadline := time.Now().Add(patience)
	for !slices.Contains(n.Calls(), call) {
		if time.Now().After(deadline) {
			t.Fatalf("no %q among the calls: %q", call, n.Calls())
		}
		time.Sleep(time.Millisecond)
	}
}

// What a terminal sends for these keys.
const (
	up, down, left, right = "\x1b[A", "\x1b[B", "\x1b[D", "\x1b[C"
	home, end             = "\x1b[1~", "\x1b[F"
	wordLeft, backspace   = "\x1b[1;5D", "\x7f"
	ctrlC, ctrlD, ctrlL   = "\x03", "\x04", "\x0c"
	ctrlK, ctrlU, ctrlW   = "\x0b", "\x15", "\x17"
	tab, enter, altEnter  = "\t", "\r", "\x1b\r"
)

func TestNewMessagesAppearAboveTheLineBeingTyped(t *testing.T) {
	n := apitest.New()
	p := sit(t, apitest.Serve(t, n), 60, 10)
	p.until("lobby> ▮")
	p.press("I am 👍 wri")
	p.until("lobby> I am 👍 wri▮")
	n.Put("lobby", bob("n2/1", "hello"))
	p.until("Bob: hello\nlobby> I am 👍 wri▮\n")
	p.press("g" + left + "tin" + home + "Now " + end + "." + enter)
	p.until("Ana: Now I am 👍 writing. …\nlobby> ▮")
	p.press(ctrlD)
	if err := p.ends(); err != nil {
		t.Error(err)
	}
	if got := said(t, n); got != "Bob: hello\nAna: Now I am 👍 writing." {
		t.Errorf("said %q", got)
	}
	if got := p.sight(); strings.Contains(got, "lobby>") || !strings.HasSuffix(got, " …\n▮\n") {
		t.Errorf("left behind:\n%s", got)
	}
}

func TestKeysEditTheLine(t *testing.T) {
	p := sit(t, apitest.Serve(t, apitest.New()), 60, 10)
	for _, c := range []struct{ keys, want string }{
		{"one two  three" + wordLeft + backspace, "one two ▮three"},
		{ctrlW, "one ▮three"},
		{"\x1b[3~" + right + ctrlK, "one h▮"},
		{home + "> " + ctrlU, "▮one h"},
		{end + ctrlU + "e\u0301👨‍👩‍👧🇧🇷🇵🇹x" + left + backspace, "e\u0301👨‍👩‍👧🇧🇷▮x"},
		{backspace + backspace, "e\u0301▮x"},
		{backspace + "\x1b[3~", "▮"},
		{"\x1b[5~\x1b[24~\x1bOP\x00\x1c" + "a\x1b" + "m", "am▮"}, // keys without a use
		{"\x1b", "am▮"}, {"[D", "a▮m"},                           // a key in two parts
		{"\xc3", "a▮m"}, {"\xa3", "aã▮m"},
		{ctrlC, "▮"},
	} {
		p.press(c.keys)
		p.until("lobby> " + c.want + "\n")
	}
	p.press(ctrlC)
	if err := p.ends(); err != nil {
		t.Error(err)
	}
}

func TestArrowKeysNavigateInputHistory(t *testing.T) {
	p := sit(t, apitest.Serve(t, apitest.New()), 60, 20)
	p.press("one" + enter + "/nonsense" + enter + "new")
	for _, c := range []struct{ keys, want string }{
		{up, "/nonsense"}, {up, "one"}, {up, "one"}, {down, "/nonsense"}, {down, "new"}, {down, "new"},
	} {
		p.press(c.keys)
		p.until("lobby> " + c.want + "▮\n")
	}
}

func TestAPasteIsOneMessage(t *testing.T) {
	n := apitest.New()
	p := sit(t, apitest.Serve(t, n), 60, 20)
	p.press("see: \x1b[200~first\r\nsec\x1b[31mond\x07\rthi")
	p.press("rd é\xf0\x9f")
	p.press("\x91\x8d\x1b[2")
	p.press("01~!")
	p.until("lobby> see: first\nsec[31mond\nthird é👍!▮\n")
	if got := said(t, n); got != "" {
		t.Errorf("sent before Enter was pressed: %q", got)
	}
	p.press(altEnter + "end" + enter + ctrlD)
	if err := p.ends(); err != nil {
		t.Error(err)
	}
	if got := said(t, n); got != "Ana: see: first\nsec[31mond\nthird é👍!\nend" {
		t.Errorf("said %q", got)
	}
}

func TestLongInputLineKeepsConversationVisible(t *testing.T) {
	n := apitest.New()
	p := sit(t, apitest.Serve(t, n), 30, 8)
	p.until("lobby> ▮")
	p.press(strings.Repeat("0123456789", 30))
	p.until("9▮")
	n.Put("lobby", bob("n2/1", "hello"))
	p.until("Bob: hello\n")
	if rows := strings.Count(p.sight(), "\n"); rows > 8 {
		t.Errorf("%d rows:\n%s", rows, p.sight())
	}
	p.press(home)
	p.until("lobby> ▮0123")
	p.press(ctrlK)
	p.until("Bob: hello\nlobby> ▮\n")
}

func TestDeliveryTicksUpdateInPlace(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", bob("n3/1", "earlier"))
	p := sit(t, apitest.Serve(t, n), 60, 12)
	p.until("Bob: earlier") // what is typed before the history is here moves below it
	p.press("hello" + enter + "typing")
	p.until("Ana: hello …\nlobby> typing▮\n")
	awaitSaid(t, n, "Ana: hello")
	n.Put("lobby", bob("n2/1", "below"))
	p.until("Bob: below\n")
	n.SetReceived("lobby", "n1/2", 2)
	p.until("Ana: hello ✓\n")
	n.Finalise("lobby", "n1/2")
	n.SetReaders(chat.Reader{Person: chat.Person{Name: "Bob", ID: "00ff"}, UpTo: 1})
	p.until("Ana: hello ✓✓\n")
	if got := p.sight(); strings.Count(got, "hello") != 1 || !strings.HasSuffix(got, "Bob: below\nlobby> typing▮\n") {
		t.Errorf("it shows\n%s", got)
	}
	n.OnSend = func(chat.Draft) error { return chat.Errorf(chat.CodeForbidden, "You were removed.") }
	p.press(ctrlU + "again" + enter)
	p.until("Ana: again ✗\n-- You were removed.\n")
}

func TestTentativeMessagesAreConfirmedAndGetReadTicks(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", bob("n2/1", "lunch?"))
	p := sit(t, apitest.Serve(t, n), 60, 12)
	p.until("Bob: lunch?")
	p.press("yes" + enter)
	awaitSaid(t, n, "Ana: yes")
	awaitCall(t, n, "confirm "+lobbyID+" Ana n2/1")
	n.SetReaders(chat.Reader{Person: chat.Person{Name: "Bob", ID: "00ff"}, Beyond: chat.MessageSetOf("n1/2")})
	p.until("Ana: yes ✓✓\n")
	if calls := strings.Join(n.Calls(), ", "); strings.Count(calls, "confirm "+lobbyID+" Ana n2/1") != 1 {
		t.Errorf("calls: %s", calls)
	}
}

func TestSearchResultsShowDeliveryTicksAndReportTruncation(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{ID: "n1/1", Origin: "n1", Sender: "Ana", SenderID: "11ff", Text: "old words", Mine: true, Received: 2, ClientID: "a"})
	n.Finalise("lobby", "n1/1")
	for i := range 25 {
		n.Put("lobby", bob(fmt.Sprintf("n2/%d", i+1), fmt.Sprintf("word %d.", i+1)))
	}
	n.SetReaders(chat.Reader{Person: chat.Person{Name: "Bob", ID: "00ff"}, UpTo: 1})
	p := sit(t, apitest.Serve(t, n), 60, 60)
	p.until("Bob: word 25.")
	p.press("/search old" + enter)
	p.until("Ana: old words ✓✓\n-- 1 found")
	p.press("/search word" + enter)
	p.until("Bob: word 25.\n-- the newest 20 with “word”; there are more")
}

func TestCommandsReferToMessagesByDisplayedNumber(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", bob("n2/1", "lunch?"))
	n.Put("lobby", chat.Message{Kind: chat.KindJoined, Sender: "Eva", Change: chat.Change{Who: "Eva"}})
	n.Put("lobby", bob("n2/2", "or later"))
	p := sit(t, apitest.Serve(t, n), 60, 20)
	p.until("  1 Bob: lunch?")
	p.until("  2 Bob: or later")
	p.press("/reply 1 yes" + enter)
	p.until("  3 Ana, to 1: yes …")
	awaitSaid(t, n, "Ana: yes")
	answer := bob("n2/3", "good")
	answer.ReplyTo = "n1/4"
	n.Put("lobby", answer)
	p.until("  4 Bob, to 3: good")
	p.press("/reply 9 no" + enter)
	p.until("-- No message here has the number 9.")
	p.press("/edit Who has it?" + enter)
	p.until(`"Who" is not the number of a message.`)
	p.press("/reply 1" + enter)
	p.until("-- /reply needs a message number or id, and the text of \n-- your reply.")
	p.press("/forward 1,2 lobby" + enter)
	p.until("-- 2 messages forwarded to lobby")
	p.press("/hide 2,4" + enter)
	p.until("  4 Bob, to 3: (deleted on this node)")
	// Typing confirms the newest messages in the background, so only /read confirms the first one.
	p.press("/read 1" + enter + "/confirmations 3" + enter + ctrlD)
	if err := p.ends(); err != nil {
		t.Error(err)
	}
	for _, want := range []string{"confirm " + lobbyID + " Ana n2/1", "confirmations " + lobbyID + " Ana n1/4"} {
		if calls := n.Calls(); !slices.Contains(calls, want) {
			t.Errorf("no %q among the calls: %q", want, calls)
		}
	}
	if got := said(t, n); !strings.Contains(got, "Ana: yes (to n2/1)") {
		t.Errorf("said %q", got)
	}
}

func TestMessageNumbersAreStableAcrossSearchHistoryAndRoomSwitch(t *testing.T) {
	n := apitest.New()
	n.AddRoom("two", chat.Joined)
	n.Put("lobby", bob("n2/1", "hello"))
	n.Put("lobby", bob("n2/2", "a\ttab"))
	p := sit(t, apitest.Serve(t, n), 60, 30)
	p.until("  2 Bob: a    tab")
	p.press("mine" + enter)
	awaitSaid(t, n, "Ana: mine")
	for _, c := range []struct{ typed, want string }{
		{"/search hello", "  1 Bob: hello\n-- 1 found"},
		{"/history", "  3 Ana: mine …\n-- 3 of 3 messages"},
		{"/room two", "\ntwo> ▮"},
		{"/room lobby", "  3 Ana: mine …\nlobby> ▮"},
	} {
		p.press(c.typed + enter)
		p.until(c.want)
	}
	n.Put("lobby", bob("n2/3", "new"))
	p.until("  4 Bob: new")
}

func TestAMessageToThePersonRingsTheBell(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", bob("n2/1", "hello Bob"))
	p := sit(t, apitest.Serve(t, n), 60, 30)
	p.press("lunch?" + enter)
	awaitSaid(t, n, "Ana: lunch?")
	namesake := bob("n3/1", "hello")
	namesake.Sender = "Ana Lima"
	n.Put("lobby", namesake)
	n.Put("lobby", bob("n2/2", "@Ana Lima or Anabel, no"))
	p.until("Anabel, no")
	if bells, highlighted := p.called(); bells > 0 || highlighted {
		t.Errorf("%d bells, highlighted: %t, for nobody here", bells, highlighted)
	}
	answer := bob("n2/3", "yes")
	answer.ReplyTo = "n1/2"
	n.Put("lobby", answer)
	n.Put("lobby", bob("n2/4", "@ana: at noon"))
	n.Put("lobby", bob("n2/5", "bye"))
	p.until("bye")
	if bells, highlighted := p.called(); bells != 2 || !highlighted {
		t.Errorf("%d bells, highlighted: %t; want 2", bells, highlighted)
	}
}

func TestUnreadMessagesAreCounted(t *testing.T) {
	t.Parallel()
	n := apitest.New()
	for i := range 30 {
		n.Put("lobby", bob(fmt.Sprintf("n2/%d", i+1), "x"))
	}
	n.SetUnread("lobby", 25)
	n.AddRoom("work", chat.Joined)
	n.SetUnread("work", 1)
	p := sit(t, apitest.Serve(t, n), 100, 40)
	p.until("-- 5 more unread messages: /history 25\n")
	p.until("-- 1 new in work\n")
	p.press("/rooms" + enter)
	p.until("0 messages, 1 unread\n")
	n.SetUnread("work", 3)
	p.until("-- 2 new in work\n")
}

func TestTheLastMessagesAreShownFirst(t *testing.T) {
	n := apitest.New()
	for i := range 50 {
		n.Put("lobby", bob(fmt.Sprintf("n2/%d", i+1), fmt.Sprintf("word %d.", i+1)))
	}
	n.AddRoom("two", chat.Joined)
	p := sit(t, apitest.Serve(t, n), 60, 60)
	p.until(" 20 Bob: word 50.")
	if got := p.sight(); strings.Contains(got, "word 30.") || !strings.Contains(got, "  1 Bob: word 31.") {
		t.Errorf("it shows\n%s", got)
	}
	n.Finalise("lobby", "n2/1", "n2/50")
	m := bob("n2/51", "new.")
	m.Namesake = chat.NamesakeKnown
	n.Put("lobby", m)
	p.until(" 21 Bob: new.\n-- this Bob is not the Bob")
	p.press("/room two" + enter)
	p.until("-- in two")
	p.until("\ntwo> ▮\n")
	p.press("/room lobby" + enter)
	p.until(" 00ff\nlobby> ▮\n")
	p.press("/search word 4" + enter)
	p.until("Bob: word 49.\n-- 11 found")
}

// slow is a node that shows its messages only when it is told to.
type slow struct {
	*apitest.Node
	shows chan struct{}
}

func (s slow) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	<-s.shows
	return s.Node.Page(ctx, q)
}

func TestLineTypedBeforeHistoryLoadsAppearsBelowHistory(t *testing.T) {
	n := slow{apitest.New(), make(chan struct{})}
	n.Put("lobby", bob("n2/1", "from yesterday"))
	p := sit(t, apitest.Serve(t, n), 60, 12)
	p.until("lobby> ▮")
	p.press("good morning" + enter)
	awaitSaid(t, n.Node, "good morning")
	close(n.shows)
	p.until("Bob: from yesterday\n")
	p.until("Ana: good morning …\nlobby> ▮")
	if got := p.sight(); strings.Count(got, "good morning") != 1 || strings.Index(got, "yesterday") > strings.Index(got, "morning") {
		t.Errorf("shown:\n%s", got)
	}
}

func TestALineTypedAfterAChangeOfRoomGoesToTheNewRoom(t *testing.T) {
	n := apitest.New()
	n.AddRoom("two", chat.Joined)
	p := sit(t, apitest.Serve(t, n), 60, 20)
	p.until("lobby> ▮")
	p.press("/room two" + enter + "hello" + enter)
	p.until("-- in two")
	p.until("two> ▮")
	for changes := n.Changes(t.Context()); ; <-changes {
		page, err := n.Page(t.Context(), chat.PageQuery{Room: "two"})
		if err != nil {
			t.Fatal(err)
		}
		if len(page.Messages) > 0 {
			break
		}
	}
	n.SetReceived("two", "n1/1", 2)
	p.until("Ana: hello ✓\n")
	if got := p.sight(); strings.Count(got, "hello") != 1 {
		t.Errorf("it shows\n%s", got)
	}
}

func TestChatShowsTheRoomsWaitReason(t *testing.T) {
	n := apitest.New()
	n.AddRoom("lobby", chat.Joining)
	n.SetWaiting("lobby", chat.WaitInviters)
	p := sit(t, apitest.Serve(t, n), 80, 20)
	p.until("-- None of the members in the invite can be reached.")
	n.SetWaiting("lobby", chat.WaitAlone)
	n.AddRoom("lobby", chat.Joined)
	p.until("-- Nobody else is here.")
	p.until("lobby> ▮\n")
}

func TestWhoAndMembersCommandsBothListMembers(t *testing.T) {
	n := apitest.New()
	n.Answers.Members = []chat.Member{{Name: "n7", Title: "Zoe", State: chat.PeerConnected, People: []chat.Person{{Name: "Zoe", Owner: true}}}}
	for _, command := range []string{"/who", "/members"} {
		p := sit(t, apitest.Serve(t, n), 80, 20)
		p.press(command + enter)
		p.until("here: Zoe")
	}
}

func TestInteractiveChatWaitsForJoinApprovalWithoutTimeout(t *testing.T) {
	t.Parallel()
	for answer, then := range map[chat.RoomState]string{chat.Joined: "lobby> ▮\n", chat.Failed: ""} {
		n := apitest.New()
		n.AddRoom("lobby", chat.Joining)
		n.SetWaiting("lobby", chat.WaitApproval)
		p := sitFor(t, apitest.Serve(t, n), time.Millisecond, 100, 20)
		p.until("-- The chat starts once")
		select {
		case err := <-p.done:
			t.Fatalf("the chat ended while an administrator was asked: %v", err)
		case <-time.After(100 * time.Millisecond): // many times as long as a program would wait
		}
		if !slices.Contains(n.Calls(), "join user Ana") {
			t.Errorf("the administrator does not read who asks: %q", n.Calls())
		}
		n.AddRoom("lobby", answer)
		if then != "" {
			p.until(then)
		} else if err := <-p.done; chat.CodeOf(err) != chat.CodeForbidden {
			t.Errorf("after the refusal it ends with %v", err)
		}
	}
}

func TestAPersonIsToldOfARemovalAtOnce(t *testing.T) {
	n := apitest.New()
	room, err := n.Room(t.Context(), chat.DefaultRoom)
	if err != nil {
		t.Fatal(err)
	}
	removal := func(id, by string) chat.Event {
		return chat.Event{Type: chat.EventRoom, Room: "lobby", RoomID: id, State: chat.StateRemoved, Waiting: chat.Waiting{Reason: chat.WaitRemoved, Members: []string{by}}}
	}
	n.Answers.Events = []chat.Event{removal("another", "Eva"), removal(room.ID, "Diego")}
	p := sit(t, apitest.Serve(t, n), 100, 10)
	p.until("-- lobby: Diego removed you from this room.")
	if strings.Contains(p.sight(), "Eva") {
		t.Errorf("told of another room:\n%s", p.sight())
	}
}

func TestDecisionAboutEachDeviceOfAPersonIsShownOnce(t *testing.T) {
	n := apitest.New()
	for _, id := range []string{"n2/1", "n2/2"} {
		m := bob(id, "")
		m.Kind, m.Change = chat.KindPromoted, chat.Change{Who: "Diego", By: "Bob"}
		n.Put("lobby", m)
	}
	n.Put("lobby", bob("n2/3", "hello"))
	p := sit(t, apitest.Serve(t, n), 100, 10)
	p.until("hello")
	if strings.Count(p.sight(), "Diego") != 1 {
		t.Errorf("the screen shows:\n%s", p.sight())
	}
}

func TestTabCompletesCommandsRoomsAndNames(t *testing.T) {
	n := apitest.New()
	n.AddRoom("garden", chat.Joined)
	n.Answers.Members = []chat.Member{{Name: "n2", People: []chat.Person{{Name: "Bruno"}, {Name: "Ana Maria"}}}}
	n.Put("lobby", bob("n2/1", "hello"))
	p := sit(t, apitest.Serve(t, n), 60, 20)
	p.until("Bob: hello")
	for _, c := range []struct{ keys, want string }{
		{"/se" + tab, "/search ▮"},
		{ctrlU + "/room " + tab, "/room lobby ▮"},
		{tab, "/room garden ▮"},
		{ctrlU + "hi b" + tab, "hi Bruno ▮"},
		{tab, "hi Bob ▮"},
		{tab + "and an" + tab, "hi Bruno and Ana Maria ▮"},
		{"x" + tab, "hi Bruno and Ana Maria x▮"},
		{ctrlU + "@an" + tab, "@Ana Maria ▮"},
		{":smile" + tab, "@Ana Maria 😄 ▮"},
	} {
		p.press(c.keys)
		p.until("lobby> " + c.want + "\n")
	}
}

func TestResizeRedrawsMessagesAndInputWithoutDuplicates(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", bob("n2/1", strings.Repeat("many words ", 12)))
	p := sit(t, apitest.Serve(t, n), 60, 20)
	p.press("unfinished")
	p.until("lobby> unfinished▮\n")
	p.resize(40, 10)
	p.resized <- os.Interrupt // any signal will do
	p.until("lobby> unfinished▮\n")
	n.Put("lobby", bob("n2/2", "more"))
	p.until("Bob: more\nlobby> unfinished▮\n")
	if got := p.sight(); strings.Count(got, "many") != 12 || strings.Count(got, "lobby>") != 1 {
		t.Errorf("it shows\n%s", got)
	}
	p.press(ctrlL)
	p.until("Bob: more\nlobby> unfinished▮\n")
}

func TestAPersonMayWriteWhileTheNodeIsAway(t *testing.T) {
	n := apitest.New()
	s := apitest.Serve(t, n)
	p := sit(t, s, 60, 20)
	p.until("lobby> ▮")
	s.Stop()
	p.until("-- not connected")
	p.press("one" + enter + "two" + enter + ctrlD)
	p.until("press Ctrl-C \n-- to quit now")
	s.Start()
	p.until("-- reconnected")
	if err := p.ends(); err != nil {
		t.Error(err)
	}
	if got := said(t, n); got != "Ana: one\nAna: two" {
		t.Errorf("said %q", got)
	}
}

func TestCtrlCLeavesAtOnceAndNamesWhatIsUnsent(t *testing.T) {
	s := apitest.Serve(t, apitest.New())
	p := sit(t, s, 60, 20)
	p.until("lobby> ▮")
	s.Stop()
	p.until("-- not connected")
	p.press("one" + enter + ctrlC)
	if err := p.ends(); err == nil || !strings.Contains(err.Error(), "“one”") {
		t.Errorf("it ended with %v", err)
	}
}

// panicking is the environment variable that names the data directory for the process that panics.
const panicking = "TERTULIA_TEST_PANIC"

type brokenKeys struct{}

func (brokenKeys) Read([]byte) (int, error) { panic("a key stuck") }

func TestPanicRestoresTerminalMode(t *testing.T) {
	if dir := os.Getenv(panicking); dir != "" { // this process cannot clean up, so the node is its parent's
		c, err := client.Local(dir)
		if err != nil {
			t.Fatal(err)
		}
		terminal.Run(t.Context(), c, terminal.Config{In: brokenKeys{}, Out: io.Discard, Room: chat.DefaultRoom, Wait: patience, Console: &terminal.Console{
			Raw:  func() (func(), error) { return func() { fmt.Println("given back") }, nil },
			Size: func() (int, int) { return 80, 24 },
		}})
		return
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "api"), []byte(apitest.Serve(t, apitest.New()).Address()), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(os.Args[0], "-test.run=^TestPanicRestoresTerminalMode$")
	cmd.Env = append(os.Environ(), panicking+"="+dir)
	out, err := cmd.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "given back\npanic: a key stuck") {
		t.Errorf("ended with %v and\n%s", err, out)
	}
}

func TestAnAdministratorAnswersNewcomersInTheChat(t *testing.T) {
	n := apitest.New()
	n.Answers.Events = []chat.Event{{Type: chat.EventNewcomer, Room: "lobby", RoomID: lobbyID, NodeID: "n5", Title: "Ben", RemovedBy: "Eve"}}
	p := sit(t, apitest.Serve(t, n), 80, 20)
	p.until(`-- "Ben" would like to join lobby. Eve removed this member before.`)
	p.press("/accept Ben" + enter)
	p.until("-- Ben can now join")
	p.press("/refuse Eva" + enter)
	p.until("-- Eva was refused")
	p.press("/refuse" + enter)
	p.until("-- /refuse needs the name of the person who made the request.")
	p.press(ctrlD)
	if err := p.ends(); err != nil {
		t.Error(err)
	}
	if calls := strings.Join(n.Calls(), ", "); !strings.Contains(calls, "accept Ben in "+lobbyID+", refuse Eva in "+lobbyID) {
		t.Errorf("calls: %s", calls)
	}
}

// finalising is a node on which a message becomes final just before a stream reads the tentative ones.
type finalising struct {
	*apitest.Node
	id string
}

func (f finalising) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	if q.After != "" {
		f.Finalise("lobby", f.id)
	}
	return f.Node.Page(ctx, q)
}

func TestOldMessageThatBecomesFinalDuringTheCatchUpIsNotShownAsNew(t *testing.T) {
	n := finalising{apitest.New(), "n2/1"}
	for i := range 30 {
		n.Put("lobby", bob(fmt.Sprintf("n2/%d", i+1), fmt.Sprintf("word %d.", i+1)))
	}
	p := sit(t, apitest.Serve(t, n), 60, 60)
	p.until(" 20 Bob: word 30.")
	n.Put("lobby", bob("n2/31", "new."))
	p.until("Bob: new.")
	if got := p.sight(); strings.Contains(got, "word 1.") {
		t.Errorf("it shows\n%s", got)
	}
}
