package systemd

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

func TestJournalPrefixesLogLinesWithSyslogPriority(t *testing.T) {
	var b strings.Builder
	for _, line := range []string{"DBG a\n", "INF b\n", "WRN c ERR\n", "ERR d\n", "\n"} {
		if _, err := io.WriteString(Journal(&b), line); err != nil {
			t.Fatal(err)
		}
	}
	if want := "<7>DBG a\n<6>INF b\n<4>WRN c ERR\n<3>ERR d\n\n"; b.String() != want {
		t.Errorf("got %q", b.String())
	}
}

var units = map[string]Unit{
	"user":   {Command: []string{"/bin/true", "--data", "/home/ana/my $HOME 100%"}},
	"system": {System: true, Command: []string{"/bin/true", "--passphrase-file", PassphraseCopy}, Passphrase: "/etc/hostname"},
	"owned":  {System: true, Command: []string{"/bin/true"}, User: "daemon", Data: "/srv/a b"},
}

func init() {
	for name, system := range map[string]bool{"packaged": true, "packaged for a user": false} {
		u := Packaged(system)
		u.Command[0] = "/bin/true"
		units[name] = u
	}
}

func TestExecStartArgumentsAreQuotedAndEscaped(t *testing.T) {
	if text := units["user"].String(); !strings.Contains(text, `ExecStart=/bin/true --data "/home/ana/my $$HOME 100%%"`+"\n") {
		t.Error(text)
	}
}

func TestOnlySystemUnitsMayListenOnPort443(t *testing.T) {
	for name, u := range units {
		if text := u.String(); strings.Contains(text, "\nAmbientCapabilities=CAP_NET_BIND_SERVICE\nCapabilityBoundingSet=CAP_NET_BIND_SERVICE\n") != u.System {
			t.Errorf("%s: %s", name, text)
		}
	}
}

func TestSystemdFindsNoFaultInTheUnits(t *testing.T) {
	analyze, err := exec.LookPath("systemd-analyze")
	if err != nil {
		testenv.Lacks(t, "systemd-analyze is not here: .ci/packages test installs it")
	}
	for name, u := range units {
		file := filepath.Join(t.TempDir(), Name)
		if err := os.WriteFile(file, []byte(u.String()), 0o644); err != nil {
			t.Fatal(err)
		}
		kind := "--system"
		if !u.System {
			kind = "--user"
		}
		verify := exec.Command(analyze, kind, "--man=no", "verify", file)
		verify.Env = append(os.Environ(), "XDG_RUNTIME_DIR="+t.TempDir())
		if out, err := verify.CombinedOutput(); err != nil || len(out) > 0 {
			t.Errorf("%s: %v: %s\n%s", name, err, out, u)
		}
		if !u.System {
			continue
		}
		out, err := exec.Command(analyze, "security", "--offline=true", "--threshold=20", file).CombinedOutput()
		if exposure := regexp.MustCompile(`Overall exposure.*`).Find(out); err != nil || exposure == nil {
			t.Errorf("%s: %v: %s", name, err, out)
		} else {
			t.Logf("%s: %s", name, exposure)
		}
	}
}
