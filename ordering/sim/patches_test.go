package sim

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// patches are deliberate bugs that replace a piece of the source. The named scene or test must fail with each.
var patches = []struct {
	bug          string
	file         string // relative to the directory ordering
	right, wrong string
	scene        string
	nodeTest     string // instead of a scene, if the bug needs two logs of one voter, which the simulator's invariants forbid
}{
	{
		bug:   "L8: empty entries are adopted",
		file:  "lamport/adopt.go",
		right: "needsPlace := x.Kind != ordering.KindNull",
		wrong: "needsPlace := true",
		scene: "55_different_epochs",
	},
	{
		bug:   "B13: a voter's own word that it is a former member is ignored",
		file:  "room/peers.go",
		right: "s != nil && s.Former",
		wrong: "s != nil && false",
		scene: "b13_two_removed_voters",
	},
	{
		bug:   "P5: an observer asks for records at the full rate for ever",
		file:  "room/status.go",
		right: "unchangedFor-reminderPatience",
		wrong: "0*unchangedFor",
		scene: "55_different_epochs",
	},
	{
		bug:   "P5: the interval between an observer's requests for records only doubles",
		file:  "room/status.go",
		right: "growth = 3",
		wrong: "growth = 1",
		scene: "55_different_epochs",
	},
	{
		bug:   "H6: a link by the guest of a removed device suffices",
		file:  "room/removed.go",
		right: "|| f.graph.HasUnlinkedAdmit(f.cfg.Self)",
		wrong: "",
		scene: "h06_guest_without_majority",
	},
	{
		bug:   "H6: an entry of a removed device needs no link if it is final here",
		file:  "room/removed.go",
		right: "if f.graph.IsMember(author) {",
		wrong: "if f.graph.IsMember(author) || head.Seq <= f.list.Emitted()[head.Origin] {",
		scene: "59_final_last_words",
	},
	{
		bug:   "H6: the Leave of a restored device covers all its entries",
		file:  "room/removed.go",
		right: "return removed || wasRestored",
		wrong: "return removed || wasRestored && false",
		scene: "h06_restored_leaver",
	},
	{
		bug:   "P11: a recovery waits for the records of the other side of a split",
		file:  "room/recover.go",
		right: "f.orderMatters(s) && !f.isOnOtherSide(s.Origin)",
		wrong: "f.orderMatters(s)",
		scene: "p11_lost_entries_in_a_split",
	},
	{
		bug:   "H6: a newcomer holds back what its admitter has accepted",
		file:  "dag/dag.go",
		right: "return g.have[o] < g.admitter[o]",
		wrong: "return false",
		scene: "h06_guest_of_a_guest",
	},
	{
		bug:   "P8: only the index shows that the list has overtaken a snapshot",
		file:  "room/catchup.go",
		right: "|| !in.state.Vector().Covers(in.list.Emitted())",
		wrong: "",
		scene: "p08_overtaken_snapshot",
	},
	{
		bug:   "H6: vectors that differ only in the entries of a removed device are exchanged again and again",
		file:  "room/exchange.go",
		right: "&& x.differsOnlyInFormer(p.holds)",
		wrong: "&& false",
		scene: "h06_removed_entry_at_mailbox",
	},
	{
		bug:   "P15: a device that has left makes entries final by Acks",
		file:  "room/carry.go",
		right: "return !hasSeat && hasLeft",
		wrong: "return !hasSeat && hasLeft && false",
		scene: "p15_leaver_in_the_view",
	},
	{
		bug:   "P15: a member without a seat combines the Acks of separate meetings",
		file:  "room/carry.go",
		right: "l.holdback.ForgetAcks()",
		wrong: "",
		scene: "p15_visits_one_by_one",
	},
	{
		bug:   "P8: a list that never matches the snapshot is fetched every 2 s",
		file:  "room/catchup.go",
		right: "in.mismatches++",
		wrong: "",
		scene: "p08_foreign_snapshot",
	},
	{
		bug:   "L3: a stalled Ack is repeated to every member",
		file:  "room/lamport.go",
		right: "if f.holdback.Stalled(f.now) {",
		wrong: "if false {",
		scene: "l03_stalled_ack",
	},
	{
		bug:   "P11: only the side with the higher terms sees a split",
		file:  "room/split.go",
		right: "|| l.followsRivalLeader(o)",
		wrong: "",
		scene: "p11_split_seen_from_the_older_side",
	},
	{
		bug:   "P11: a replica with a shorter list is not shown that its order differs",
		file:  "room/status.go",
		right: "own != theirs.OrderHash {",
		wrong: "own != theirs.OrderHash && false {",
		scene: "p11_shorter_list_gets_a_snapshot",
	},
	{
		bug:      "P11: a replica with a shorter list is shown that its order differs only after a recovery",
		file:     "room/status.go",
		right:    "own != theirs.OrderHash {",
		wrong:    "own != theirs.OrderHash && st.finality.log.HasRecovery() {",
		nodeTest: "TestRecoveryKeepsTheMessagesOfBothCopiesOfAVoter",
	},
	{
		bug:   "P11: only different order hashes show a split",
		file:  "room/split.go",
		right: "hasOtherRecords := s.LastTerm > 0",
		wrong: "hasOtherRecords := false",
		scene: "p11_split_without_another_order",
	},
	{
		bug:   "L10: a repeated report of a late member wakes the leader",
		file:  "room/planning.go",
		right: "len(l.reportedLate) == known",
		wrong: "known < 0",
		scene: "b13_former_and_restored_voter",
	},
	{
		bug:   "P5: an earlier instance of a device is sent records",
		file:  "room/catchup.go",
		right: "isLive := f.peers.live[v.Device] == v",
		wrong: "isLive := true",
		scene: "p05_earlier_instance",
	},
	{
		bug:   "P15: a replica that stops ignores a renewal until it has lost its seat",
		file:  "room/carry.go",
		right: "|| as.signedToStop",
		wrong: "",
		scene: "p15_renewal_overtakes_record",
	},
	{
		bug:   "P15: a replica that stops waits only for a leader's attestation",
		file:  "room/carry.go",
		right: "|| as.peerProvesMore()",
		wrong: "",
		scene: "p15_stop_waits_for_member",
	},
	{
		bug:   "P15: the first attestation of a meeting waits for a second",
		file:  "room/carry.go",
		right: "return isFirst &&",
		wrong: "return false && isFirst &&",
		scene: "p15_short_meeting",
	},
	{
		bug:   "P15: a member waits for records that nobody can send",
		file:  "room/carry.go",
		right: "as.now.Before(p.offerAt) && as.mayGetRecords()",
		wrong: "as.now.Before(p.offerAt)",
		scene: "p15_short_meeting",
	},
	{
		bug:   "P15: the attestation of a single message waits for a second",
		file:  "room/carry.go",
		right: "p.attested.at.Add(interval))",
		wrong: "latest(p.attested.at, as.now.Truncate(interval)).Add(interval))",
		scene: "p15_crash_after_a_message",
	},
	{
		bug:   "P15: a member that leaves gets no last attestation",
		file:  "room/carry.go",
		right: "return hasLeft &&",
		wrong: "return false && hasLeft &&",
		scene: "p15_leaver_returns",
	},
	{
		bug:   "P14: a copy refuses the records that gave its old instance the vote",
		file:  "room/inherit.go",
		right: "|| l.mayHaveMissedHandover()",
		wrong: "",
		scene: "p14_vote_after_the_backup",
	},
	{
		bug:   "P10: a candidate with outdated seats gets no records",
		file:  "room/election.go",
		right: "f.peers.knownOf(from).electsAt = f.now",
		wrong: "",
		scene: "57_outdated_seats",
	},
	{
		bug:   "P11: a member without a seat sends the creator records that it cannot use",
		file:  "room/catchup.go",
		right: "|| mayBeRecovering)",
		wrong: "|| mayBeRecovering || true)",
		scene: "p11_records_without_a_seat",
	},
	{
		bug:   "P11: a member without a seat sends no records during a recovery",
		file:  "room/catchup.go",
		right: "|| mayBeRecovering)",
		wrong: "|| mayBeRecovering && false)",
		scene: "p11_records_without_a_seat",
	},
	{
		bug:   "P15: a member does not store its attestation",
		file:  "room/carry.go",
		right: "as.changed = true",
		wrong: "",
		scene: "56_finals_through_members",
	},
	{
		bug:   "P15: an attestation is not renewed after its signer has lost its seat",
		file:  "room/carry.go",
		right: "&& !renews {",
		wrong: "&& (!renews || true) {",
		scene: "56_finals_after_a_handover",
	},
	{
		bug:   "P15: an attestation has no effect within an epoch",
		file:  "room/carry.go",
		right: "return hasMore && l.isLamport()",
		wrong: "return hasMore && !l.isLamport()",
		scene: "56_finals_of_an_open_epoch",
	},
	{
		bug:   "P15: an attestation commits no stored record",
		file:  "control/attest.go",
		right: "l.commitUpTo(s, st)",
		wrong: "",
		scene: "56_lost_commit",
	},
	{
		bug:   "P11: a designated voter without a seat is no reason to recover",
		file:  "room/split.go",
		right: "l.status.Conf.Seats(o) || slices.Contains(l.graph.Settlers(), o.Device)",
		wrong: "l.status.Conf.Seats(o) && slices.Contains(l.graph.Settlers(), o.Device)",
		scene: "p14_mailbox_is_ahead",
	},
	{
		bug:   "P11: a leader keeps a learner on the other side of a split",
		file:  "room/split.go",
		right: "return differs || hasOtherRecords || s.Diverged",
		wrong: "return (differs || hasOtherRecords) && false",
		scene: "p11_split_at_rest",
	},
	{
		bug:   "P5: a creator without a seat resends refused records at the full rate",
		file:  "room/catchup.go",
		right: "neitherHasSeat && !takesAnyRecord",
		wrong: "neitherHasSeat && !takesAnyRecord && false",
		scene: "p5_refused_creator",
	},
	{
		bug:   "P5: a brief suspicion restarts an observer's reminders",
		file:  "room/status.go",
		right: "latest(st.commitAt, p.commitAt)",
		wrong: "latest(st.commitAt, p.commitAt, p.since)",
		scene: "p5_refused_creator",
	},
	{
		bug:   "B13: a leader keeps ticking for a view change that it cannot begin",
		file:  "room/formervoters.go",
		right: "l.change != nil && l.change.Proposed",
		wrong: "l.change == nil || l.change.Proposed",
		scene: "b13_no_view_without_the_absent",
	},
	{
		bug:   "P15: a restored voter gets the attestation of its earlier instance",
		file:  "room/carry.go",
		right: "signer.Device == v.Device && signer != v",
		wrong: "signer.Device == v.Device && false",
		scene: "p15_own_earlier_attestation",
	},
	{
		bug:   "P15: a member ignores the attestation of a removed voter that its log lacks",
		file:  "room/attestations.go",
		right: "&& !isFromMember:",
		wrong: "&& (!isFromMember || true):",
		scene: "p15_attestation_of_the_removed",
	},
	{
		bug:   "P13: a majority of the new voters campaigns without the old ones",
		file:  "room/election.go",
		right: "return hasOldMajority &&",
		wrong: "return (hasOldMajority || true) &&",
		scene: "p13_joint_at_rest",
	},
	{
		bug:   "P3: a blocked member offers its runs to the leader",
		file:  "room/finality.go",
		right: "f.status.Leading || f.log.Blocked()",
		wrong: "f.status.Leading",
		scene: "p03_blocked_member",
	},
	{
		bug:   "P11: a member on the other side of a split is treated like any other when attesting",
		file:  "room/carry.go",
		right: "if as.isOnOtherSide(instance) {",
		wrong: "if false {",
		scene: "p11_recovery_travels",
	},
	{
		bug:   "B12: a device outside the room counts as a path to an absent member",
		file:  "room/relay.go",
		right: "ps.mayOrder(other) && !ps.hears(other)",
		wrong: "!ps.hears(other)",
		scene: "b12_no_path",
	},
	{
		bug:   "P11: a member without a seat does not pass a recovery on",
		file:  "room/carry.go",
		right: "return as.mustShowRecovery(p)",
		wrong: "return false",
		scene: "p11_recovery_travels",
	},
	{
		bug:   "B4: an election never slows down while a voter seems eligible",
		file:  "../election/elect.go",
		right: "b.enter(stalled, s.Now.Add(stalledRetryDelay))",
		wrong: "b.enter(pausing, s.Now.Add(delay))",
		scene: "b04_stalled_election",
	},
	{
		bug:   "P11: the only voter ignores the records of a recovery that it has missed",
		file:  "control/step.go",
		right: "st.RaftState == raft.StateLeader && !l.Outdated()",
		wrong: "st.RaftState == raft.StateLeader",
		scene: "p11_only_voter_misses_recovery",
	},
}

func TestScenesDetectEachPatch(t *testing.T) {
	for _, p := range patches {
		t.Run(p.bug, func(t *testing.T) {
			file, err := filepath.Abs(filepath.Join("..", p.file))
			if err != nil {
				t.Fatal(err)
			}
			source, err := os.ReadFile(file)
			if err != nil || strings.Count(string(source), p.right) != 1 {
				t.Fatalf("%s does not have %q exactly once: %v", p.file, p.right, err)
			}
			if !testenv.Long() {
				return // the rest compiles the simulator again
			}
			dir := t.TempDir()
			patched, overlay := filepath.Join(dir, "patched.go"), filepath.Join(dir, "overlay.json")
			replace, _ := json.Marshal(map[string]any{"Replace": map[string]string{file: patched}})
			contents := map[string]string{patched: strings.Replace(string(source), p.right, p.wrong, 1), overlay: string(replace)}
			for name, content := range contents {
				if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			name, pkg, failures := "TestTraces/"+p.scene, ".", []string{" broken at ", errConditionFailed.Error()}
			if p.nodeTest != "" {
				name, pkg, failures = p.nodeTest, "../../node", []string{"--- FAIL: " + p.nodeTest}
			}
			test := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-tags", "ci", "-overlay", overlay, "-run", name, pkg)
			out, _ := test.CombinedOutput()
			if !slices.ContainsFunc(failures, func(failure string) bool { return strings.Contains(string(out), failure) }) {
				t.Errorf("not detected:\n%s", out)
			}
		})
	}
}
