//go:build e2e && dist

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// The tests in dist_*_test.go install what `make dist` has built, on systems that have nothing else. They need root and
// Debian's packages, and take about 20 minutes. `make dist-test` runs them.

const (
	installPatience = 10 * time.Minute
	keptForDist     = "../.cache/dist-test" // bare roots, kept from run to run
)

var debians = []string{"bookworm", "trixie"} // 12 and 13

// download returns the file in dist that matches a pattern.
func download(t *testing.T, pattern string) string {
	t.Helper()
	dist, err := filepath.Abs("../dist")
	must(t, err)
	found, _ := filepath.Glob(filepath.Join(dist, pattern))
	if len(found) != 1 {
		t.Fatalf("dist has %d files %s: run make dist", len(found), pattern)
	}
	copied := filepath.Join(t.TempDir(), filepath.Base(found[0])) // roots share /tmp with the test
	copyFile(t, found[0], copied, 0o755)
	return copied
}

// shell runs scripts somewhere: its words are a command that runs a program there.
type shell struct {
	t     *testing.T
	words []string
}

// try runs a script with arguments, and returns all that it prints.
func (s shell) try(script string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), installPatience)
	defer cancel()
	words := slices.Concat(s.words, []string{"sh", "-ec", script, "sh"}, args)
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Env = append(cleanEnv(), "DEBIAN_FRONTEND=noninteractive", "LC_ALL=C.UTF-8")
	cmd.WaitDelay = time.Second
	out, err := cmd.CombinedOutput()
	return strings.TrimSpace(string(out)), err
}

func (s shell) run(script string, args ...string) string {
	s.t.Helper()
	out, err := s.try(script, args...)
	if err != nil {
		s.t.Fatalf("%s %q: %v\n%s", script, args, err, lastLines(out, 30))
	}
	return out
}

// says runs a script that has to print a text.
func (s shell) says(want, script string, args ...string) {
	s.t.Helper()
	if out := s.run(script, args...); !strings.Contains(out, want) {
		s.t.Fatalf("%s %q does not say %q:\n%s", script, args, want, lastLines(out, 30))
	}
}

// hasNothingLeft checks that no file and no user is named after the program. man cleans its cache by itself.
func (s shell) hasNothingLeft() {
	s.t.Helper()
	if left := s.run(`find / -xdev -path /tmp -prune -o -path /var/cache/man -prune -o -iname '*tertulia*' -print; grep -i tertulia /etc/passwd /etc/group || true`); left != "" {
		s.t.Errorf("this is left:\n%s", left)
	}
}

// newRoot makes the smallest Debian with some more packages. It returns its directory, and a shell in it.
func newRoot(t *testing.T, suite string, packages ...string) (string, shell) {
	t.Helper()
	here := shell{t: t}
	bare, root := filepath.Join(keptForDist, suite), filepath.Join(t.TempDir(), "root")
	here.run(`[ -d "$2" ] || { rm -rf "$2.new"; mkdir -p "$2.new"; debootstrap --variant=minbase "$1" "$2.new"; mv "$2.new" "$2"; }`, suite, bare)
	here.run(`cp -a "$1" "$2"`, bare, root)
	// The mounts end with the command, so that removing the root cannot reach through them.
	const enter = `mount --rbind /dev "$0/dev"; mount -t proc proc "$0/proc"; mount --bind /tmp "$0/tmp"; exec chroot "$0" "$@"`
	inside := shell{t, []string{"unshare", "--mount", "sh", "-ec", enter, root}}
	inside.run(`apt-get update; apt-get install -y --no-install-recommends "$@"`, packages...)
	return root, inside
}

// boot starts systemd in a root, with a network of its own. It returns a shell there, the command that runs a program of
// this computer in that network, and a function that shuts the system down.
func boot(t *testing.T, root string) (inside shell, network []string, halt func()) {
	t.Helper()
	machine := exec.Command("systemd-nspawn", "--quiet", "--directory", root, "--boot", "--register=no", "--keep-unit", "--private-network", "--console=passive")
	machine.Env = append(cleanEnv(), "SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1")
	must(t, machine.Start())
	halt = func() {
		machine.Process.Signal(syscall.SIGTERM)
		machine.Wait()
	}
	t.Cleanup(halt)
	var first string
	eventually(t, "systemd has started", func() bool {
		children, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%[1]d/children", machine.Process.Pid))
		first = strings.TrimSpace(string(children))
		inside = shell{t, []string{"nsenter", "--all", "--target", first, "env", "--ignore-environment", "HOME=/root", "PATH=/usr/sbin:/usr/bin", "DEBIAN_FRONTEND=noninteractive"}}
		state, _ := inside.try(`[ "$(cat /proc/1/comm)" = systemd ] && systemctl is-system-running`)
		return state == "running" || state == "degraded"
	})
	return inside, []string{"nsenter", "--net", "--target", first}, halt
}

// versionBefore builds the newest other version that .ci/releases lists. It returns the folder with its programs, and its number.
func versionBefore(t *testing.T) (bin, version string) {
	t.Helper()
	here := shell{t: t}
	current := here.run(`sed -n 's/^Version = "\(.*\)"/\1/p' ../FyneApp.toml`)
	release := here.run(`grep '^[0-9]' ../.ci/releases | grep -v "^$1 " | tail -n 1`, current)
	version, commit, _ := strings.Cut(release, " ")
	source, err := filepath.Abs(filepath.Join(os.TempDir(), "tertulia-"+commit))
	must(t, err)
	here.run(`[ -x "$2/bin/tertulia-headless" ] || { mkdir -p "$2"; git -C .. archive "$1" | tar -x -C "$2"; make -C "$2" build VERSION="v$3" COMMIT="$1"; }`, commit, source, version)
	return filepath.Join(source, "bin"), version
}

// packageBefore returns a .deb like deb, with a program of the version before. That version need not have had packages.
func packageBefore(t *testing.T, deb, program string) string {
	t.Helper()
	bin, version := versionBefore(t)
	dir := t.TempDir()
	shell{t: t}.run(`cd "$1"; dpkg-deb -R "$2" files; cp "$3" files/usr/bin/tertulia; sed -i "s/^Version: .*/Version: $4/" files/DEBIAN/control
		dpkg-deb -Znone -b files before.deb`, dir, deb, filepath.Join(bin, program), version)
	return filepath.Join(dir, "before.deb")
}

// friendBefore starts a node of the version before with the room lobby, and returns the invite.
func friendBefore(t *testing.T, within ...string) (*member, string) {
	t.Helper()
	bin, _ := versionBefore(t)
	m := newMember(t, "friend")
	m.within = within
	cmd := m.inside(filepath.Join(bin, "tertulia-headless"), m.args("--bootstrap")...)
	m.process = start(t, nil, cmd.Path, cmd.Args[1:]...)
	return m, m.expect("ready", 1, event("ready")).Invite
}

// stopwatch returns a function that logs the time since now.
func stopwatch(t *testing.T) func(what string) {
	began := time.Now()
	return func(what string) { t.Logf("TIME %s: %.1f s", what, time.Since(began).Seconds()) }
}
