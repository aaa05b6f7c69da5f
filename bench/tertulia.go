package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"google.golang.org/grpc"
)

// room is the name of the room that the first node creates.
const room = "lobby"

// tertulia is a cluster of three nodes in one room, driven through the bot API (see docs/bots.md).
type tertulia struct {
	nodes
	setup
	http    http.Client
	grpc    [size]*grpc.ClientConn
	streams [size]*sendStream
	readers nodes        // clients that follow the room
	api     [size]string // API address of each node
	count   atomic.Int64 // messages written so far; makes each client id unique
}

// setup selects how Tertulia is measured.
type setup struct {
	file     string // path of the executable
	order    string // the room's ordering mode: leader or lamport
	client   client
	attached bool // a client follows the room at each node
}

// client is the way in which the authors send.
type client int

const (
	byJSON   client = iota // a POST of JSON for each message, on a connection for each author
	byCalls                // a gRPC call for each message
	byStream               // one gRPC stream to each node
)

// message is what an author sends.
type message struct {
	Username string `json:"username"`
	Text     string `json:"text"`
	ClientID string `json:"client_id"`
}

// event holds the fields that the benchmark needs from a node's JSON output.
type event struct {
	API    string `json:"api"`
	Invite string `json:"invite"`
}

// start starts a Tertulia cluster with its data in dir, and waits until its room has a leader.
func (s setup) start(ctx context.Context, dir string) (cluster, error) {
	t := &tertulia{nodes: nodes{dir: dir}, setup: s}
	t.http.Transport = &http.Transport{MaxIdleConnsPerHost: manyAuthors}
	passphraseFile := filepath.Join(dir, "passphrase") // without a passphrase, nodes would use the user's keyring
	if err := os.WriteFile(passphraseFile, []byte("only for this measurement"), 0o600); err != nil {
		return t, err
	}
	invite := ""
	for i := range size {
		ready, err := t.startJSON(i, s.file, t.nodeArgs(i, passphraseFile, invite))
		if err != nil {
			return t, err
		}
		if err := t.connect(ctx, i, ready.API); err != nil {
			return t, err
		}
		if i == 0 {
			invite = ready.Invite
		}
	}
	if _, err := t.leader(ctx); err != nil {
		return t, err
	}
	if s.attached {
		return t, t.attach()
	}
	return t, nil
}

// nodeArgs returns the command line of node i. Node 0 creates the room, and the others join it with invite.
func (t *tertulia) nodeArgs(i int, passphraseFile, invite string) []string {
	args := []string{
		"--headless", "--json",
		"--data", filepath.Join(t.dir, strconv.Itoa(i)),
		"--node-id", "n" + strconv.Itoa(i),
		"--passphrase-file", passphraseFile,
		"--listen", "/ip4/127.0.0.1/tcp/0",
		"--no-mdns", "--no-dht",
		"--log", "warn",
		"--api", "127.0.0.1:0",
		"--leader-stability", "1s", "--leader-hold", "1s", // make all nodes voters after 1 s instead of 10 s
	}
	if i == 0 {
		return append(args, "--bootstrap", "--ordering", t.order)
	}
	return append(args, "--join", invite)
}

// connect sets up the clients for node i, whose API listens on address.
func (t *tertulia) connect(ctx context.Context, i int, address string) (err error) {
	t.api[i] = "http://" + address
	t.grpc[i], err = dialGRPC(address)
	if err != nil {
		return err
	}
	if t.client == byStream {
		t.streams[i], err = openStream(ctx, t.grpc[i])
	}
	return err
}

// startJSON starts a process and decodes its first line of output. For a node, that line has the API address
// and the invite.
func (n *nodes) startJSON(i int, file string, args []string) (ready event, err error) {
	out, in, err := os.Pipe()
	if err != nil {
		return event{}, err
	}
	err = n.start(i, in, file, args...)
	in.Close() // the child process has its own copy
	if err != nil {
		out.Close()
		return event{}, err
	}
	lines := bufio.NewReader(out)
	line, err := lines.ReadBytes('\n')
	if err != nil {
		<-n.procs[i].ended
		return event{}, n.explain(err)
	}
	go func() {
		defer out.Close()
		io.Copy(io.Discard, lines) //nolint:errcheck // it ends with the node
	}()
	err = json.Unmarshal(line, &ready)
	return ready, err
}

// attach starts a `tertulia chat --json` at each node, and returns when all of them listen.
func (t *tertulia) attach() error {
	for i := range size {
		args := []string{
			"chat", "--json", "--follow",
			"--data", filepath.Join(t.dir, strconv.Itoa(i)),
			"--username", "Reader " + strconv.Itoa(i),
		}
		if _, err := t.readers.startJSON(i, t.file, args); err != nil {
			return err
		}
	}
	return nil
}

// write returns when the message is final at the author's own node.
func (t *tertulia) write(ctx context.Context, node int) error {
	m := message{
		Username: "Author",
		Text:     text,
		ClientID: strconv.FormatInt(t.count.Add(1), 10),
	}
	var sent struct{ Index uint64 }
	var err error
	switch t.client {
	case byStream:
		sent.Index, err = t.streams[node].send(ctx, m)
	case byCalls:
		sent.Index, err = sendByGRPC(ctx, t.grpc[node], m)
	case byJSON:
		err = t.post(ctx, t.api[node]+"/v1/rooms/"+room+"/messages?until=final", m, &sent)
	}
	if err == nil && sent.Index == 0 {
		return errors.New("a message has no place in the final list")
	}
	return err
}

// post sends request as JSON and decodes the response into answer.
func (t *tertulia) post(ctx context.Context, url string, request, answer any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	res, err := t.http.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", res.Status, strings.TrimSpace(string(text)))
	}
	return json.Unmarshal(text, answer)
}

// leader returns the index of the room's leader. In Lamport mode, the leader only coordinates epoch changes.
func (t *tertulia) leader(ctx context.Context) (int, error) { return t.await(ctx, t.findLeader) }

// findLeader returns the index of the leader. It fails unless every node reports that all nodes are voters, and that
// the expected node leads.
func (t *tertulia) findLeader(ctx context.Context) (int, error) {
	for i := range size {
		var status struct {
			Rooms []struct {
				View, Voters []string
				Leader       string
			}
		}
		if err := t.post(ctx, t.api[i]+"/tertulia.v1.ChatService/Status", struct{}{}, &status); err != nil {
			return 0, err
		}
		if len(status.Rooms) != 1 {
			return 0, errors.New("a node is not in the room")
		}
		r := status.Rooms[0]
		allVote := len(r.View) == size && len(r.Voters) == size
		if !allVote || r.Leader != slices.Max(r.Voters) {
			return 0, errors.New("not all nodes take part in the order")
		}
	}
	return size - 1, nil // the node whose name sorts last wins the election
}

func (t *tertulia) end() {
	t.readers.end()
	t.nodes.end()
	t.http.CloseIdleConnections()
	for _, conn := range t.grpc {
		if conn != nil {
			conn.Close()
		}
	}
}
