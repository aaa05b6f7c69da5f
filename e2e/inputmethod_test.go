//go:build e2e

package e2e

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/godbus/dbus/v5"

	"tertulia/chat"
	"tertulia/desktop/desktoptest"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/testenv"
)

// inputSession is a desktop with a real input method.
type inputSession struct {
	*screen
	bus  *dbus.Conn
	env  []string
	home string
}

// engineSettings makes the engines start in their own scripts.
const engineSettings = `[org/freedesktop/ibus/engine/hangul]
initial-input-mode='hangul'
[org/freedesktop/ibus/engine/anthy/common]
input-mode=0
`

const fcitxProfile = `[Groups/0]
Name=Default
Default Layout=us
DefaultIM=hangul
[Groups/0/Items/0]
Name=hangul
[GroupOrder]
0=Default
`

// startInputMethod starts a program that offers the IBus portal. method is its name in XMODIFIERS.
func startInputMethod(t *testing.T, method, program string, args ...string) *inputSession {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		testenv.Lacks(t, "%s is missing: .ci/packages test installs it", program)
	}
	s := &inputSession{screen: newDesktop(t), home: t.TempDir()}
	address := desktoptest.StartBus(t)
	s.env = []string{"XMODIFIERS=@im=" + method, "DBUS_SESSION_BUS_ADDRESS=" + address, "LC_ALL=C.UTF-8"}
	for name, text := range map[string]string{"glib-2.0/settings/keyfile": engineSettings, "fcitx5/profile": fcitxProfile} {
		file := filepath.Join(s.home, ".config", name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s.daemon(program, args...)
	var err error
	if s.bus, err = dbus.Connect(address); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.bus.Close() })
	return s
}

func (s *inputSession) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Env = append(cleanEnv(), "DISPLAY="+s.display, "HOME="+s.home, "XDG_CONFIG_HOME=", "XDG_CACHE_HOME=", "GSETTINGS_BACKEND=keyfile")
	cmd.Env = append(cmd.Env, "PATH=/usr/bin:/bin", "NO_AT_BRIDGE=1") // Anthy needs the system's Python
	cmd.Env = append(cmd.Env, s.env...)
	return cmd
}

// daemon starts a program that ends with the test, together with its children.
func (s *inputSession) daemon(program string, args ...string) {
	cmd := s.command(program, args...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	beside(s.t, cmd)
	s.t.Cleanup(func() { syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) })
}

func startIBus(t *testing.T, engine string) *inputSession {
	t.Helper()
	s := startInputMethod(t, "ibus", "ibus-daemon", "--xim", "--panel=disable", "--emoji-extension=disable", "--config=/usr/libexec/ibus-memconf")
	eventually(t, "the engine "+engine, func() bool {
		s.command("ibus", "engine", engine).Run() // it fails where it cannot also set the keyboard's layout
		current, _ := s.command("ibus", "engine").Output()
		return strings.TrimSpace(string(current)) == engine
	})
	s.daemon("/usr/libexec/ibus-portal")
	return s
}

// openLobby opens a window that uses the input method.
func (s *inputSession) openLobby() *window {
	s.t.Helper()
	eventually(s.t, "the portal", func() (isOwned bool) {
		s.bus.BusObject().Call("org.freedesktop.DBus.NameHasOwner", 0, "org.freedesktop.portal.IBus").Store(&isOwned)
		return isOwned
	})
	w := newWindow(s.screen, newMember(s.t, "ana"), "")
	w.env = s.env
	w.open("--bootstrap")
	if err := w.node.SetUsername(s.t.Context(), "Ana"); err != nil {
		s.t.Fatal(err)
	}
	w.shows("lobby")
	return w
}

// caretPlaces returns a channel with the positions at which windows ask for the candidates.
func (s *inputSession) caretPlaces() <-chan *dbus.Message {
	calls := make(chan *dbus.Message, 256)
	const rule = "type='method_call',member='SetCursorLocation',eavesdrop='true'"
	if err := s.bus.BusObject().Call("org.freedesktop.DBus.AddMatch", 0, rule).Err; err != nil {
		s.t.Fatal(err)
	}
	s.bus.Eavesdrop(calls)
	return calls
}

// showsUnfinished waits until unfinished text has replaced the hint of the empty composer. The text itself cannot be
// read on a machine without its font.
func (w *window) showsUnfinished() {
	w.screen.t.Helper()
	w.gone(phrase.Write)
	w.composes("")
}

func TestInputMethodComposesChineseWithoutTouchingFinishedText(t *testing.T) {
	s := startIBus(t, "libpinyin")
	w := s.openLobby()
	places := s.caretPlaces()
	w.keys("n", "i", "h", "a", "o", "space")
	w.composes("你好")
	w.keys("m", "a", "x", "BackSpace")
	w.picture("composing")
	w.keys("Return") // takes the letters as they are
	w.composes("你好ma")
	w.keys("BackSpace", "BackSpace", "Return")
	w.has("lobby", "你好")

	var first, furthest int32
	for len(places) > 0 {
		if call := <-places; len(call.Body) == 4 {
			x := call.Body[0].(int32)
			first, furthest = cmp.Or(first, x), max(furthest, x)
		}
	}
	if first < 300 || furthest < first+30 {
		t.Errorf("the candidates began at x=%d, and moved to %d", first, furthest)
	}
}

func TestInputMethodComposesJapanese(t *testing.T) {
	w := startIBus(t, "anthy").openLobby()
	w.write("nihonn")
	w.showsUnfinished()
	w.keys("space", "Return")
	w.composes("日本")
	w.write("desuu")
	w.keys("BackSpace", "Return")
	w.composes("日本です")
	w.keys("Return")
	w.has("lobby", "日本です")
}

func composeKorean(w *window) {
	if _, err := w.node.CreateRoom(w.screen.t.Context(), "Garden", chat.Lamport); err != nil {
		w.screen.t.Fatal(err)
	}
	w.write("gksrmfr")
	w.keys("BackSpace")
	w.composes("한")
	w.keys("Return") // in Korean, Enter finishes the syllable and also sends
	w.has("lobby", "한글")

	w.write("dks")
	w.showsUnfinished()
	w.clickOn("Garden")
	w.shows("Garden")
	w.write("sud ")
	w.composes("녕 ")
	w.clickOn("lobby")
	w.composes("안")
}

func TestInputMethodComposesKoreanAndAClickKeepsTheSyllable(t *testing.T) {
	composeKorean(startIBus(t, "hangul").openLobby())
}

func TestInputMethodFcitxComposesKorean(t *testing.T) {
	composeKorean(startInputMethod(t, "fcitx", "fcitx5", "--disable=wayland,waylandim").openLobby())
}

func TestInputMethodLeavesDeadKeysAndShortcutsWorking(t *testing.T) {
	s := startIBus(t, "xkb:br::por")
	if _, err := s.run("setxkbmap", "br"); err != nil {
		t.Fatal(err)
	}
	w := s.openLobby()
	w.keys("n", "dead_tilde", "a", "o", "space", "dead_acute", "e")
	w.composes("não é")
	w.keys("ctrl+n")
	w.read(phrase.RoomName)
}
