// Package webtest simulates the web page without a browser, for tests and benchmarks. It shares no code with
// the node's end of the channel.
package webtest

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/flynn/noise"
)

// Object is a JSON message to the node.
type Object = map[string]any

// Channel is the page's end of an encrypted channel. Only one goroutine may read, but any may write.
type Channel struct {
	Close   context.CancelFunc
	OnFrame func(size int) // if it is set, Read calls it with the size of each frame's plaintext

	ctx    context.Context
	client *http.Client
	origin string
	key    string
	room   string
	stream *bufio.Reader
	in     *noise.CipherState

	mu  sync.Mutex // guards out, and keeps requests in order
	out *noise.CipherState
	id  []byte
}

// Dial opens a channel to the node at origin, and checks that the node's key has the fingerprint key (see
// [KeyOf]).
func Dial(ctx context.Context, client *http.Client, origin, key string) (*Channel, error) {
	return DialRoom(ctx, client, origin, key, "")
}

// DialRoom is like Dial, but names a room, as a page does at a mailbox.
func DialRoom(ctx context.Context, client *http.Client, origin, key, room string) (_ *Channel, err error) {
	c := &Channel{client: client, origin: origin, key: key, room: room}
	c.ctx, c.Close = context.WithCancel(ctx)
	defer func() {
		if err != nil {
			c.Close()
		}
	}()
	state, err := noise.NewHandshakeState(noise.Config{
		CipherSuite: noise.NewCipherSuite(noise.DH25519, noise.CipherChaChaPoly, noise.HashSHA256),
		Pattern:     noise.HandshakeNX,
		Initiator:   true,
		Prologue:    []byte("tertulia page v1"),
	})
	if err != nil {
		return nil, err
	}
	first, _, _, err := state.WriteMessage(nil, nil)
	if err != nil {
		return nil, err
	}
	body, err := c.post("open", first)
	if err != nil {
		return nil, err
	}
	c.stream = bufio.NewReader(body)
	second, err := c.frame()
	if err != nil {
		return nil, err
	}
	c.id, c.out, c.in, err = state.ReadMessage(nil, second)
	if err != nil {
		return nil, err
	}
	if KeyOf(state.PeerStatic()) != key {
		return nil, fmt.Errorf("webtest: %s has another key than %s", origin, key)
	}
	return c, nil
}

// KeyOf returns the fingerprint of a public key, as it appears at the start of an access code.
func KeyOf(public []byte) string {
	hash := sha256.Sum256(public)
	return strings.ToLower(base32.StdEncoding.EncodeToString(hash[:10]))
}

// ID returns the channel id, which is visible to eavesdroppers.
func (c *Channel) ID() []byte { return c.id }

func (c *Channel) post(route string, body []byte) (io.ReadCloser, error) {
	target := c.origin + "/tertulia/v1/" + route + "?to=" + c.key + "&room=" + c.room
	req, err := http.NewRequestWithContext(c.ctx, http.MethodPost, target, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	resp, err := c.client.Do(req)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode/100 != 2 {
		defer resp.Body.Close()
		reason, _ := io.ReadAll(resp.Body)
		return nil, fmt.Errorf("webtest: %s: %s: %s", route, resp.Status, reason)
	}
	return resp.Body, nil
}

func (c *Channel) frame() ([]byte, error) {
	var length uint16
	if err := binary.Read(c.stream, binary.BigEndian, &length); err != nil {
		return nil, err
	}
	frame := make([]byte, length)
	_, err := io.ReadFull(c.stream, frame)
	return frame, err
}

// Read returns the next JSON message. Any file data that precedes it is appended to file.
func (c *Channel) Read(file *[]byte) (message []byte, err error) {
	for {
		frame, err := c.frame()
		if err == nil {
			frame, err = c.in.Decrypt(frame[:0], nil, frame)
		}
		if c.OnFrame != nil {
			c.OnFrame(len(frame))
		}
		switch {
		case err != nil:
			return nil, err
		case len(frame) == 0:
		case frame[0] == 2:
			*file = append(*file, frame[1:]...)
		case frame[0] == 1:
			message = append(message, frame[1:]...)
		default:
			return append(message, frame[1:]...), nil
		}
	}
}

// Say sends messages in one request. A []byte is sent as file data, nil as a heartbeat, and anything else as
// JSON.
func (c *Channel) Say(messages ...any) error {
	var pieces [][]byte
	for _, m := range messages {
		b, isFile := m.([]byte)
		kind := byte(2)
		if m == nil {
			pieces = append(pieces, nil)
			continue
		} else if !isFile {
			b, _ = json.Marshal(m) // tests pass only values that can be marshalled
			kind = 1
		}
		for piece := range slices.Chunk(b, 60_000) {
			pieces = append(pieces, append([]byte{kind}, piece...))
		}
		if !isFile {
			pieces[len(pieces)-1][0] = 0
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	body := slices.Clone(c.id)
	for _, piece := range pieces {
		frame, err := c.out.Encrypt(nil, nil, piece)
		if err != nil {
			return err
		}
		body = append(binary.BigEndian.AppendUint16(body, uint16(len(frame))), frame...)
	}
	answer, err := c.post("say", body)
	if err != nil {
		return err
	}
	return answer.Close()
}
