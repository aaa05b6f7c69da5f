package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

const (
	startLimit = 60 * time.Second // for a node to start
	minUptime  = "1s"             // uptime required before a member may vote or lead
)

// node is a process on a data directory of its own.
type node struct {
	name   string
	dir    string
	client *client.Client
	cmd    *exec.Cmd
	killed chan struct{} // closed when the process is killed on purpose
	ended  chan struct{} // closed when the process has exited
}

// start starts the process of a node and returns the invite that it prints, if it does.
func (g *group) start(ctx context.Context, n *node, more ...string) (invite string, err error) {
	args := []string{
		"--headless", "--json", "--data", n.dir, "--node-id", n.name, "--passphrase-file", g.passphrase(),
		"--listen", "/ip4/127.0.0.1/tcp/0", "--no-mdns", "--no-dht", "--log", "warn",
		"--api", "127.0.0.1:0", // a node that is killed would leave its unix socket behind
		"--leader-stability", minUptime, "--leader-hold", minUptime,
	}
	n.cmd = exec.Command(g.program, append(args, more...)...)
	n.cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "TERTULIA_") })
	log, err := os.OpenFile(n.dir+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return "", err
	}
	defer log.Close()
	n.cmd.Stderr = log
	out, err := n.cmd.StdoutPipe()
	if err != nil {
		return "", err
	}
	if err := n.cmd.Start(); err != nil {
		return "", &chat.Error{Code: chat.CodeInternal, Message: "The program cannot start a node.", Err: err}
	}
	n.killed, n.ended = make(chan struct{}), make(chan struct{})
	ready := make(chan string, 1)
	go func() {
		defer close(n.ended)
		lines := bufio.NewReader(out)
		line, _ := lines.ReadString('\n') // an early exit is reported below
		ready <- line
		io.Copy(io.Discard, lines) //nolint:errcheck // it ends with the process
		n.cmd.Wait()               //nolint:errcheck // it was killed, or its log says more
		select {
		case <-n.killed:
		default:
			g.fail(chat.Errorf(chat.CodeInternal, "Node %s exited unexpectedly.", n.name).
				WithHint("Last line of its log: %s", lastLine(n.dir+".log")))
		}
	}()
	select {
	case line := <-ready:
		var event struct{ Invite string }
		if err := json.Unmarshal([]byte(line), &event); err != nil {
			<-n.ended
			return "", err
		}
		return event.Invite, nil
	case <-ctx.Done():
		return "", ctx.Err()
	case <-time.After(startLimit):
		return "", chat.Errorf(chat.CodeUnreachable, "Node %s did not start within %s.", n.name, startLimit)
	}
}

// lastLine returns the end of a file, for an error.
func lastLine(name string) string {
	text, err := os.ReadFile(name)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return lines[len(lines)-1]
}

// kill ends the process of a node as a power cut would.
func (n *node) kill() {
	if n.ended == nil {
		return
	}
	select {
	case <-n.killed:
	default:
		close(n.killed)
	}
	n.cmd.Process.Kill() //nolint:errcheck // it may have ended
	<-n.ended
}
