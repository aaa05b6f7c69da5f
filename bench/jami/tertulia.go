package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

const messagesPath = "/v1/rooms/lobby/messages"

// tertulia is a set of nodes driven through the bot API (see docs/bots.md).
type tertulia struct {
	file  string
	nodes [size + 1]struct{ API, Invite string } // parsed from each node's startup output
}

func (t *tertulia) start(ctx context.Context, m *member) (err error) {
	passphraseFile := filepath.Join(m.dir, "passphrase")
	if err := os.WriteFile(passphraseFile, []byte("only for this measurement"), 0o600); err != nil {
		return err
	}
	cmd := m.command(ctx, t.file,
		"--headless", "--json",
		"--data", filepath.Join(m.dir, "data"),
		"--node-id", "n"+strconv.Itoa(m.number),
		"--passphrase-file", passphraseFile,
		"--listen", "/ip4/"+address+"/tcp/0",
		"--no-mdns", "--no-dht",
		"--log", "warn",
		"--api", "127.0.0.1:0",
	)
	if m.number == 0 {
		cmd.Args = append(cmd.Args, "--bootstrap")
	}
	m.pid, err = m.start(cmd)
	if err != nil {
		return err
	}
	return await(ctx, func() error { return t.readStartupLine(m) })
}

// readStartupLine fills in the member's element of t.nodes from its log. It fails if the node has not yet printed the
// address of its API.
func (t *tertulia) readStartupLine(m *member) error {
	log, err := os.ReadFile(filepath.Join(m.dir, filepath.Base(t.file)+".log"))
	if err != nil {
		return err
	}
	node := &t.nodes[m.number]
	for line := range strings.Lines(string(log)) {
		err := json.Unmarshal([]byte(line), node)
		if err == nil && node.API != "" {
			return nil
		}
	}
	return fmt.Errorf("member %d is not ready", m.number)
}

func (t *tertulia) join(ctx context.Context, m *member) error {
	cmd := m.command(ctx, t.file, "rooms", "join", t.nodes[0].Invite, "--data", filepath.Join(m.dir, "data"))
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("join: %w: %s", err, out)
	}
	body, err := t.request(ctx, m.number, http.MethodGet, "?from=1&tentative=true", "")
	if err != nil {
		return err
	}
	m.tasks.Go(func() {
		defer body.Close()
		lines := json.NewDecoder(body)
		for {
			var line struct{ Text string }
			if err := lines.Decode(&line); err != nil {
				m.fail(fmt.Errorf("read at member %d: %w", m.number, err))
				return
			}
			m.recordArrival(line.Text)
		}
	})
	return nil
}

func (t *tertulia) send(ctx context.Context, text string) error {
	body, err := t.request(ctx, 0, http.MethodPost, "", text)
	if err != nil {
		return err
	}
	defer body.Close()
	_, err = io.Copy(io.Discard, body)
	return err
}

// request reads or writes the room's messages at a node, and returns the body of the answer.
func (t *tertulia) request(ctx context.Context, node int, method, query, text string) (io.ReadCloser, error) {
	url := "http://" + t.nodes[node].API + messagesPath + query
	req, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(text))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "text/plain")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	if res.StatusCode != http.StatusOK {
		res.Body.Close()
		return nil, fmt.Errorf("%s at member %d: %s", method, node, res.Status)
	}
	return res.Body, nil
}
