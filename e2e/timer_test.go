//go:build e2e

package e2e

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheNodeOfAReleaseIsListedAsIgnoringDisappearingTimerButAppliesDeletions(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		ana, old := newMember(t, "ana"), newMember(t, "old").with(release)
		old.up("--join", ana.up("--bootstrap").Invite)
		menu := writtenFile(t, "menu.txt", []byte("soup, salad"))
		old.shares("Bob", "lobby", menu, "from before")
		ana.settles("lobby", "from before")
		lacksTimers := !strings.Contains(old.command("rooms", "--help"), "disappear")
		told := ana.command("rooms", "disappear", "lobby", "5s")
		if !strings.Contains(told, "after 5 seconds") || strings.Contains(told, "older version") != lacksTimers {
			t.Errorf("the command prints:\n%s", told)
		}
		ana.shares("Ana", "lobby", menu, "secret of Ana")
		old.settles("lobby", "secret of Ana")
		old.shares("Bob", "lobby", menu, "secret of Bob")
		ana.settles("lobby", "secret of Bob")
		shows := func(m *member, text string) bool { return strings.Contains(m.command("history", "lobby"), text) }
		eventually(t, "the messages disappear", func() bool { return !shows(ana, "secret") && !shows(old, "secret of Ana") })
		erasedWithoutTimer := lacksTimers && !shows(old, "secret of Bob")
		if erasedWithoutTimer || !shows(ana, "from before") {
			t.Error("too much has disappeared")
		}
		old.refusedNothing()
		exported := filepath.Join(t.TempDir(), "lobby.json")
		ana.command("export", "lobby", "--output", exported)
		verifier := exec.Command(release, "verify", exported)
		verifier.Env = cleanEnv()
		if out, err := verifier.CombinedOutput(); err != nil {
			t.Errorf("the release cannot verify the export: %v\n%s", err, out)
		}

		old.shares("Bob", "lobby", menu, "secret with a running timer")
		old.settles("lobby", "secret with a running timer")
		old.stop()
		upgraded := old.with("")
		upgraded.up()
		eventually(t, "the upgraded node follows the timer", func() bool { return !shows(upgraded, "secret") })
		if history := upgraded.command("history", "lobby"); !strings.Contains(history, "disappear after 5 seconds") || !strings.Contains(history, "from before") || strings.Contains(history, "deleted") {
			t.Errorf("after the upgrade, the history is:\n%s", history)
		}
		if told := upgraded.command("rooms", "disappear", "lobby", "--json"); !strings.Contains(told, `"disappear_seconds":5`) {
			t.Errorf("the setting is %s", told)
		}
		if told := ana.command("rooms", "disappear", "lobby", "off"); !strings.Contains(told, "do not disappear") {
			t.Errorf("the command prints:\n%s", told)
		}
	})
}
