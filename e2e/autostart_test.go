//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheWindowStartsWithTheComputerInTheTray(t *testing.T) {
	bus := newSessionBus(t)
	friend := newMember(t, "n1")
	invite := friend.up("--bootstrap").Invite
	w := newWindow(newDesktop(t), newMember(t, "w"), bus.address)
	w.open("--join", invite)
	w.introduce("Ana")
	w.shows("lobby")
	w.keys("ctrl+comma")
	w.clickOnSetting(label(t, "textAutostartTray"))
	var command string
	eventually(t, "an entry for the desktop", func() bool {
		entry, _ := os.ReadFile(filepath.Join(w.home, "autostart/io.tertulia.Tertulia.desktop"))
		_, command, _ = strings.Cut(string(entry), "\nExec=")
		return command != ""
	})
	if want := built(t, "E2E_DESKTOP") + " --tray --data " + w.dir + "\n"; command != want {
		t.Fatalf("the desktop runs %q", command)
	}
	w.close()

	// At log-in, the tray may come later than the program.
	friend.say("Bruno", "good night", 1)
	bus = newSessionBus(t)
	bus.conn.ReleaseName(trayName)
	w.bus = bus.address
	w.launch("--tray")
	eventually(t, "the program runs", func() bool { return w.words() != nil })
	bus.conn.RequestName(trayName, 0)
	bus.told(t, "lobby", "Bruno: good night 0")
	friend.say("Bruno", "good morning", 1)
	bus.told(t, "lobby", "Bruno: good morning 0")
	marked := bus.icon(t)
	if out, err := w.start("--tray").CombinedOutput(); err != nil {
		t.Errorf("a second start in the tray: %v: %s", err, out)
	}
	if w.visible() != "" {
		t.Error("the window has opened")
	}
	must(t, bus.conn.Object(bus.item(t), "/StatusNotifierItem").Call("org.kde.StatusNotifierItem.Activate", 0, int32(0), int32(0)).Err) // a left click
	w.appears()
	w.read("good morning 0")
	eventually(t, "the icon loses its dot", func() bool { return bus.icon(t) != marked })
	w.close()

	bus = newSessionBus(t)
	w.bus = bus.address
	w.launch("--tray")
	bus.choose(t, label(t, "textQuit")) // of a window that was never open
	w.ends()

	w.bus = ""
	w.open("--tray") // without a tray, nobody could reach it
}
