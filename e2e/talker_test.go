//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

// talker is a person at a node, whose client may be killed at any time. What it was
// handed and what it printed is recorded for e2e/judge.
type talker struct {
	*member
	person string
	record string // a directory

	mu      sync.Mutex
	said    []string // lines for `chat --json`
	clients int      // so far
	client  *exec.Cmd
	hand    io.Writer // to the record, then to the client
	end     io.Closer // the client's stdin
}

const (
	talkPace     = 200 * time.Millisecond // between two messages of a person, on average
	talkPatience = 3 * time.Minute        // until what a person said is final everywhere
	mostWords    = 150                    // messages of a person: a storm is longer where the machine is slow
	longText     = 2000                   // bytes
	fileEvery    = 25                     // messages
	largestFile  = 1 << 20                // bytes
)

// attach starts a client, and returns when it hears the room. It does not know what
// became of the words that the one before was handed, and is handed all of them again.
func (k *talker) attach() {
	k.t.Helper()
	k.mu.Lock()
	defer k.mu.Unlock()
	k.clients++
	name := filepath.Join(k.record, fmt.Sprintf("%s.%s.%02d", k.name, k.person, k.clients))
	k.client = exec.Command(built(k.t, "E2E_HEADLESS"), "chat", "--json", "--data", k.dir, "--username", k.person,
		"--until", "final", "--wait", talkPatience.String())
	k.client.Env = cleanEnv()
	out := create(k.t, name+".out")
	k.client.Stdout = out
	k.client.Stderr = create(k.t, name+".err")
	stdin, err := k.client.StdinPipe()
	if err != nil {
		k.t.Fatal(err)
	}
	k.hand, k.end = io.MultiWriter(create(k.t, name+".in"), stdin), stdin
	if err := k.client.Start(); err != nil {
		k.t.Fatal(err)
	}
	eventually(k.t, "the client of "+k.name+" is attached", func() bool {
		info, err := out.Stat()
		return err == nil && info.Size() > 0
	})
	io.WriteString(k.hand, strings.Join(k.said, ""))
}

func (k *talker) killClient() {
	k.client.Process.Kill()
	k.client.Wait()
}

// talk says something now and then, sometimes with a file, until ctx ends.
func (k *talker) talk(ctx context.Context, dice *rand.Rand) {
	fileAt := dice.IntN(fileEvery)
	for n := 1; n <= mostWords; n++ {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Duration(dice.Int64N(int64(2 * talkPace)))):
		}
		text := fmt.Sprintf("%s %d", k.person, n)
		if dice.IntN(10) == 0 {
			text += strings.Repeat(" and so on", dice.IntN(longText/10))
		}
		clientID := fmt.Sprintf("%s-%d", k.name, n)
		d := draft{Text: text, ClientID: clientID}
		if n%fileEvery == fileAt {
			d.File = k.makeFile(clientID, dice)
		}
		k.say(d)
		switch dice.IntN(40) {
		case 0, 1: // a program that got no answer
			k.say(d)
		case 2: // a mistake
			k.say(draft{Text: text + "?", ClientID: clientID})
		}
	}
}

// draft is a line for `chat --json`.
type draft struct {
	Text     string `json:"text"`
	ClientID string `json:"client_id"`
	File     string `json:"file,omitempty"`
}

// filePath returns the place in the record for the file of a message. The owner is "sent" or a node.
func (k *talker) filePath(owner, clientID string) string {
	dir := filepath.Join(k.record, "files", owner)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		k.t.Error(err)
	}
	return filepath.Join(dir, clientID)
}

// makeFile writes a file of random bytes for a message, and returns its path.
func (k *talker) makeFile(clientID string, dice *rand.Rand) string {
	content := make([]byte, 1+dice.IntN(largestFile))
	for i := range content {
		content[i] = byte(dice.Uint32())
	}
	content[0] = 'T' // no picture or film begins so; those are changed when they are cleaned
	path := k.filePath("sent", clientID)
	if err := os.WriteFile(path, content, 0o644); err != nil {
		k.t.Error(err)
	}
	return path
}

// saveFiles has a client save the file of each final message into the record.
func (k *talker) saveFiles() {
	var gets strings.Builder
	for _, l := range k.listed() {
		if l.File != nil {
			fmt.Fprintf(&gets, `{"get":%q,"to":%q}`+"\n", l.ID, k.filePath(k.name, l.ClientID))
		}
	}
	ctx, cancel := context.WithTimeout(k.t.Context(), 2*patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, k.program(), "chat", "--json", "--data", k.dir, "--username", k.person, "--wait", patience.String())
	cmd.Env, cmd.Stdin = cleanEnv(), strings.NewReader(gets.String())
	if out, err := cmd.CombinedOutput(); err != nil {
		k.t.Errorf("%s does not get all files: %v: %s", k.name, err, lastLines(string(out), 5))
	}
}

func (k *talker) say(d draft) {
	line, err := json.Marshal(d)
	if err != nil {
		k.t.Error(err)
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.said = append(k.said, string(line)+"\n")
	k.hand.Write(append(line, '\n')) // a dead client takes nothing; the next one is handed it
}

// finish ends the input of the client, and returns when all that it was handed is final
// or refused.
func (k *talker) finish() {
	k.end.Close()
	late := time.AfterFunc(2*talkPatience, k.killClient)
	k.client.Wait()
	if !late.Stop() {
		k.t.Errorf("the client of %s does not end", k.name)
	}
}

// keep records the history of the node.
func (k *talker) keep(as string) {
	k.t.Helper()
	cmd := exec.Command(built(k.t, "E2E_HEADLESS"), "history", "--json", "--data", k.dir)
	cmd.Env = cleanEnv()
	cmd.Stdout = create(k.t, filepath.Join(k.record, k.name+"."+as))
	if err := cmd.Run(); err != nil {
		k.t.Errorf("history of %s: %v", k.name, err)
	}
}

func create(t *testing.T, name string) *os.File {
	t.Helper()
	file, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	return file
}
