package weeks

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// mutant is a deliberate bug in a component of the node. It is a patch of the source, so the program has no hooks for it.
type mutant struct {
	bug     string
	file    string // relative to node/internal
	right   string
	wrong   string // replaces right; BUG stands for a condition that is true if this mutant is selected
	promise string // the promise that the bug must break
	story   string // the story in testdata that shows the bug; if empty, random stories must find it
}

var mutants = []mutant{
	{
		bug:     "a forwarded message loses its mark",
		file:    "compose/forward.go",
		right:   "cmp.Or(m.Forwarded, m.Sender)\n",
		wrong:   "cmp.Or(m.Forwarded, m.Sender)\nif BUG { p.From = \"\" }\n",
		promise: "a message appears once, as it was written",
	},
	{
		bug:     "an edit is undone when it becomes final",
		file:    "entrytext/kinds.go",
		right:   "&& !IsResult(of)",
		wrong:   "&& !IsResult(of) && !(BUG && c.Index > 0)",
		promise: "an edit, a vote or a deletion is never undone",
	},
	{
		bug:     "a replica passes on records that do not lead to its own list",
		file:    "../../ordering/room/finality.go",
		right:   "if f.overrunsCut(c) {",
		wrong:   "if f.overrunsCut(c) && !BUG {",
		promise: promiseOfNoEntry,
		story:   "heir-omits-a-final-entry",
	},
	{
		bug:     "a deleted text is only hidden",
		file:    "erasure/release.go",
		right:   "return waits, x.Forget(ctx, texts)",
		wrong:   "if BUG { texts = nil }\nreturn waits, x.Forget(ctx, texts)",
		promise: "deleted or expired text is in no database",
	},
	{
		bug:     "a final message counts as delivered",
		file:    "history/delivery.go",
		right:   "if elsewhere {",
		wrong:   "if elsewhere || BUG && row.Index > 0 {",
		promise: "a tick is true",
	},
	{
		bug:     "an export has messages whose deletion is tentative",
		file:    "portable/export.go",
		right:   "deleted[of.ID] = true",
		wrong:   "deleted[of.ID] = !BUG",
		promise: "deleted or expired text is in no result",
	},
	{
		bug:     "messages from a linked device are unread",
		file:    "replica/lines.go",
		right:   "(e.Client.Key == own.Person ||",
		wrong:   "(e.Client.Key == own.Person && !(BUG && e.Origin.Device != ls.Host.Device) ||",
		promise: "the unread count is true",
	},
	{
		bug:     "a phone can read every group of its computer",
		file:    "roomview/view.go",
		right:   "phone.Room != v.Room.ID {",
		wrong:   "phone.Room != v.Room.ID && !BUG {",
		promise: "a phone shows its room and no other",
	},
	{
		bug:     "timers stand still while the computer is off",
		file:    "timerclock/timerclock.go",
		right:   "s.Offsets = s.afterJump(date, expected, date < s.Floor)",
		wrong:   "s.Offsets = s.afterJump(date, expected, date < s.Floor)\nif BUG && s.Time > 0 { s.Offsets = certain(expected - date) }",
		promise: "a message disappears when its period ends",
	},
	{
		bug:     "a linked device gets no direct conversations",
		file:    "devices/sync.go",
		right:   "stays && removable &&",
		wrong:   "stays && removable && !(BUG && r.View().Private()) &&",
		promise: "all devices of the members are in the room, and no others",
	},
	{
		bug:     "a person's second device is taken for an outsider",
		file:    "registry/contacts.go",
		right:   "!slices.ContainsFunc(g.All(), signed) {",
		wrong:   "!slices.ContainsFunc(g.All(), signed) || BUG && v.FirstOf(m.Device) != m.Device {",
		promise: "all devices of the members are in the room, and no others",
		story:   "rota-direct-accepted-on-two-devices",
	},
	{
		bug:     "minutes have the roll of the day on which they are drawn up",
		file:    "minutes/terms.go",
		right:   "c.RollAt(ctx, attendanceIndex(rows, m, cards))",
		wrong:   "c.RollAt(ctx, map[bool]uint64{false: attendanceIndex(rows, m, cards), true: 1 << 40}[BUG])",
		promise: "minutes have the attendance and the results of the meeting",
	},
	{
		bug:     "a run that the leader refuses is offered for ever",
		file:    "../../ordering/sequencer/offer.go",
		right:   "r.offers >= maxOffers {",
		wrong:   "r.offers >= maxOffers && !BUG {",
		promise: promiseOfLowTraffic,
		story:   "unaccepted-device-keeps-text",
	},
	{
		bug:     "the address of an absent member is not passed on",
		file:    "../../p2p/records.go",
		right:   "ok && other != d {",
		wrong:   "ok && other != d && !(BUG && r.peers.links[other].session() == nil) {",
		promise: "members who are on together connect",
		story:   "rota-two-who-never-met-rest",
	},
	{
		bug:     "an absent member's address is passed on only in the rooms that it had when the address arrived",
		file:    "../peers.go",
		right:   "SignedAddrs(d) != nil {",
		wrong:   "SignedAddrs(d) != nil && !BUG {",
		promise: "members who are on together connect",
		story:   "rota-address-of-member-known-from-another-room",
	},
	{
		bug:     "a read receipt waits for a majority",
		file:    "receipts/receipts.go",
		right:   "Beyond: sets[r.Entries]",
		wrong:   "Beyond: map[bool]chat.MessageSet{false: sets[r.Entries]}[BUG]",
		promise: "connected members see what the other has read",
		story:   "rota-receipt-without-majority",
	},
	{
		bug:     "the older of two concurrent edits wins",
		file:    "../../storage/latest.go",
		right:   "return cmp.Or(cmp.Compare(b.last().WallMS, a.last().WallMS),",
		wrong:   "if BUG { a, b = b, a }\nreturn cmp.Or(cmp.Compare(b.last().WallMS, a.last().WallMS),",
		promise: promiseOfChains,
		story:   "rota-later-edit-wins",
	},
	{
		bug:     "members carry no files",
		file:    "filecache/carry.go",
		right:   "isNeeded := others > 0 ||",
		wrong:   "isNeeded := !BUG && others > 0 ||",
		promise: promiseOfChains,
		story:   "rota-video-is-carried",
	},
	{
		bug:     "a leader asks a removed voter for the cut without end",
		file:    "../../ordering/room/formervoters.go",
		right:   "return !majority(l.status.Conf.Voters, isAvailableMember)",
		wrong:   "return !BUG && !majority(l.status.Conf.Voters, isAvailableMember)",
		promise: promiseOfLowTraffic,
		story:   "removed-voter-lacks-the-cut",
	},
	{
		bug:     "statuses are relayed without end to a voter that never answers",
		file:    "../../ordering/room/status.go",
		right:   "return st.now.Sub(st.changedAt) > searchTime && !answers",
		wrong:   "return st.now.Sub(st.changedAt) > searchTime && !answers && !(BUG && isReached)",
		promise: promiseOfLowTraffic,
		story:   "blocked-person-comes-to-rest",
	},
	{
		bug:     "a voter's new instance counts towards a majority",
		file:    "../../ordering/room/election.go",
		right:   "!f.peers.isReplaced(w)",
		wrong:   "(BUG || !f.peers.isReplaced(w))",
		promise: promiseOfLowTraffic,
		story:   "restored-voter-ends-election",
	},
	{
		bug:     "the only voter overlooks a rival leader of the next term",
		file:    "../../ordering/room/split.go",
		right:   "if isLed && l.isOvertakenBy(s) {",
		wrong:   "if isLed && l.isOvertakenBy(s) && !BUG {",
		promise: "all messages become final",
		story:   "rival-leader-of-the-next-term",
	},
}

const (
	mutantVariable   = "WEEKS_MUTANT"
	maxMutantSeeds   = 100
	maxMutantReplays = 5 // of a saved story, whose keys and scheduling differ each time
)

func TestEachMutantPatchAppliesToCurrentSource(t *testing.T) { patchSources(t) }

func TestWeeksCatchMutants(t *testing.T) {
	if !testenv.Long() {
		t.Skip("compiles the node again")
	}
	program := buildWithMutants(t)
	for _, m := range mutants {
		t.Run(m.bug, func(t *testing.T) {
			t.Parallel()
			for i, s := range m.stories(t) {
				failed := playWith(t, s, program, mutantVariable+"="+m.bug)
				if failed != nil && failed.promise == m.promise && playInProcess(t, s) == nil {
					t.Logf("%s: story %d: %s", m.bug, i, failed.summary)
					return
				}
			}
			t.Error("no story catches this bug")
		})
	}
}

// stories returns the stories of which one must catch the mutant.
func (m mutant) stories(t *testing.T) (stories []story) {
	t.Helper()
	if m.story != "" {
		saved := parseStory(t, readFile(t, filepath.Join("testdata", m.story+".story")))
		return slices.Repeat([]story{saved}, maxMutantReplays)
	}
	for seed := range uint64(maxMutantSeeds) {
		stories = append(stories, plan(seed))
	}
	return stories
}

// patchSources returns the content of each file that the mutants change or add.
func patchSources(t *testing.T) map[string]string {
	t.Helper()
	sources := map[string]string{}
	for _, m := range mutants {
		file, err := filepath.Abs(filepath.Join("..", m.file))
		if err != nil {
			t.Fatal(err)
		}
		if sources[file] == "" {
			sources[file] = readFile(t, file)
		}
		if strings.Count(sources[file], m.right) != 1 {
			t.Fatalf("%s does not have %q exactly once", m.file, m.right)
		}
		wrong := strings.ReplaceAll(m.wrong, "BUG", fmt.Sprintf("(selectedMutant == %q)", m.bug))
		sources[file] = strings.Replace(sources[file], m.right, wrong, 1)

		const selector = `package %s; import "os"; var selectedMutant = os.Getenv(%q)`
		dir := filepath.Dir(file)
		sources[filepath.Join(dir, "selectedmutant.go")] = fmt.Sprintf(selector, filepath.Base(dir), mutantVariable)
	}
	return sources
}

// buildWithMutants compiles these tests with all mutants, of which mutantVariable selects one.
func buildWithMutants(t *testing.T) (program string) {
	t.Helper()
	dir := t.TempDir()
	replace := map[string]string{}
	for file, source := range patchSources(t) {
		replace[file] = filepath.Join(dir, fmt.Sprint(len(replace), ".go"))
		writeFile(t, replace[file], source)
	}
	list, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	overlay := filepath.Join(dir, "overlay.json")
	writeFile(t, overlay, string(list))
	program = filepath.Join(dir, filepath.Base(os.Args[0]))
	build := exec.CommandContext(t.Context(), "go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", program)
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return program
}
