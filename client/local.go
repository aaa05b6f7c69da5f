package client

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"unicode"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
	"tertulia/internal/text/charset"
	"tertulia/storage/filelock"
)

const maxAddrBytes = 4096 // size limit of the file DIR/api

// Local returns the client of the node that runs on the data directory dir. If none
// runs there, the error has chat.CodeUnreachable.
//
// The node has written its address to DIR/api: `unix:` and a path, or a host and a
// port. A second line, if there is one, names the file with the token.
func Local(dir string) (*Client, error) {
	dial := func(ctx context.Context) (net.Conn, error) {
		address, _, err := readAddress(dir)
		if err != nil {
			return nil, noNode(dir, err)
		}
		network := "tcp"
		if path, ok := strings.CutPrefix(address, "unix:"); ok {
			network, address = "unix", path
		}
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		if err != nil {
			return nil, noNode(dir, err)
		}
		return conn, nil
	}
	conn, err := dial(context.Background())
	if err != nil {
		return nil, err
	}
	conn.Close()
	_, tokenFile, err := readAddress(dir)
	if err != nil {
		return nil, noNode(dir, err)
	}
	if tokenFile == "" {
		return newLocalClient(dial, ""), nil
	}
	token, err := bounded.ReadFile(tokenFile, bounded.SmallFile)
	if err != nil {
		return nil, chat.Errorf(chat.CodeForbidden, "The node's token cannot be read.").WithCause(err).
			WithHint("The token file is %s.", tokenFile)
	}
	// Decode only UTF-16. Nodes of every version use any other token file as is.
	if text, err := charset.Decode(token); err == nil && slices.Contains(token, 0) {
		token = []byte(text)
	}
	return newLocalClient(dial, strings.TrimSpace(string(token))), nil
}

// LocalAddress returns where the node that runs on dir serves its API: `unix:` and a path,
// or a host and a port.
func LocalAddress(dir string) (string, error) {
	address, _, err := readAddress(dir)
	if err != nil {
		return "", noNode(dir, err)
	}
	return address, nil
}

// isIdle reports whether it is certain that no node holds the lock of dir. The file DIR/api is then left over from a
// crash, or was copied from another directory, whose node must not get the calls.
func isIdle(dir string) bool {
	lock, err := os.OpenFile(filepath.Join(dir, "lock"), os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) { // backup tools may skip lock files
		_, err := os.Stat(filepath.Join(dir, "tertulia.db"))
		return err == nil
	}
	if err != nil {
		return false
	}
	defer lock.Close()
	if filelock.Lock(lock) != nil {
		return false
	}
	_ = filelock.Unlock(lock) // closing the file releases the lock too
	return true
}

var errIdle = errors.New("client: no process holds the lock of the data directory")

func readAddress(dir string) (address, tokenFile string, err error) {
	name := filepath.Join(dir, "api")
	info, err := os.Stat(name)
	if err != nil {
		return "", "", err
	}
	if isIdle(dir) {
		return "", "", errIdle
	}
	if info.Size() > maxAddrBytes {
		return "", "", fmt.Errorf("client: %s has %d bytes, too many for an address", name, info.Size())
	}
	text, err := os.ReadFile(name)
	if err != nil {
		return "", "", err
	}
	address, tokenFile, _ = strings.Cut(strings.TrimSpace(string(text)), "\n")
	return address, tokenFile, nil
}

// ShellWord quotes s, if necessary, for use in a shell command that the user may copy.
func ShellWord(s string) string {
	plain := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("/._-+:@%,=", r)
	}
	switch {
	case runtime.GOOS == "windows" && strings.Contains(s, " "):
		return `"` + s + `"`
	case runtime.GOOS == "windows", s != "" && !strings.ContainsFunc(s, func(r rune) bool { return !plain(r) }):
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// noNode returns a user-facing error for a failure to reach the node of dir.
func noNode(dir string, cause error) error {
	if errors.Is(cause, fs.ErrPermission) {
		return chat.Errorf(chat.CodeForbidden, "The node on %s belongs to another user.", dir).WithCause(cause).
			WithHint("Run this command as the user who started the node, for example: sudo -u USER tertulia …")
	}
	return chat.Errorf(chat.CodeUnreachable, "No node is running on %s.", dir).WithCause(cause).
		WithHint("Start a node with: tertulia --headless --data %s", ShellWord(dir))
}

// bearer sends a token with every request.
type bearer struct {
	token string
	next  http.RoundTripper
}

func (b bearer) RoundTrip(req *http.Request) (*http.Response, error) {
	req = req.Clone(req.Context())
	req.Header.Set("Authorization", "Bearer "+b.token)
	return b.next.RoundTrip(req)
}
