//go:build e2e && dist

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

// Wine has no unix sockets, and no UDP for programs in Go. So the node gets a port for its API, and listens on TCP only.
func TestDistWindows(t *testing.T) {
	setup, archive := download(t, "*-windows-amd64-setup.exe"), download(t, "*-windows-amd64.zip")
	_, root := newRoot(t, "trixie", "wine", "wine64", "libgl1")
	desktop, prefix := newDesktop(t), t.TempDir()
	m := newMember(t, "windows")
	wine := shell{t, append(slices.Clone(root.words), "env", "PATH=/usr/lib/wine:/usr/bin", "WINEPREFIX="+prefix, "WINEDEBUG=-all", "WINEDLLOVERRIDES=mscoree,mshtml=",
		"DISPLAY="+desktop.display, "TERTULIA_API=127.0.0.1:0", "TERTULIA_LISTEN="+m.addr, "TERTULIA_NO_MDNS=true", "TERTULIA_NO_DHT=true")}
	t.Cleanup(func() { wine.try(`wineserver -k; wineserver -w`) })
	windows := func(command string, args ...string) { // and waits for all that it starts
		t.Helper()
		wine.run(`wine64 `+command+` >/dev/null 2>&1; wineserver -w`, args...)
	}
	run := func(args ...string) *process {
		words := slices.Concat(wine.words, []string{"wine64"}, args)
		p := start(t, nil, words[0], words[1:]...)
		t.Cleanup(func() { wine.try(`wineserver -k`) }) // first: what it has started holds its output open
		return p
	}
	windows(`wineboot --init`)
	user := filepath.Join(prefix, "drive_c/users/root/AppData")
	program := user + "/Local/Programs/Tertulia"
	m.dir = user + "/Local/tertulia"
	friend := newMember(t, "friend")
	invite := friend.up("--bootstrap").Invite

	took := stopwatch(t)
	windows(`"$1" /S`, setup)
	took("installer, installed")
	windows(`reg copy 'HKCU\Software\Classes\tertulia' 'HKCR\tertulia' /s /f`) // Windows shows it there by itself
	w := newWindow(desktop, m, "")
	run("start", invite) // a click on a link
	w.appears()
	w.introduce("Ana")
	w.opens("the conversation", func() { w.keys("Return") })
	eventually(t, "Ana is in", func() bool { r, _ := w.room("lobby"); return r.State == chat.Joined })
	w.still()
	w.tells(friend, "from the window")
	took("installer, first message")
	w.picture("wine")
	if out, err := wine.try(`wine64 "$1" /S`, setup); err == nil {
		t.Errorf("the installer replaces a program that runs: %s", out)
	}
	wine.run(`wineserver -k; wineserver -w`)

	// The menu starts the program as a child of Explorer.
	windows(`"$1" /S`, setup)
	shell{t: t}.run(`test -s "$1/Roaming/Microsoft/Windows/Start Menu/Programs/Tertulia.lnk"`, user)
	run("explorer", "/desktop=root", `C:\users\root\AppData\Local\Programs\Tertulia\tertulia.exe`)
	w.appears()
	w.still()
	w.tells(friend, "after an upgrade")
	wine.run(`wineserver -k; wineserver -w`)

	node := run(program+"/tertulia-headless.exe", "--headless", "--json")
	node.expect("ready", 1, event("ready"))
	terminal := run(program+"/tertulia-headless.exe", "chat", "--json", "--username", "Ana")
	terminal.expect("attached", 1, event("attached"))
	fmt.Fprintln(terminal.stdin, "olá from the terminal")
	friend.settles("lobby", "olá from the terminal")
	file := randomFile(t, 3<<20)
	id := friend.attach("Bruno").sendFile(file, "a film", terminal)
	fmt.Fprintf(terminal.stdin, `{"get":%q,"to":"C:\\film"}`+"\n", id)
	eventually(t, "the file", func() bool { _, err := os.Stat(prefix + "/drive_c/film"); return err == nil })
	sameBytes(t, file, prefix+"/drive_c/film")
	wine.run(`wineserver -k; wineserver -w`)

	left := func() string {
		return shell{t: t}.run(`cd "$1"; find . -iname '*tertulia*' -prune; grep -i 'Classes..tertulia\|Uninstall..tertulia\|^"Tertulia"' "$2/user.reg" || true`, user, prefix)
	}
	windows(`reg add 'HKCU\Software\Microsoft\Windows\CurrentVersion\Run' /v Tertulia /d x`)
	windows(`"$1/uninstall.exe" /S`, program)
	if got := left(); got != "./Local/tertulia" {
		t.Errorf("only the data should be left, and there is:\n%s", got)
	}
	windows(`"$1" /S`, setup)
	windows(`"$1/uninstall.exe" /S /DELETEDATA`, program)
	if got := left(); got != "" {
		t.Errorf("this is left:\n%s", got)
	}

	shell{t: t}.run(`unzip -q "$1" -d "$2/drive_c"`, archive, prefix)
	wine.says(friend.version(), `wine64 "$1"/tertulia-headless.exe version | cat; wineserver -w`, prefix+"/drive_c/"+strings.TrimSuffix(filepath.Base(archive), ".zip"))
}
