package serve

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"tertulia/chat"
	"tertulia/node"
)

// A data directory has one window. When the program is started again on the same
// directory, the new process raises that window and ends. The file DIR/window has the
// address of the socket on which the window's process listens.
const (
	windowFile         = "window"
	maxRaiseBytes      = 8 << 10                // of the line that a new process sends, and of DIR/window
	raiseWait          = 2 * time.Second        // for an answer over the socket
	awaitWindowTimeout = 6 * time.Second        // for a window that is about to open or to close
	raiseRetryTime     = 100 * time.Millisecond // between two attempts
)

// A second process sends one line, holding a link or nothing, and receives [raised]. Tests send [askWords]
// and receive the window's texts and their positions as JSON.
const (
	raised   = "raised\n"
	askWords = "words"
)

// Desktop opens windows; cli.Build describes each function. All are nil in a build without a window.
type Desktop struct {
	OpenWindow    func(ctx context.Context, w Window) error
	AskPassphrase func(dir string, open func(passphrase string) error) (string, error)
	AskAboutCopy  func(dir, owner string) (isOwner, isAnswered bool, err error)
	ShowError     func(dir string, err error) error
}

// Window holds the arguments of OpenWindow.
type Window struct {
	Node    *node.Node
	Dir     string // the data directory on which the node runs
	Link    string // an invite that the window offers to accept, or ""
	InTray  bool   // start hidden in the tray
	Version string
	Commit  string
	// Autostart is the command line for starting the program automatically with the computer.
	Autostart []string

	starts net.Listener // socket for later starts of the program; may be nil
}

// openWindow shows the window of the node until it is closed or ctx ends.
func (s *server) openWindow(ctx context.Context) error {
	starts, err := listenWindow(s.dir)
	if err != nil { // not fatal; the system may lack unix sockets
		s.log.Warn("window cannot be raised from outside", "err", err)
		starts = &socket{}
	}
	defer starts.remove()
	autostart, err := s.autostart()
	if err != nil {
		return err
	}
	s.opened = true
	return s.desktop.OpenWindow(ctx, Window{
		InTray:    s.flags.tray && s.link == "",
		Autostart: autostart,
		Node:      s.node,
		Dir:       s.dir,
		Link:      s.link,
		Version:   s.env.Build.Version,
		Commit:    s.env.Build.Commit,
		starts:    starts.listener,
	})
}

// autostart returns the command that opens the same data with the same settings, in the tray.
func (s *server) autostart() ([]string, error) {
	own, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find this program: %w", err)
	}
	args := []string{own, "--tray", "--data", s.dir}
	if s.flags.config == "" {
		return args, nil
	}
	config, err := filepath.Abs(s.flags.config)
	return append(args, "--config", config), err
}

// mayOpenWindow returns an error when no window can open here. The toolkit would
// panic instead.
func (d Desktop) mayOpenWindow() error {
	if d.OpenWindow == nil {
		return chat.Errorf(chat.CodeLater, "This build of Tertulia has no desktop window.").
			WithHint(
				"Use Tertulia in your browser with `tertulia open`. Or start a node with --headless, " +
					"and chat with `tertulia chat`. For the window, install the desktop package.")
	}
	if runtime.GOOS == "windows" || runtime.GOOS == "darwin" || os.Getenv("DISPLAY") != "" {
		return nil
	}
	return chat.Errorf(chat.CodeUnreachable, "There is no X11 display to open a window on.").
		WithHint(
			"Use --headless, or start Tertulia from a desktop session (Wayland needs XWayland). " +
				"To use a browser instead: tertulia open")
}

// listenWindow opens the socket of the window on dir. The caller holds the lock of dir.
func listenWindow(dir string) (*socket, error) {
	s := &socket{}
	if err := s.listenPrivate(dir, windowFile+".sock"); err != nil {
		s.remove()
		return nil, err
	}
	if err := s.writeAddress(filepath.Join(dir, windowFile), s.address+"\n"); err != nil {
		return nil, err
	}
	return s, nil
}

// ServeStarts calls raise whenever the program is started again on the same
// directory, with the link it was started with or "". words returns the texts in the
// window. ServeStarts returns nil when ctx ends.
func (w Window) ServeStarts(ctx context.Context, raise func(link string), words func() any) error {
	if w.starts == nil {
		<-ctx.Done()
		return nil
	}
	defer context.AfterFunc(ctx, func() { w.starts.Close() })()
	for {
		conn, err := w.starts.Accept()
		if err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return fmt.Errorf("listen for other starts: %w", err)
		}
		if err := serveStart(conn, raise, words); err != nil {
			slog.Debug("another start not served", "err", err)
		}
		conn.Close()
	}
}

// serveStart reads the line that a new process sends, and answers it.
func serveStart(conn net.Conn, raise func(link string), words func() any) error {
	if err := conn.SetDeadline(time.Now().Add(raiseWait)); err != nil {
		return err
	}
	line, err := bufio.NewReader(io.LimitReader(conn, maxRaiseBytes)).ReadString('\n')
	if err != nil {
		return err
	}
	request := strings.TrimSuffix(line, "\n")
	switch {
	case request == askWords:
		return json.NewEncoder(conn).Encode(words())
	case request != "" && !strings.HasPrefix(request, "tertulia:"):
		return errors.New("not a link")
	}
	if _, err := io.WriteString(conn, raised); err != nil {
		return err
	}
	raise(request)
	return nil
}

// raiseWindow brings the window on dir to the front. The window offers to accept the
// invite link, unless that is "". raiseWindow reports whether there is such a window.
func raiseWindow(ctx context.Context, dir, link string) (bool, error) {
	if len(link) >= maxRaiseBytes || strings.ContainsAny(link, "\r\n") {
		return false, chat.Errorf(chat.CodeInvalid, "The link is not a valid invite.")
	}
	path, ok := windowPath(dir)
	if !ok {
		return false, nil
	}
	dialer := net.Dialer{Timeout: raiseWait}
	conn, err := dialer.DialContext(ctx, "unix", path)
	if err != nil {
		return false, nil // stale address from a window that has exited
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(raiseWait)); err != nil {
		return false, nil // the window is just closing
	}
	if _, err := io.WriteString(conn, link+"\n"); err != nil {
		return false, nil // the window is just closing
	}
	answer := make([]byte, len(raised))
	if _, err := io.ReadFull(conn, answer); err != nil || string(answer) != raised {
		return false, nil // the window is just closing
	}
	return true, nil
}

// windowPath returns the path of the socket of the window on dir.
func windowPath(dir string) (string, bool) {
	f, err := os.Open(filepath.Join(dir, windowFile))
	if err != nil {
		return "", false
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxRaiseBytes))
	if err != nil {
		return "", false
	}
	return strings.CutPrefix(strings.TrimSpace(string(text)), "unix:")
}

// awaitWindow raises the window of another process that has locked dir but may not
// have opened its window yet. It reports whether it raised one.
func awaitWindow(ctx context.Context, dir, link string) bool {
	ctx, cancel := context.WithTimeout(ctx, awaitWindowTimeout)
	defer cancel()
	again := time.NewTicker(raiseRetryTime)
	defer again.Stop()
	for {
		if ok, err := raiseWindow(ctx, dir, link); ok || err != nil {
			return ok
		}
		select {
		case <-ctx.Done():
			return false
		case <-again.C:
		}
	}
}

// ErrStartAnew is returned by OpenWindow to restart the program after a backup was restored.
var ErrStartAnew = errors.New("cli: to be started anew")

// ErrStartEmpty is returned by OpenWindow to move the data directory aside, and restart the program.
var ErrStartEmpty = errors.New("cli: to be started with empty data")

// restart restarts the program with the same arguments, replacing this process where the system allows.
// That is needed because a process can open its window only once.
func restart() error {
	own, err := os.Executable()
	if err != nil {
		return err
	}
	// The user expects the window to appear.
	args := slices.DeleteFunc(slices.Clone(os.Args), func(arg string) bool { return arg == "--tray" })
	if runtime.GOOS == "windows" {
		return exec.Command(own, args[1:]...).Start()
	}
	return syscall.Exec(own, args, os.Environ())
}
