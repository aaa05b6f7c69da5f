package upkeep

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/cli/internal/command"
)

func TestVerifyChecksMinutesAndDetectsTampering(t *testing.T) {
	const signed, unsigned = "../../../internal/meeting/minutes/testdata/v1.en.html", "../../../internal/meeting/minutes/testdata/v1.pt-BR.html"
	const meeting = "../../../internal/meeting/minutes/testdata/v3.en.html"
	page, err := os.ReadFile(signed)
	changed := filepath.Join(t.TempDir(), "changed.html")
	if err != nil || os.WriteFile(changed, bytes.Replace(page, []byte("costs 900"), []byte("costs 100"), 1), 0o600) != nil {
		t.Fatal("could not copy the page", err)
	}
	printed := filepath.Join(t.TempDir(), "printed")
	if err := os.WriteFile(printed, []byte("%PDF-1.4\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	encrypted := filepath.Join(t.TempDir(), "encrypted")
	if err := os.WriteFile(encrypted, []byte("age-encryption.org/v1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	huge := filepath.Join(t.TempDir(), "huge.html")
	if os.WriteFile(huge, page, 0o600) != nil || os.Truncate(huge, 500e6) != nil {
		t.Fatal("could not make a sparse file")
	}
	for _, c := range []struct {
		args   []string
		status int
		says   string
	}{
		{[]string{signed}, 0, "Signed with 3 keys."},
		{[]string{signed, "--json"}, 0, `"counts":[2,1,0],"voted":3,"listed":4,"quorum":3,"majority":"two-thirds","verdict":"carried"`},
		{[]string{unsigned}, 0, "Nobody has signed the minutes."},
		{[]string{changed}, command.ExitFailed, ", message 12: The file says"},
		{[]string{changed, "--json"}, command.ExitFailed, `{"sound":false,"line":`},
		{[]string{"../../../internal/meeting/minutes/testdata/v2.en.html", "--json"}, 0, `"majority":"simple","author":{"name":"Eve"`},
		{[]string{meeting}, 0, "Secret ballot on paper. The tellers confirmed the count: Bob Hale, Fátima Rocha.\nElected: Helen Okafor"},
		{[]string{meeting, "--json"}, 0, `"weights":[4,9.5,4,2,1],"cast":12.5,"seats":2,"elected":[2],"tied":[1,3]`},
		{[]string{meeting, "--json"}, 0, `{"name":"Júlia Prado","weight":1,"present":false,"proxy":"Bob Hale"}`},
		{[]string{meeting, "--json"}, 0, `"mover":"Dora Lima","seconder":"Gil Santos","by_chair":1`},
		{[]string{meeting, "--json"}, 0, `"by_hands":true`},
		{[]string{meeting, "--json"}, 0, `"notes":["","The treasurer`},
		{[]string{meeting, "--json"}, 0, `"opened":"2026-09-21T11:18`},
		{[]string{huge}, command.ExitFailed, "is larger than"},
		{[]string{encrypted}, command.ExitFailed, "To check a backup"},
		{[]string{printed}, command.ExitFailed, "Ask for the .html file"},
		{[]string{signed, changed}, command.ExitUsage, "cannot be compared with another file"},
		{[]string{"minutes.go", "--json"}, command.ExitUsage, "only works with minutes"},
	} {
		if status, out, told := commands.Run(t, append([]string{"verify"}, c.args...)...); status != c.status || !strings.Contains(out+told, c.says) {
			t.Errorf("%v: status %d, and\n%s%s", c.args, status, out, told)
		}
	}
}
