package card

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// mutants are deliberate bugs in the rules. Each replaces a piece of the source, so the program itself has no hooks for them.
var mutants = []struct{ bug, file, right, wrong string }{
	{
		bug:   "C9: a member can admit a proposal",
		file:  "agenda.go",
		right: "m.Do == chat.DoPropose || a.withdrawsOwnProposal(m)",
		wrong: "m.Do == chat.DoAdmit || m.Do == chat.DoPropose || a.withdrawsOwnProposal(m)",
	},
	{"C9: a person may have any number of proposals", "agenda.go", "own < chat.MaxOwnProposals", "own >= 0"},
	{
		bug:   "C9: a rolled back edit stays",
		file:  "agenda.go",
		right: "points := slices.Clone(a.points)\n\tp :=",
		wrong: "points := a.points\n\tp :=",
	},
	{"C10: anybody can enter a deviceless ballot", "ballots.go", "Key(person) == b.Recorder", "true"},
	{
		bug:   "C10: an absent deviceless entry gets a ballot",
		file:  "ballots.go",
		right: "caster.Present && hasRecorder",
		wrong: "hasRecorder",
	},
	{"C13: a show of hands closes without a count", "paper.go", "b.ByHands && !b.paper.entered", "false"},
	{
		bug:   "C10: an entry that gave a proxy can vote itself",
		file:  "ballots.go",
		right: "caster = b.Roll[indexOf[e.Proxy]]",
		wrong: "b.casts[e.Key], caster = append(b.casts[e.Key], i), b.Roll[indexOf[e.Proxy]]",
	},
	{"C10: an absent entry can vote", "ballots.go", "!caster.Present && b.summary.Attending > 0", "false"},
	{"C10: the quorum ignores the attendance", "ballots.go", "b.summary.Turnout(b.cast)", "b.cast"},
	{
		bug:   "C10: the ballots of one person share a counter",
		file:  "ballots.go",
		right: "string { return m.Details.For }",
		wrong: `string { return "" }`,
	},
	{"C10: a replaced ballot still counts", "ballots.go", "b.count(entry, -1)", ""},
	{
		bug:   "C10: a rolled back ballot stays",
		file:  "ballots.go",
		right: "set(b.journal, &b.ballots[entry], choices)",
		wrong: "b.ballots[entry] = choices",
	},
	{
		bug:   "C11: a majority counts heads",
		file:  "motion.go",
		right: "int64(m.weights[chat.VoteFor-1])\n\tno := int64(m.weights[chat.VoteAgainst-1])",
		wrong: "int64(m.counts[0])\n\tno := int64(m.counts[1])",
	},
	{"C12: a ballot may have too many ticks", "ballots.go", "case len(m.Choices) > b.seats:", "case false:"},
	{"C12: all who tie for the last seat are elected", "election.go", "case ahead+level <= seats:", "case level > 0:"},
	{
		bug:   "C13: a confirmation outlasts a change of the totals",
		file:  "paper.go",
		right: "paperCount{entered: true}",
		wrong: "paperCount{true, b.paper.confirmed}",
	},
	{"C14: anybody can void a vote", "card.go", "case !m.chair:", "case false:"},
	{"C15: the chair replaces a voter's own ballot", "ballots.go", "byChair && b.isCastByOwner(entry)", "false"},
	{
		bug:   "C15: the chair enters ballots in a vote that is not revised",
		file:  "ballots.go",
		right: "revised && hasRecorder",
		wrong: "hasRecorder",
	},
	{"C16: an excluded entry votes", "ballots.go", "if excluded[e.Name] {", "if false {"},
	{"C16: an excluded person votes as a proxy", "ballots.go", "if excluded[caster.Name] {", "if false {"},
	{"C16: excluded weight counts for an absolute majority", "ballots.go", "b.summary.Excluded += e.Weight", ""},
	{"C17: a candidate is elected without the majority", "election.go", "votes[i] = 0", "votes[i] = own"},
	{
		bug:   "C17: abstentions count against a candidate",
		file:  "election.go",
		right: "e.cast - abstentions -",
		wrong: "e.cast - 0*abstentions -",
	},
}

func TestReferenceRecountDetectsEachMutant(t *testing.T) {
	if !testenv.Long() {
		t.Skip("compiles the package once for each mutant")
	}
	for _, m := range mutants {
		t.Run(m.bug, func(t *testing.T) {
			source, err := os.ReadFile(m.file)
			if err != nil || strings.Count(string(source), m.right) != 1 {
				t.Fatalf("%s does not have %q exactly once: %v", m.file, m.right, err)
			}
			dir := t.TempDir()
			mutated, overlay := filepath.Join(dir, m.file), filepath.Join(dir, "overlay.json")
			replace, _ := json.Marshal(map[string]any{"Replace": map[string]string{m.file: mutated}})
			for name, content := range map[string]string{mutated: strings.Replace(string(source), m.right, m.wrong, 1), overlay: string(replace)} {
				if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			out, _ := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-overlay", overlay, "-run", "WhateverWasSeenTentatively$", ".").CombinedOutput()
			if !strings.Contains(string(out), "and the referee") {
				t.Errorf("not detected:\n%s", out)
			}
		})
	}
}
