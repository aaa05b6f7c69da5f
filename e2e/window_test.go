//go:build e2e

package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/desktop"
	"tertulia/storage/datakey"
	"tertulia/ui"
)

// The desktop program on an X server of the test's own, with mouse and keys, beside
// real nodes. The toolkit's own tests click on objects, which a click of the mouse may
// never reach. What the window did is read from the nodes, from the words that can be
// read in it, and from the file in which it keeps how it looks. Pictures only tell when
// something has opened; go test -artifacts keeps them, and the last one of a window
// that failed.

const (
	caretPixels = 400   // at most so many pixels change while nothing happens: the cursor blinks
	codePixels  = 10000 // at least, of a QR code
	openPixels  = 100   // one of so many pixels changes at least when a sheet, menu or page opens
)

// window is the desktop program on a screen.
type window struct {
	*screen
	*member
	bus  string   // address of its session bus, "" = none
	env  []string // beyond that of every window
	home string
	node *client.Client
	cmd  *exec.Cmd
	done chan struct{} // closed when cmd has ended
	log  bytes.Buffer
	id   string
}

func newWindow(s *screen, m *member, bus string) *window {
	w := &window{screen: s, member: m, bus: bus, home: s.t.TempDir()}
	s.t.Cleanup(func() {
		if w.cmd == nil {
			return
		}
		if s.t.Failed() && w.visible() != "" {
			w.picture("failed")
		}
		w.cmd.Process.Kill()
		<-w.done // the log is whole then
		if s.t.Failed() {
			s.t.Logf("the window's log:\n%s", lastLines(w.log.String(), 20))
		}
	})
	return w
}

// start returns the desktop program as it is started on w's directory.
func (w *window) start(args ...string) *exec.Cmd {
	bus := w.bus
	if bus == "" {
		bus = "unix:path=/nonexistent" // or one would be started, and stay
	}
	cmd := w.inside(built(w.screen.t, "E2E_DESKTOP"), append([]string{"--data", w.dir, "--node-id", w.name, "--listen", w.addr, "--no-mdns", "--no-dht"}, args...)...)
	cmd.Env = append(cleanEnv(), "DISPLAY="+w.display, "HOME="+w.home, "XDG_CONFIG_HOME="+w.home, "XDG_DATA_HOME="+w.home,
		"XDG_CACHE_HOME="+w.home, "XDG_RUNTIME_DIR="+w.home, "DBUS_SESSION_BUS_ADDRESS="+bus)
	cmd.Env = append(cmd.Env, w.env...)
	return cmd
}

// open starts the program and waits for its window.
func (w *window) open(args ...string) {
	w.screen.t.Helper()
	w.launch(args...)
	w.appears()
}

func (w *window) launch(args ...string) {
	w.screen.t.Helper()
	t := w.screen.t
	w.log.Reset()
	cmd, done := w.start(args...), make(chan struct{})
	cmd.Stdout, cmd.Stderr = &w.log, &w.log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	w.cmd, w.done, w.id = cmd, done, ""
	go func() {
		defer close(done)
		cmd.Wait()
	}()
}

// appears waits for the window, and gives it the keys.
func (w *window) appears() {
	w.screen.t.Helper()
	t := w.screen.t
	eventually(t, "a window", func() bool {
		w.id = w.visible()
		return w.id != ""
	})
	var err error
	if w.node, err = client.Local(w.dir); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.node.Close)
	if w.managed {
		w.do("windowactivate", "--sync", w.id)
	} else {
		w.do("windowfocus", w.id)
	}
	w.painted()
}

// painted waits until the window shows something.
func (w *window) painted() {
	w.screen.t.Helper()
	eventually(w.screen.t, "a painted window", func() bool {
		colours, err := w.run("import", "-window", w.id, "-format", "%k", "info:")
		n, _ := strconv.Atoi(colours)
		return err == nil && n > 50
	})
}

// close asks the program to end, as a desktop does at log-out.
func (w *window) close() {
	w.screen.t.Helper()
	w.cmd.Process.Signal(os.Interrupt)
	w.ends()
}

// visible returns the window that is on the screen, "" when none is.
func (w *window) visible() string {
	out, err := w.run("xdotool", "search", "--onlyvisible", "--name", "^Tertulia( \\(|$)")
	if lines := strings.Fields(out); err == nil && len(lines) > 0 {
		return lines[len(lines)-1]
	}
	return ""
}

// ends waits until the program has ended, as it should.
func (w *window) ends() {
	w.screen.t.Helper()
	t := w.screen.t
	select {
	case <-w.done:
	case <-time.After(patience):
		t.Fatal("the window does not end")
	}
	if status := w.cmd.ProcessState.ExitCode(); status != 0 {
		t.Errorf("the window ended with %d", status)
	}
	if strings.Contains(w.log.String(), "Error in Fyne call thread") {
		t.Errorf("a widget was called off the UI's goroutine:\n%s", w.log.String())
	}
}

// grab returns the pixels of the window, three bytes each; nil while there are
// none.
func (w *window) grab() []byte {
	out, err := w.tool("import", "-window", w.id, "-depth", "8", "rgb:-")
	if err != nil {
		return nil
	}
	return out
}

// still waits until the window shows the same twice, and returns that.
func (w *window) still() []byte {
	w.screen.t.Helper()
	last := w.grab()
	eventually(w.screen.t, "a window that does not move", func() bool {
		now := w.grab()
		same := differ(last, now) <= caretPixels
		last = now
		return same
	})
	return last
}

// opens does what opens or closes something large in the window, and waits until
// that is there.
func (w *window) opens(what string, act func()) {
	w.screen.t.Helper()
	before := w.still()
	act()
	eventually(w.screen.t, what, func() bool { return differ(before, w.grab()) > len(before)/3/openPixels })
	w.still()
}

// picture keeps what the window shows.
func (w *window) picture(name string) {
	w.run("import", "-window", w.id, filepath.Join(w.screen.t.ArtifactDir(), name+".png"))
}

// state is how the window says it looks; it says so twice a second.
func (w *window) state() ui.State {
	key, err := datakey.Access{}.Open(w.dir, false)
	if err != nil {
		w.screen.t.Fatal(err)
	}
	s, err := desktop.Load(filepath.Join(w.dir, "window.toml"), &key, ui.State{}, (*ui.State).Mend)
	if err != nil {
		w.screen.t.Fatal(err)
	}
	return s
}

// room returns a room of the window's node by its name.
func (w *window) room(name string) (chat.Room, bool) {
	v, err := w.node.View(w.screen.t.Context())
	if err != nil {
		return chat.Room{}, false
	}
	i := slices.IndexFunc(v.Rooms, func(r chat.Room) bool { return r.Name == name })
	if i < 0 {
		return chat.Room{}, false
	}
	return v.Rooms[i], true
}

// shows waits until a room is open in the window, and one can write there.
func (w *window) shows(name string) {
	w.screen.t.Helper()
	eventually(w.screen.t, "the window shows "+name, func() bool {
		r, ok := w.room(name)
		return ok && w.state().Room == r.ID && r.State == chat.Joined
	})
	w.still()
}

// composes waits until something is in the composer of the open room.
func (w *window) composes(text string) {
	w.screen.t.Helper()
	eventually(w.screen.t, fmt.Sprintf("%q in the composer", text), func() bool {
		s := w.state()
		return s.Rooms[s.Room].Draft == text
	})
}

// introduce answers the first start's question; the cursor is in the field.
func (w *window) introduce(name string) {
	w.screen.t.Helper()
	w.write(name)
	w.picture("name")
	w.opens("what comes after the name", func() { w.keys("Return") })
	eventually(w.screen.t, "the name at the node", func() bool {
		v, err := w.node.View(w.screen.t.Context())
		return err == nil && v.Username == name
	})
}

// back presses Shift+Tab so many times. From the composer that leads over the list
// of messages to the buttons of the header: more, search, files, network, invite.
func (w *window) back(times int) {
	w.screen.t.Helper()
	w.keys(slices.Repeat([]string{"shift+Tab"}, times)...)
}

// label returns a text of the window by the name of its constant, so that another
// wording does not break a test.
func label(t *testing.T, name string) string {
	t.Helper()
	source, err := os.ReadFile("../internal/locale/phrase/phrase.go")
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`(?m)^\t` + strings.TrimPrefix(name, "text") + ` += "(.*)"$`).FindSubmatch(source)
	if found == nil {
		t.Fatalf("package phrase has no %s", name)
	}
	return string(found[1])
}

// words asks the window what can be read in it.
func (w *window) words() (words []ui.Word) {
	address, err := os.ReadFile(filepath.Join(w.dir, "window"))
	if err != nil {
		return nil
	}
	path := strings.TrimPrefix(strings.TrimSpace(string(address)), "unix:")
	conn, err := net.DialTimeout("unix", path, toolPatience)
	if err != nil {
		return nil
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(toolPatience))
	if _, err := io.WriteString(conn, "words\n"); err != nil {
		return nil
	}
	if err := json.NewDecoder(conn).Decode(&words); err != nil {
		return nil
	}
	return words
}

// read waits until a text stands in the window, alone or within a longer one, and
// returns where.
func (w *window) read(text string) (found ui.Word) {
	w.screen.t.Helper()
	eventually(w.screen.t, fmt.Sprintf("%q in the window", text), func() bool {
		words := w.words()
		i := slices.IndexFunc(words, func(o ui.Word) bool { return o.Text == text })
		if i < 0 {
			i = slices.IndexFunc(words, func(o ui.Word) bool { return strings.Contains(o.Text, text) })
		}
		if i >= 0 {
			found = words[i]
		}
		return i >= 0
	})
	return found
}

// gone waits until a text is not in the window any more.
func (w *window) gone(text string) {
	w.screen.t.Helper()
	eventually(w.screen.t, fmt.Sprintf("no %q in the window", text), func() bool {
		words := w.words()
		return words != nil && !slices.ContainsFunc(words, func(o ui.Word) bool { return strings.Contains(o.Text, text) })
	})
}

// clickOn clicks on a text, once it is there.
func (w *window) clickOn(text string) {
	w.screen.t.Helper()
	w.press(text, leftButton)
}

func (w *window) press(text, button string) {
	w.screen.t.Helper()
	at := w.read(text)
	w.do("mousemove", "--window", w.id, fmt.Sprint(at.X), fmt.Sprint(at.Y), "click", button)
}

// clickOnSetting scrolls down the open settings until a text is in sight, and clicks on that text.
func (w *window) clickOnSetting(text string) {
	w.screen.t.Helper()
	scroll := func() {
		w.do("click", "--repeat", "3", "--delay", "20", wheelDown)
		w.still()
	}
	w.clickOn(label(w.screen.t, "textLook")) // the wheel scrolls the widget under the pointer
	eventually(w.screen.t, fmt.Sprintf("%q in the settings", text), func() bool {
		scroll()
		return slices.ContainsFunc(w.words(), func(o ui.Word) bool { return o.Text == text })
	})
	scroll() // the text may be partly hidden at the lower edge
	w.clickOn(text)
}

// choose clicks on a text and then on an item of the menu that opens.
func (w *window) choose(text, button, item string) {
	w.screen.t.Helper()
	w.press(text, button)
	w.clickOn(item)
}
