package terminal_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/client/terminal"
	"tertulia/internal/testing/testenv"
)

// sendingNode has a member that sends every file, though no byte has come yet.
type sendingNode struct{ *fileNode }

func (n sendingNode) Info(ctx context.Context, room, id string) (chat.Info, error) {
	info, err := n.fileNode.Info(ctx, room, id)
	info.Message.File.Arriving = true
	return info, err
}

func TestGetReportsNoWaitReasonWhileAMemberIsSending(t *testing.T) {
	if !testenv.Long() {
		t.Skip("waits for 4 s")
	}
	inFolder(t)
	n := sendingNode{newFileNode(func(context.Context) { time.Sleep(4 * time.Second) })} // longer than fileSilence
	v := talk(t, apitest.Serve(t, n), terminal.Config{JSON: true})
	v.say(`{"get":"n2/1"}`)
	for e := v.next(); e["state"] != "here"; e = v.next() {
		if e["reason"] != nil {
			t.Fatalf("it says %v", e)
		}
	}
}

func TestGetToExistingFileIsRejectedBeforeDownload(t *testing.T) {
	inFolder(t)
	n := newFileNode(forever)
	n.Put("lobby", bob("n2/1", "the plan"))
	p := sit(t, apitest.Serve(t, n), 100, 20)
	p.until("  1 Bob: the plan")
	p.press("/get 1 a.txt" + enter)
	p.until("/get 1 NAME")
	if got := p.sight(); strings.Contains(got, "as soon as") {
		t.Errorf("it promises the file:\n%s", got)
	}
	p.press("/get 1 b.txt" + enter)
	p.until("the file will be saved as soon as it is downloaded")
}

func TestGetCommandShowsProgressAndResumeHintOnInterrupt(t *testing.T) {
	inFolder(t)
	n := newFileNode(forever)
	n.Put("lobby", bob("n2/1", "the plan"))
	p := sit(t, apitest.Serve(t, n), 100, 20)
	p.until("  1 Bob: the plan")
	p.press("/get 1 b.txt" + enter)
	p.until("the file will be saved as soon as it is downloaded")
	n.here.Store(1 << 19)
	p.until("plan.pdf: " + chat.SizeText(1<<19) + " of " + chat.SizeText(1<<20))
	p.press(ctrlC)
	if message, hint := terminal.Words(p.ends()); !strings.Contains(message, "“/get 1 b.txt”") || !strings.Contains(hint, "/search") {
		t.Errorf("it says %q, with the hint %q", message, hint)
	}
}

// forgetfulNode stores each message, and loses its first answer for it, like a node that is killed at that moment.
type forgetfulNode struct {
	*apitest.Node
	asked sync.Map // by client id
}

func (n *forgetfulNode) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	outcomes := n.Node.SendAll(ctx, drafts)
	for i, d := range drafts {
		if _, again := n.asked.LoadOrStore(d.ClientID, true); !again {
			outcomes[i] = chat.Outcome{Err: chat.Errorf(chat.CodeUnreachable, "The node is not responding.")}
		}
	}
	return outcomes
}

func TestFileOrForwardIsSentOnceWhenResponseIsLost(t *testing.T) {
	inFolder(t)
	for _, line := range []string{"/file a.txt", "/forward n2/1 lobby"} {
		n := &forgetfulNode{Node: apitest.New()}
		n.Put("lobby", bob("n2/1", "the plan"))
		if err := pipe(t, apitest.Serve(t, n), terminal.Config{JSON: true}, line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
		if page, _ := n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 9}); len(page.Messages) != 2 {
			t.Errorf("%s: the room has %+v", line, page.Messages)
		}
	}
}

func TestFileCommandWarnsToStayOnlineUntilAMemberHasTheFile(t *testing.T) {
	inFolder(t)
	n := apitest.New()
	n.Answers.View.Warnings = []chat.Warning{{Kind: chat.WarnUpload, File: "a.txt"}}
	p := sit(t, apitest.Serve(t, n), 100, 20)
	p.until("lobby> ▮")
	p.press("/file a.txt" + enter)
	p.until("No member is known to have all of a.txt yet. Stay online")
}

func TestSendingDirectoryOrOversizedFileReportsError(t *testing.T) {
	inFolder(t)
	if err := errors.Join(os.Mkdir("holiday", 0o700), os.Truncate("a.txt", 1<<30+1)); err != nil {
		t.Fatal(err)
	}
	v := talk(t, apitest.Serve(t, apitest.New()), terminal.Config{JSON: true})
	for path, want := range map[string]string{"holiday": "holiday is a folder, not a file.", "a.txt": "a.txt is too large: a file can be at most 1 GiB."} {
		v.say(`{"file":"` + path + `"}`)
		if e := v.until("error"); e["message"] != want || e["hint"] == nil {
			t.Errorf("%s: %v", path, e)
		}
	}
}

func TestATypedPathMayHaveQuotes(t *testing.T) {
	inFolder(t)
	v := talk(t, apitest.Serve(t, newFileNode(func(context.Context) {})), terminal.Config{JSON: true})
	v.say(`/get n2/1 "b c.txt"`)
	for v.until("file")["state"] != "here" {
	}
	if _, err := os.Stat("b c.txt"); err != nil {
		t.Fatal(err)
	}
	v = talk(t, apitest.Serve(t, apitest.New()), terminal.Config{JSON: true})
	for _, line := range []string{`/file "b c.txt"`, `/original 'b c.txt'`} {
		v.say(line)
		v.until("sent")
	}
	for line, want := range map[string]string{`/file "no.txt"`: "The file no.txt does not exist.", `{"file":"'a.txt'"}`: "The file 'a.txt' does not exist."} {
		v.say(line)
		if e := v.until("error"); e["message"] != want {
			t.Errorf("%s: %v", line, e)
		}
	}
}
