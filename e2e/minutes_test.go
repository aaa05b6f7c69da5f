//go:build e2e

package e2e

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestASecretaryDrawsUpSignsAndVerifiesMinutes(t *testing.T) {
	n1 := newMember(t, "n1")
	n1.up("--bootstrap")
	run := func(input string, args ...string) string {
		cmd := exec.Command(n1.program(), args...)
		cmd.Env, cmd.Stdin = cleanEnv(), strings.NewReader(input)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %v\n%s", args, err, out)
		}
		return string(out)
	}
	run("Some gossip\n/decide Buy a bell?\n/vote for\n/close", "chat", "--data", n1.dir, "--username", "Ana")
	for flag, hasMessages := range map[string]bool{"--conversation=false": false, "--conversation": true} {
		id := strings.Fields(n1.command("minutes", "new", "lobby", "Assembly", "--place", "Hall", "--chair", "Bo", "--secretary", "Cy", flag))[0]
		page := filepath.Join(t.TempDir(), "minutes.html")
		_, digits, _ := strings.Cut(run("", "minutes", "sign", "lobby", id, "--data", n1.dir), "the digits of your key: ")
		if digits = strings.TrimSpace(digits); len(digits) != len("1160 caed 908f 3776") {
			t.Errorf("the signer is given the digits %q", digits)
		}
		n1.command("minutes", "save", "lobby", id, "--output", page)
		if told := run("", "minutes", "save", "--output", page+".pdf", "--data", n1.dir); !strings.Contains(told, "as a web page") {
			t.Errorf("saving under the name of a PDF says %q", told)
		}
		out := run("", "verify", page)
		for _, want := range []string{"Signed with 1 key.", "Place: Hall\nChair: Bo\nSecretary: Cy\n", "\nCarried\n", digits} {
			if !strings.Contains(out, want) {
				t.Errorf("%q is not in:\n%s", want, out)
			}
		}
		if strings.Contains(string(contents(t, page)), "Some gossip") != hasMessages {
			t.Errorf("with %s, the page is %s", flag, contents(t, page))
		}
	}
}
