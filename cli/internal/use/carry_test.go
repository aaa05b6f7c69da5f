package use

import (
	"slices"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
)

func TestSpaceCarryChangesOnlyTheQuota(t *testing.T) {
	for size, want := range map[string]string{"5GB": "limits {6 7 5000000000}", "none": "limits {6 7 -1}"} {
		n := apitest.New()
		n.Answers.Space.Limits = chat.FileLimits{Days: 6, Bytes: 7}
		code, _, told := commands.Ask(t, n, "space", "carry", size)
		if code != command.ExitDone || !slices.Contains(n.Calls(), want) {
			t.Errorf("%s: status %d, %q, calls %q", size, code, told, n.Calls())
		}
	}
}

func TestSpaceShowsTheCarriedFilesAndTheirQuota(t *testing.T) {
	n := apitest.New()
	n.Answers.Space = chat.Space{Carried: 3e6, CarryQuota: 2e9}
	words := "use " + chat.SizeText(3e6) + " of at most " + chat.SizeText(2e9)
	const fields = `"carried_bytes":3000000,"carry_bytes":2000000000`
	for line, want := range map[string]string{
		"space":              words,
		"space carry":        words,
		"space --json":       fields,
		"space carry --json": fields,
	} {
		if _, out, _ := commands.Ask(t, n, strings.Fields(line)...); !strings.Contains(out, want) {
			t.Errorf("%s prints %q", line, out)
		}
	}
	if calls := n.Calls(); len(calls) > 0 {
		t.Errorf("the calls are %q", calls)
	}
}
