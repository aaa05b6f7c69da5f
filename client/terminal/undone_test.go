package terminal_test

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal"
	"tertulia/internal/file/savefile/savefiletest"
)

// shortWait is a Config.Wait that a test outlasts. It only begins once the conversation is attached.
const shortWait = 500 * time.Millisecond

// fileNode is a node whose transfers a test holds up. Every message has a file, whose name leads out of the folder.
type fileNode struct {
	*apitest.Node
	hold func(ctx context.Context) // called in the middle of a transfer
	here atomic.Int64              // bytes of a file that have arrived
}

func newFileNode(hold func(ctx context.Context)) *fileNode {
	return &fileNode{Node: apitest.New(), hold: hold}
}

func (n *fileNode) AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (string, error) {
	n.hold(ctx)
	return n.Node.AddFile(ctx, name, r, o)
}

func (n *fileNode) Info(context.Context, string, string) (chat.Info, error) {
	return chat.Info{Message: chat.Message{File: &chat.File{Name: "../plan.pdf", Size: 1 << 20, State: chat.FileComing, Here: n.here.Load()}}}, nil
}

func (n *fileNode) ReadFile(ctx context.Context, room, id string, w io.Writer) error {
	n.hold(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return n.Node.ReadFile(ctx, room, id, w)
}

func (n *fileNode) Hide(ctx context.Context, _ string, _ []string) error {
	n.hold(ctx)
	return nil
}

func forever(ctx context.Context) { <-ctx.Done() }

// inFolder moves the test to a folder with the file a.txt.
func inFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("a.txt", []byte("12345"), 0o600); err != nil {
		t.Fatal(err)
	}
}

// pipe gives lines to a conversation that is attached, and returns how it ends.
func pipe(t *testing.T, s *apitest.Server, cfg terminal.Config, lines ...string) error {
	t.Helper()
	v := talk(t, s, cfg)
	v.line()
	v.say(lines...)
	v.stdin.Close()
	for range v.stdout {
	}
	return <-v.done
}

func TestUploadContinuesPastWaitTimeout(t *testing.T) {
	inFolder(t)
	for line, json := range map[string]bool{"/file a.txt": false, `{"file":"a.txt"}`: true} {
		n := newFileNode(func(context.Context) { time.Sleep(2 * shortWait) })
		if err := pipe(t, apitest.Serve(t, n), terminal.Config{JSON: json, Wait: shortWait}, line, "after it"); err != nil {
			t.Errorf("%s: %v", line, err)
		}
		page, _ := n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 9})
		if len(page.Messages) != 2 || page.Messages[0].File == nil {
			t.Errorf("%s: the room has %+v", line, page.Messages)
		}
	}
}

func TestGetContinuesPastWaitTimeoutWhileDataArrives(t *testing.T) {
	inFolder(t)
	for line, json := range map[string]bool{"/get n2/1": false, `{"get":"n2/1"}`: true} {
		n := newFileNode(nil)
		n.hold = func(context.Context) {
			n.here.Add(1)
			n.SetUnread("lobby", 0) // tells of a change
			time.Sleep(2 * shortWait)
		}
		err := pipe(t, apitest.Serve(t, n), terminal.Config{JSON: json, Wait: shortWait}, line)
		if got, _ := os.ReadFile("plan.pdf"); err != nil || string(got) != "n2/1" {
			t.Errorf("%s: saved %q, %v", line, got, err)
		}
		savefiletest.WantMark(t, "plan.pdf")
		os.Remove("plan.pdf")
	}
}

func TestTimeoutErrorListsEveryUnfinishedCommand(t *testing.T) {
	inFolder(t)
	s := apitest.Serve(t, newFileNode(forever))
	for _, c := range []struct {
		json         bool
		lines, named []string
	}{
		{false, []string{"/file a.txt", "/forward n1/1 club", "text"}, []string{"“/file a.txt”", "“/forward n1/1 club”", "“text”"}},
		{true, []string{`{"file":"a.txt","text":"look","client_id":"c1"}`}, []string{"“/file a.txt” (c1)"}},
		{false, []string{"/get n2/1"}, []string{"“/get n2/1”"}},
		{true, []string{`{"get":"n2/1","to":"b"}`}, []string{"“/get n2/1 b”"}},
		{false, []string{"/hide n2/1", "/read n2/1"}, []string{"“/hide n2/1”", "“/read n2/1”"}},
	} {
		err := pipe(t, s, terminal.WithSilence(terminal.Config{JSON: c.json, Wait: time.Millisecond}, time.Millisecond), c.lines...)
		for _, name := range c.named {
			if chat.CodeOf(err) != chat.CodeUnreachable || !strings.Contains(err.Error(), name) {
				t.Errorf("%q ended with %v, want %s", c.lines, err, name)
			}
		}
	}
	if left, _ := filepath.Glob("*"); len(left) != 1 {
		t.Errorf("the folder has %q", left)
	}
}

func TestUntilFinalAlsoWaitsForFilesAndForwards(t *testing.T) {
	inFolder(t)
	for line, room := range map[string]string{"/file a.txt": "lobby", "/forward n2/1 club": "club"} {
		n := apitest.New()
		n.AddRoom("club", chat.Joined)
		s := apitest.Serve(t, n)
		if err := pipe(t, s, terminal.Config{UntilFinal: true, Wait: shortWait}, line); err == nil || !strings.Contains(err.Error(), line) {
			t.Errorf("%s never became final, and ended with %v", line, err)
		}
		v := talk(t, s, terminal.Config{JSON: true, UntilFinal: true})
		v.say(line)
		v.stdin.Close()
		n.Finalise(room, v.until("sent")["id"].(string))
		if _, err := v.rest(); err != nil {
			t.Errorf("%s became final, and ended with %v", line, err)
		}
	}
}

func TestDeletionInAnEarlierRoomIsNotAwaited(t *testing.T) {
	cfg := terminal.Config{UntilFinal: true, Wait: shortWait}
	if err := pipe(t, apitest.Serve(t, apitest.New()), cfg, "/delete n2/1@0123456789ab"); err != nil {
		t.Errorf("it ended with %v", err)
	}
}

func TestUntilFinalTimeoutListsUnfinalizedDeletion(t *testing.T) {
	err := pipe(t, apitest.Serve(t, apitest.New()), terminal.Config{UntilFinal: true, Wait: shortWait}, "/delete n2/1")
	if err == nil || !strings.Contains(err.Error(), "n2/1 deleted") {
		t.Errorf("it ended with %v", err)
	}
}

func TestTwoFilesOfOneNameDoNotReplaceEachOther(t *testing.T) {
	inFolder(t)
	var both sync.WaitGroup
	both.Add(2)
	n := newFileNode(func(context.Context) { both.Done(); both.Wait() })
	if err := pipe(t, apitest.Serve(t, n), terminal.Config{}, "/get n2/1", "/get n2/2"); !errors.Is(err, terminal.ErrRefused) {
		t.Errorf("it ended with %v", err)
	}
}

func TestGetAfterRoomSwitchUsesTheNewRoom(t *testing.T) {
	inFolder(t)
	n := newFileNode(func(context.Context) {})
	n.AddRoom("club", chat.Joined)
	club, _ := n.Room(t.Context(), "club")
	err := pipe(t, apitest.Serve(t, n), terminal.Config{}, "/room club\n/get n2/1")
	if calls := strings.Join(n.Calls(), "\n"); err != nil || !strings.Contains(calls, "read file "+club.ID) {
		t.Errorf("%v, after\n%s", err, calls)
	}
}

func TestPipedLinesAfterFailedRoomSwitchAreNotSent(t *testing.T) {
	n := apitest.New()
	err := pipe(t, apitest.Serve(t, n), terminal.Config{}, "before\n/room nowhere\npsst\n/rooms\npsst\n/room lobby\nafter")
	if got := said(t, n); !errors.Is(err, terminal.ErrRefused) || strings.Contains(got, "psst") || !strings.Contains(got, "before") || !strings.Contains(got, "after") {
		t.Errorf("%v, and the lobby has %q", err, got)
	}
}

func TestMistypedRoomSwitchBlocksFollowingPipedLines(t *testing.T) {
	for command, sent := range map[string]bool{
		"/driect": false, "/Direct": false, "/rom": false, "/rooom": false, "/nötes": false, "/dm": false,
		"/rooms": false, "/roomclub": false, "/ room": false, "/room\tclub": false,
		"/dirkt": false, "/dir": false, "/pm": false, "/whisper": false, " /room": false, "\t/direct": false, `\room`: false,
		"/boot": true, "/notes/today.txt": true,
		"/usr/bin": true, "/hlep": true, "/vote": true,
	} {
		n := apitest.New()
		err := pipe(t, apitest.Serve(t, n), terminal.Config{}, command+" bob\npsst")
		if got := said(t, n); strings.Contains(got, "psst") != sent || err == nil && !sent {
			t.Errorf("%s: %v, and the lobby has %q", command, err, got)
		}
	}
}

func TestTextThatOnlyResemblesACommandIsSent(t *testing.T) {
	for _, line := range []string{" /usr/bin is full", `\o/`, " /help", `\notes are due`, " /room", " /roomy hall", "//room x"} {
		n := apitest.New()
		if err := pipe(t, apitest.Serve(t, n), terminal.Config{}, line+"\nnext"); err != nil || !strings.Contains(said(t, n), "next") {
			t.Errorf("%q: %v", line, err)
		}
	}
}

func TestAnUnknownCommandGetsASuggestion(t *testing.T) {
	for line, want := range map[string]string{
		"/dirkt bob": "Did you mean /direct NAME", "/pm bob": "Did you mean /direct NAME", "/hlep": "Did you mean /help", "/vtoe 1": "Did you mean /vote",
		"/HISTORY": "Did you mean /history", `\room club`: "Write /room at the very beginning", "/usr/bin": "/help lists",
	} {
		if got := answerTo(t, apitest.New(), line); !strings.Contains(got, want) {
			t.Errorf("%s: %s", line, got)
		}
	}
}

func TestJSONLineWithTwoActionsIsRejected(t *testing.T) {
	if err := pipe(t, apitest.Serve(t, apitest.New()), terminal.Config{JSON: true}, `{"hide":"n2/1","file":"a.txt"}`); chat.CodeOf(err) != chat.CodeForbidden {
		t.Errorf("it ended with %v", err)
	}
}

func TestInputReadErrorFailsTheRunAndDropsPartialLine(t *testing.T) {
	n := apitest.New()
	c := client.New(apitest.Serve(t, n).Dial)
	defer c.Close()
	in := io.MultiReader(strings.NewReader("whole\nha"), iotest.ErrReader(errors.New("bad sector")))
	var out strings.Builder
	err := terminal.Run(t.Context(), c, terminal.Config{In: in, Out: &out, Room: "lobby", Username: "Ana", Wait: time.Minute})
	page, _ := n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 9})
	if !errors.Is(err, terminal.ErrRefused) || !strings.Contains(out.String(), "bad sector") || len(page.Messages) != 1 {
		t.Errorf("%v, with %d messages and the output %q", err, len(page.Messages), out.String())
	}
}

func TestHistoryReplayThatTimesOutFailsTheRun(t *testing.T) {
	n := apitest.New()
	n.Put("lobby", chat.Message{State: chat.Final, Index: 1, Text: "a"})
	stuck := make(chan struct{})
	defer close(stuck)
	n.OnFinals = func() { <-stuck }
	v := talk(t, apitest.Serve(t, n), terminal.Config{JSON: true, Replay: true, Wait: time.Millisecond})
	v.stdin.Close()
	if _, err := v.rest(); err == nil || !strings.Contains(err.Error(), "earlier messages") {
		t.Errorf("it ended with %v", err)
	}
}

func TestFileWithUnstrippedMetadataIsFlaggedInJSONAndRejectedInTextMode(t *testing.T) {
	inFolder(t)
	if err := os.WriteFile("scan", []byte("II*\x00"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		path       string
		node, want chat.Uncleaned
	}{{"a.txt", chat.UncleanedDamaged, chat.UncleanedDamaged}, {"scan", "", chat.UncleanedFormat}} {
		n := apitest.New()
		n.Answers.Uncleaned = c.node
		s := apitest.Serve(t, n)
		err := pipe(t, s, terminal.Config{}, "/file "+c.path)
		if page, _ := n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 9}); !errors.Is(err, terminal.ErrRefused) || len(page.Messages) > 0 {
			t.Errorf("/file %s: %v, and the room has %+v", c.path, err, page.Messages)
		}
		v := talk(t, s, terminal.Config{JSON: true})
		v.say(`{"file":"`+c.path+`"}`, `{"file":"`+c.path+`","keep_metadata":true}`)
		if first, second := v.until("sent"), v.until("sent"); first["uncleaned"] != string(c.want) || second["uncleaned"] != nil {
			t.Errorf("%s: %v, and with its metadata %v", c.path, first, second)
		}
	}
}

// echolessNode accepts messages, but never shows them.
type echolessNode struct{ *apitest.Node }

func (echolessNode) Send(context.Context, chat.Draft) (chat.Sent, error) {
	return chat.Sent{ID: "saved"}, nil
}

func (echolessNode) SendAll(context.Context, []chat.Draft) []chat.Outcome {
	return []chat.Outcome{{Sent: chat.Sent{ID: "saved"}}}
}

func TestSavedMessageWithoutAnEchoIsReportedAsSaved(t *testing.T) {
	v := talk(t, apitest.Serve(t, echolessNode{apitest.New()}), terminal.Config{})
	v.line()
	v.say("hello")
	v.stdin.Close()
	if line := v.line(); !strings.Contains(line, "Your last message is saved") {
		t.Errorf("the session prints %q", line)
	}
}
