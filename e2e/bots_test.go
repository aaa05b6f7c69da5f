//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// The programs of docs/bots.md run as they stand there.
func TestBotsFromManualPageAnswerEachQuestionOnceAcrossRestarts(t *testing.T) {
	page, err := os.ReadFile("../docs/bots.md")
	if err != nil {
		t.Fatal(err)
	}
	for language, command := range map[string]string{"python": "python3 dice.py", "js": "node dice.mjs"} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			program, file, _ := strings.Cut(command, " ")
			if _, err := exec.LookPath(program); err != nil {
				testenv.Lacks(t, "%s is missing: .ci/packages test installs it", program)
			}
			source := regexp.MustCompile("(?s)```" + language + "\n(.*?)```").FindSubmatch(page)
			if source == nil || !strings.Contains(string(page), "`"+command+"`") {
				t.Fatalf("the page has no program for %q", command)
			}
			m, api := newMember(t, "n1"), fmt.Sprintf("127.0.0.1:%d", freePort(t))
			dir := t.TempDir()
			text := strings.ReplaceAll(string(source[1]), "127.0.0.1:8080", api)
			if err := os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			bot := func() *exec.Cmd {
				cmd := exec.Command(program, file)
				cmd.Dir, cmd.Stdout, cmd.Stderr = dir, t.Output(), t.Output()
				beside(t, cmd)
				return cmd
			}

			m.up("--bootstrap", "--api", api)
			first := bot()
			seen := filepath.Join(dir, "dice.seen")
			eventually(t, "the bot listens", func() bool { _, err := os.Stat(seen); return err == nil })
			ask := func(n int) { m.say("Ana", fmt.Sprintf("!roll %d", n), 1) }
			answers := func() (questions, answers map[string]int) {
				questions, answers = make(map[string]int), make(map[string]int)
				for _, l := range m.listed() {
					if strings.HasPrefix(l.Text, "!roll") {
						questions[l.ID]++
					}
					if l.Sender == "Dice" && l.Bot {
						answers[l.ReplyTo]++
					}
				}
				return questions, answers
			}
			answered := func(n int) {
				t.Helper()
				eventually(t, fmt.Sprintf("%d answers", n), func() bool { _, all := answers(); return len(all) == n })
			}
			ask(1)
			answered(1)

			m.kill()
			m.up("--api", api)
			ask(2)
			answered(2)

			first.Process.Kill()
			first.Wait()
			ask(3)
			// As if the bot had died after its answers and before it wrote down the index.
			if err := os.WriteFile(seen, []byte("?from=1"), 0o600); err != nil {
				t.Fatal(err)
			}
			second := bot()
			ask(4)
			answered(4)
			questions, all := answers()
			for id := range questions {
				if all[id] != 1 {
					t.Errorf("%s has %d answers", id, all[id])
				}
			}

			second.Process.Kill()
			second.Wait()
			m.command("rooms", "continue", "lobby", "--yes")
			m.say("Ana", "!roll in the successor", 20) // more than the earlier room has
			bot()
			answered(20)
		})
	}
}
