//go:build e2e && dist

package e2e

import (
	"path/filepath"
	"strings"
	"testing"
)

// joinsByLink starts the window as a click on an invite does, and goes through the first start.
func (w *window) joinsByLink(invite string) {
	w.screen.t.Helper()
	w.open(invite)
	w.introduce("Ana")
	w.clickOn(label(w.screen.t, "textJoin"))
	w.shows("lobby")
}

func (w *window) tells(friend *member, text string) {
	w.screen.t.Helper()
	w.write(text)
	w.keys("Return")
	friend.settles("lobby", text)
}

func TestDistDesktop(t *testing.T) {
	deb, archive := download(t, "tertulia_*_amd64.deb"), download(t, "tertulia-[0-9]*-linux-amd64.tar.gz")
	before := packageBefore(t, deb, "tertulia")
	for _, suite := range debians {
		t.Run(suite, func(t *testing.T) {
			_, root := newRoot(t, suite)
			friend, invite := friendBefore(t)
			desktop := newDesktop(t)
			installed := func(name, program string) *window {
				t.Setenv("E2E_DESKTOP", program)
				m := newMember(t, name)
				m.within = root.words
				return newWindow(desktop, m, "")
			}
			talk := func(how, program, install string, args ...string) {
				took := stopwatch(t)
				root.run(install, args...)
				took(how + ", installed")
				w := installed(strings.Fields(how)[0], program)
				w.joinsByLink(invite)
				w.tells(friend, "from the "+how)
				took(how + ", first message")
				friend.say("Bruno", "welcome, "+how, 1)
				w.read("welcome, " + how)
				w.close()
			}
			talk("first .deb with all libraries", "/usr/bin/tertulia", `apt-get install -y --no-install-recommends "$1"`, deb)
			root.run(`apt-get purge -y tertulia`)
			root.hasNothingLeft()
			talk(".deb", "/usr/bin/tertulia", `apt-get install -y --no-install-recommends "$1"`, deb)

			root.run(`dpkg -i "$1"`, before)
			w := installed("upgraded", "/usr/bin/tertulia")
			w.joinsByLink(invite)
			w.tells(friend, "before the upgrade")
			root.run(`apt-get install -y --no-install-recommends "$1"`, deb)
			w.tells(friend, "during the upgrade")
			w.close()
			root.says(friend.version(), `dpkg --verify tertulia; tertulia version`)
			w.open()
			w.read("during the upgrade")
			w.tells(friend, "after the upgrade")
			w.close()
			root.run(`apt-get purge -y tertulia`)
			root.hasNothingLeft()

			talk("archive", "/root/.local/bin/tertulia", `mkdir /root/.local; tar -xf "$1" --strip-components=1 -C /root/.local`, archive)
		})
	}
}

func TestDistServer(t *testing.T) {
	deb, rpm := download(t, "tertulia-server_*_amd64.deb"), download(t, "tertulia-server-*.x86_64.rpm")
	before := packageBefore(t, deb, "tertulia-headless")
	for _, suite := range debians {
		t.Run(suite, func(t *testing.T) {
			// The booted system has no network, so it cannot fetch the certificates that the package asks for.
			dir, _ := newRoot(t, suite, "systemd", "man-db", "curl", "rpm", "ca-certificates")
			shell{t: t}.run(`cp "$1" "$4/srv/new.deb"; cp "$2" "$4/srv/before.deb"; cp "$3" "$4/srv/new.rpm"`, deb, before, rpm, dir)
			server, _, halt := boot(t, dir)
			healthy := func() {
				t.Helper()
				eventually(t, "a healthy service", func() bool {
					_, err := server.try(`systemctl is-active tertulia; curl -f http://127.0.0.1:9464/healthz`)
					return err == nil
				})
			}
			server.run(`apt-get install -y /srv/new.deb; apt-get purge -y tertulia-server`)
			server.hasNothingLeft()

			took := stopwatch(t)
			server.says("systemctl enable --now tertulia", `apt-get install -y /srv/new.deb`)
			server.run(`systemctl enable --now tertulia; echo hello | tertulia chat --username Ana --until final`)
			took("server .deb, first message")
			healthy()
			if out := server.run(`systemd-analyze verify tertulia.service; XDG_RUNTIME_DIR=/tmp systemd-analyze --user verify tertulia.service`); out != "" {
				t.Errorf("systemd-analyze: %s", out)
			}
			server.says("tertulia", `stat -c %U /proc/"$(systemctl show -P MainPID tertulia)"`)
			server.says("service is already installed", `! tertulia service install`)
			server.says("with sudo", `! runuser -u daemon -- env HOME=/tmp tertulia status`)

			// It comes back after a stop, a kill, a restore by root, and a restart of the computer.
			server.says("Start the service", `systemctl stop tertulia; [ "$(systemctl show -P Result tertulia)" = success ]; ! tertulia status`)
			server.says("The service has failed", `echo 'prot = 1' >>/etc/tertulia.toml; systemctl start tertulia || true; ! tertulia doctor`)
			server.says(`Did you mean "port"`, `journalctl -u tertulia -n 20; sed -i '$d' /etc/tertulia.toml`)
			server.run(`systemctl restart tertulia; systemctl kill --signal KILL --kill-whom main tertulia; sleep 1`)
			healthy()
			server.run(`echo secret >/srv/phrase; tertulia backup --passphrase-file /srv/phrase /srv/backup; systemctl stop tertulia
				rm -r /var/lib/tertulia/*; tertulia restore --passphrase-file /srv/phrase /srv/backup; systemctl start tertulia`)
			server.run(`apt-get remove -y tertulia-server; if systemctl is-active tertulia; then exit 1; fi; apt-get install -y /srv/new.deb; systemctl is-active tertulia`)
			halt()
			server, network, _ := boot(t, dir)
			healthy()
			server.says("hello", `tertulia history`)

			// An upgrade restarts it, and keeps its settings and what the version before has written.
			server.run(`systemctl stop tertulia; rm -r /var/lib/tertulia/*; dpkg -i /srv/before.deb; echo '# mine' >>/etc/tertulia.toml; systemctl start tertulia`)
			friend, invite := friendBefore(t, network...)
			server.run(`tertulia rooms leave lobby; tertulia rooms join "$1"; echo before | tertulia chat --username Ana --until final --wait 60s`, invite)
			server.says("# mine", `apt-get install -y /srv/new.deb; cat /etc/tertulia.toml`)
			server.says(`"version":"`+friend.version()+`"`, `tertulia status --json`)
			server.says("before", `echo after | tertulia chat --username Ana --until final --wait 60s >/dev/null; tertulia history`)
			friend.settles("lobby", "after")

			remove := func(script string) {
				t.Helper()
				const byHand = "rm -r /var/lib/tertulia && sudo userdel tertulia"
				server.says(byHand, script)
				server.run(`if systemctl is-active tertulia; then exit 1; fi; test -s /var/lib/tertulia/tertulia.db; ` + strings.ReplaceAll(byHand, "sudo ", ""))
				server.hasNothingLeft()
			}
			remove(`apt-get purge -y tertulia-server`)

			// rpm does not know what dpkg has installed, but it runs the package's scripts.
			manager := map[string]string{"bookworm": "rpm --force-debian", "trixie": "rpm"}[suite]
			server.run(`$1 --nodeps -i /srv/new.rpm; systemctl enable --now tertulia; $1 --nodeps -U --replacepkgs /srv/new.rpm`, manager)
			healthy()
			remove(manager + ` -e tertulia-server`)
		})
	}
}

func TestDistARM(t *testing.T) {
	for arch, emulator := range map[string]string{"arm64": "qemu-aarch64-static", "armhf": "qemu-arm-static"} {
		t.Run(arch, func(t *testing.T) {
			dir := t.TempDir()
			shell{t: t}.run(`dpkg-deb -x "$1" "$2"`, download(t, "tertulia-server_*_"+arch+".deb"), dir)
			friend, arm := newMember(t, "friend"), newMember(t, arch)
			invite := friend.up("--bootstrap").Invite
			friend.say("Bruno", "hello", 20)
			arm.process = start(t, nil, emulator, append([]string{filepath.Join(dir, "usr/bin/tertulia")}, arm.args("--join", invite)...)...)
			arm.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
			arm.say("Ana", "from "+arch, 1)
			if theirs, ours := friend.settles("lobby", "from "+arch+" 0"), arm.settles("lobby", "from "+arch+" 0"); theirs.Hash != ours.Hash {
				t.Errorf("the order hashes are %s and %s", theirs.Hash, ours.Hash)
			}
		})
	}
}

func TestDistCheckers(t *testing.T) {
	here, dir := shell{t: t}, t.TempDir()
	here.run(`lintian --allow-root --fail-on error,warning ../dist/*.deb`)
	here.run(`dpkg-deb -x ../dist/tertulia_*.deb "$1"; appstreamcli validate-tree --no-net "$1"; desktop-file-validate "$1"/usr/share/applications/*`, dir)
}

// The key of releases is secret, so the test makes one as docs/release.md says.
func TestDistSignature(t *testing.T) {
	here, dir := shell{t: t}, t.TempDir()
	here.run(`mkdir "$1/dist"; cp ../dist/tertulia* "$1/dist"; git clone -q .. "$1/checkout"; mv "$1/dist" "$1/checkout"; cp ../packaging/sign "$1/checkout/packaging"
		cd "$1/checkout"; minisign -G -W -f -p cli/release/key.pub -s ../secret; packaging/sign ../secret; make bin/tertulia-headless`, dir)
	const check = `cd "$1/checkout"; for file in dist/tertulia*; do bin/tertulia-headless version --check "$file"; done`
	here.says("The file is authentic.", check, dir)
	here.says("does not match any file of Tertulia", `cd "$1/checkout"; set -- dist/*setup.exe; printf x >>"$1"; ! bin/tertulia-headless version --check "$1"`, dir)
}
