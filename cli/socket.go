package cli

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/natefinch/atomic"

	"tertulia/chat"
)

const (
	maxSocketPathBytes = 100     // of a unix socket; some systems take 103
	minTokenBytes      = 16      // of an API token
	maxSecretBytes     = 4 << 10 // of a file with a token or a passphrase
)

// socket is a listener, of the API or of the window, with the files that belong to it.
type socket struct {
	listener net.Listener
	address  string   // as in DIR/api and DIR/window: unix:PATH, or host and port
	files    []string // removed with the socket, in this order
}

// listenAPI listens on address, or on a unix socket in dir when address is "", and
// writes the socket's address to dir/api. The caller holds the lock of dir, so a socket
// that is there already belongs to a node that has ended.
func listenAPI(dir, address, tokenFile string) (*socket, error) {
	s := &socket{}
	var err error
	if address == "" {
		err = s.listenUnix(dir)
	} else {
		err = s.listenTCP(address)
	}
	if err != nil {
		s.remove()
		return nil, err
	}
	text := s.address + "\n"
	if tokenFile != "" && address != "" {
		absolute, err := filepath.Abs(tokenFile)
		if err != nil {
			s.remove()
			return nil, fmt.Errorf("find %s: %w", tokenFile, err)
		}
		text += absolute + "\n"
	}
	if err := s.announce(filepath.Join(dir, "api"), text); err != nil {
		return nil, err
	}
	return s, nil
}

// announce writes text, which says how to reach the socket, to the file name.
func (s *socket) announce(name, text string) error {
	s.files = append([]string{name}, s.files...)
	if err := atomic.WriteFile(name, strings.NewReader(text)); err != nil {
		s.remove()
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("%s cannot be written.", name), Err: err}
	}
	return nil
}

func (s *socket) listenTCP(address string) (err error) {
	if s.listener, err = listen("--api", address); err == nil {
		s.address = s.listener.Addr().String()
	}
	return err
}

// listen listens on the host and port that a flag has.
func listen(flag, address string) (net.Listener, error) {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return nil, &chat.Error{
			Code: chat.CodeUnreachable, Message: fmt.Sprintf("The node cannot listen on %s.", address), Err: err,
			Hint: fmt.Sprintf("Another program may have the port. Name another address with %s.", flag),
		}
	}
	return l, nil
}

// checkPorts returns an error if the node could not listen on the ports of --api and --metrics.
func checkPorts(f nodeFlags) error {
	for flag, address := range map[string]string{"--api": f.api, "--metrics": f.metrics} {
		if address == "" {
			continue
		}
		l, err := listen(flag, address)
		if err != nil {
			return err
		}
		l.Close()
	}
	return nil
}

func (s *socket) listenUnix(dir string) error {
	err := s.listenPrivate(dir, "api.sock")
	if e, ok := errors.AsType[*chat.Error](err); ok && e.Hint == "" {
		return e.WithHint("Name an address with --api, as 127.0.0.1:0.")
	}
	return err
}

// listenPrivate listens on a unix socket that only its owner can use. The socket is in
// dir, or in a temporary directory when its path would be too long.
func (s *socket) listenPrivate(dir, name string) error {
	path := filepath.Join(dir, name)
	if len(path) > maxSocketPathBytes {
		private, err := os.MkdirTemp("", "tertulia-") // mode 0700
		if err != nil {
			return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("There is no place for the socket %s.", name), Err: err}
		}
		path = filepath.Join(private, name)
		s.files = []string{path, private}
	}
	if err := os.Remove(path); err != nil && !os.IsNotExist(err) {
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("%s is in the way of a socket.", path), Err: err}
	}
	l, err := net.Listen("unix", path)
	if err != nil {
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("Nothing can listen on %s.", path), Err: err}
	}
	s.listener, s.address = l, "unix:"+path
	if err := os.Chmod(path, 0o600); err != nil && runtime.GOOS != "windows" { // there, the folder protects it
		return &chat.Error{Code: chat.CodeDisk, Message: fmt.Sprintf("%s cannot be made private.", path), Err: err}
	}
	return nil
}

// remove closes the listener, which removes its socket, and the other files.
func (s *socket) remove() {
	if s.listener != nil {
		s.listener.Close()
	}
	for _, name := range s.files {
		os.Remove(name)
	}
}
