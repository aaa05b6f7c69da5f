package node

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// copyDir returns a copy of a stopped node's directory.
func (r *rig) copyDir() string {
	r.t.Helper()
	dir := r.t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(r.cfg.Dir)); err != nil {
		r.t.Fatal(err)
	}
	return dir
}

// restore puts a copy in the place of a stopped node's directory.
func (r *rig) restore(from string) {
	r.t.Helper()
	for _, f := range must(filepath.Glob(filepath.Join(r.cfg.Dir, "*")))(r.t) {
		if err := os.RemoveAll(f); err != nil {
			r.t.Fatal(err)
		}
	}
	if err := os.CopyFS(r.cfg.Dir, os.DirFS(from)); err != nil {
		r.t.Fatal(err)
	}
}

// untilAnew waits until a node that was set back writes its first room as another
// instance, and has said again what was set aside.
func (r *rig) untilAnew(was ordering.Origin) {
	r.t.Helper()
	r.until("it is a new instance and nothing is set aside", func() bool {
		v := r.inner().View()
		return v.Origin != was && v.Meta.State == string(chat.Joined) &&
			len(must(r.host.Store.Asides(r.t.Context(), r.inner().ID))(r.t)) == 0
	}, r)
}

// noForks fails the test if a node refused a fork.
func noForks(nodes ...*rig) {
	for _, r := range nodes {
		r.t.Helper()
		if refused := must(r.Status(r.t.Context()))(r.t).Refused; refused[string(ordering.Fork)] > 0 {
			r.t.Errorf("%s refused %v", r.NodeID(), refused)
		}
	}
}

// onceEach fails the test unless a node has each text once.
func (r *rig) onceEach(texts ...string) {
	r.t.Helper()
	times := make(map[string]int)
	for _, m := range r.history() {
		times[m.Text]++
	}
	for _, text := range texts {
		if times[text] != 1 {
			r.t.Errorf("%s has %q %d times", r.NodeID(), text, times[text])
		}
	}
}

// agree waits until all have a number of messages and the same lines in one order.
func agree(total int, nodes ...*rig) {
	lines := func(r *rig) (all []string) {
		for _, m := range r.lines() {
			all = append(all, m.ID+" "+m.ClientID+" "+m.Text)
		}
		return all
	}
	for _, r := range nodes {
		r.t.Helper()
		r.until(fmt.Sprintf("%d messages are in one order", total), func() bool {
			return len(r.history()) == total && slices.Equal(lines(r), lines(nodes[0]))
		}, nodes...)
	}
}

// setBack has all talk, sets one node back to before most of it, and has it say
// some texts before the others are up again. It returns all nodes, running, and how
// many messages there are then.
func setBack(t *testing.T, nodes []*rig, same func(int, ...*rig), which int, offline ...string) (all []*rig, total int) {
	t.Helper()
	const each = 20
	nodes[0].say("before the backup")
	same(1, nodes...)
	nodes[which].stop()
	backup := nodes[which].copyDir()
	nodes[which] = nodes[which].again()
	allConnected(nodes...)
	for _, r := range nodes {
		r.sayMany("from "+r.NodeID(), each)
	}
	same(1+each*len(nodes), nodes...)
	for _, r := range nodes {
		r.stop()
	}
	nodes[which].restore(backup)
	alone := nodes[which].again()
	for _, text := range offline {
		alone.say(text)
	}
	alone.stop()
	for i, r := range nodes {
		nodes[i] = r.again()
	}
	return nodes, 1 + each*len(nodes) + len(offline)
}

// ruled starts nodes that share the lobby with a leader.
func ruled(t testing.TB, names ...string) []*rig {
	t.Helper()
	nodes, _ := court(t, names...)
	return nodes
}

func TestRestoredCopyContinuesAsNewInstanceWithoutForks(t *testing.T) {
	t.Parallel()
	for name, mode := range map[string]struct {
		meet func(testing.TB, ...string) []*rig
		same func(int, ...*rig)
	}{"lamport": {party, agree}, "leader": {ruled, func(texts int, nodes ...*rig) { sameFinals(texts, nodes...) }}} {
		for _, offline := range [][]string{nil, {"said on the old copy", "and more", "and the last"}} {
			t.Run(fmt.Sprintf("%s says %d", name, len(offline)), func(t *testing.T) {
				t.Parallel()
				inVirtualTime(t, func(t *testing.T) {
					nodes, total := setBack(t, mode.meet(t, "n1", "n2", "n3"), mode.same, 1, offline...)
					b := nodes[1]
					was := b.host.Opened
					b.untilAnew(was)
					b.say("goes on")
					mode.same(total+1, nodes...)
					for _, r := range nodes {
						r.onceEach(append(offline, "before the backup", "goes on")...)
					}
					noForks(nodes...)
					if i := slices.IndexFunc(b.lines(), func(m chat.Message) bool { return strings.HasPrefix(m.ClientID, clientid.Joined.ID("/")) }); i >= 0 {
						t.Errorf("somebody who never left has joined again: %+v", b.lines()[i])
					}
					now := b.inner().View().Origin
					b.stop()
					b = b.again()
					if b.host.Opened != now {
						t.Errorf("it writes as %s after a restart, as %s before", b.host.Opened.Tag(), now.Tag())
					}
					b.say("after a restart")
					mode.same(total+2, nodes[0], b, nodes[2])
					noForks(nodes[0], b, nodes[2])
				})
			})
		}
	}
}

func TestReadPositionSurvivesRestoreFromBackup(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := ruled(t, "n1", "n2", "n3")
		a, b := nodes[0], nodes[1]
		a.sayMany("old", 20)
		sameFinals(20, nodes...)
		lines := b.lines()
		err := cmp.Or(b.SetUsername(t.Context(), "Bruno"), b.MarkRead(t.Context(), lobby, lines[len(lines)-1].Position))
		if err != nil {
			t.Fatal(err)
		}
		b.stop()
		backup := b.copyDir()
		b = b.again()
		allConnected(a, b, nodes[2])
		b.say("lost with the disk")
		a.sayMany("new", 5)
		sameFinals(26, a, b, nodes[2])
		b.stop()
		b.restore(backup)
		b = b.again()
		b.untilAnew(b.host.Opened)
		sameFinals(26, a, b, nodes[2])
		if r := b.state(lobby); r.Unread != 5 {
			t.Errorf("%d messages are unread, want the 5 that came after the backup", r.Unread)
		}
	})
}

func TestRestoredCopyUsesNewInstanceInSharedRoomsOnly(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b, c := nodes[0], nodes[1], start(t, loopback(t, "n3"))
		alone := must(b.CreateRoom(t.Context(), "alone", chat.Leader))(t)
		quiet := c.create("quiet")
		b.join(c.invite(chat.InviteOptions{Room: quiet.ID}))
		for _, room := range []string{alone.ID, quiet.ID} {
			must(b.Send(t.Context(), chat.Draft{Room: room, Text: "before"}))(t)
		}
		hears := func(text string) {
			t.Helper()
			c.until("it hears "+text, func() bool {
				last := c.state(quiet.ID).Last
				return last != nil && last.Text == text
			})
		}
		hears("before")
		b.stop()
		c.stop() // alone, so that it hands its seat to nobody
		backup := b.copyDir()
		b = b.again()
		allConnected(a, b)
		b.say("lost with the disk")
		agree(1, a, b)
		b.stop()
		b.restore(backup)
		b = b.again()
		was := b.host.Opened
		b.untilAnew(was)
		for _, room := range []chat.Room{alone, quiet} {
			r := must(b.rooms.Find(t.Context(), room.ID))(t)
			b.until("the instance of "+room.Name+" is settled", func() bool { return (r.View().Origin != was) == (room.ID == quiet.ID) })
			must(b.Send(t.Context(), chat.Draft{Room: room.ID, Text: "after"}))(t)
		}
		b.until("who is alone with a leader goes on to finalise", func() bool {
			list := must(b.Finals(t.Context(), alone.ID, 0, chat.MaxPage))(t)
			return slices.ContainsFunc(list, func(m chat.Message) bool { return m.Text == "after" })
		})
		b.stop()
		b = b.again()
		if r := must(b.rooms.Find(t.Context(), alone.ID))(t); r.View().Origin != was {
			t.Error("the room of one voter has lost it")
		}
		c = c.again()
		hears("after")
		noForks(a, b, c)
	})
}

// TestRestoredCopyLosesNoMessagesWhenKilledRepeatedly has a process talk on the old copy while
// nobody else is up, until it is killed. Then it is started over and over, and ends
// hard as soon as it may not talk: when the copy is found to be old, and while the
// room is fetched anew.
func TestRestoredCopyLosesNoMessagesWhenKilledRepeatedly(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	nodes := party(t, "n1", "n2")
	a, b := nodes[0], nodes[1]
	b.stop()
	backup := b.copyDir()
	b = b.again()
	allConnected(a, b)
	b.sayMany("lost with the disk", 50)
	agree(50, a, b)
	b.stop() // first, or it would get the vote, and lose it with its disk
	a.stop()
	b.restore(backup)
	was := b.host.Opened

	// live runs a process until it ends, or has sent a number of messages.
	live := func(most int) (sent int) {
		cmd := exec.Command(os.Args[0])
		cmd.Env = append(os.Environ(), speakerDir+"="+b.cfg.Dir)
		out := must(cmd.StdoutPipe())(t)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		for lines := bufio.NewScanner(out); lines.Scan(); {
			if sent++; sent == most {
				cmd.Process.Kill()
			}
		}
		if cmd.Wait() == nil {
			t.Error("it ended well")
		}
		return sent
	}
	sent := live(100)
	a = a.again()
	const lives = 5
	for range lives {
		sent += live(-1)
	}
	b = b.again()
	// A slow machine writes more before it notices the old copy, and then needs longer for each message that it reposts.
	for reposted := uint64(0); reposted < uint64(sent); reposted += 100 {
		a.until("the reposting makes progress", func() bool { return a.inner().View().Entries >= reposted }, a, b)
	}
	b.untilAnew(was)
	b.say("goes on")
	agree(len(b.history()), a, b)
	noForks(a, b)

	heard, next := 0, make(map[string]int)
	for _, m := range a.history() {
		var i int
		var who string
		if n, _ := fmt.Sscanf(m.Text, "%d of %s", &i, &who); n != 2 {
			continue
		}
		if heard++; i != 0 && i != next[who] { // 0: another life
			t.Errorf("%s says %d after %d", who, i, next[who]-1)
		}
		next[who] = i + 1
	}
	if heard < sent {
		t.Errorf("%d were sent, %d are here", sent, heard)
	}
}

// TestOrphanedMessageIsRepostedOnlyUntilFinal: a tentative line may still lose to
// another branch of a fork.
func TestOrphanedMessageIsRepostedOnlyUntilFinal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		a.until("both are in the view", func() bool { return len(a.status().View) == 2 })
		held, release := make(chan struct{}), make(chan struct{})
		go func() { // b acknowledges nothing meanwhile
			_, _ = replica.Inspect(t.Context(), b.inner(), func(*core.Core) int { close(held); <-release; return 0 })
		}()
		<-held
		id := a.say("alone").ID
		again := func() int {
			r := a.inner()
			said := 0
			for run, err := range a.host.Store.Runs(t.Context(), r.ID, []ordering.Want{{Origin: r.View().Origin}}, 0) {
				if err != nil {
					t.Fatal(err)
				}
				if run.Last().ID().String() == id {
					said += must(r.Probe().Orphans.Repost(t.Context(), r.ID, run))(t)
				}
			}
			return said
		}
		if n := again(); n == 0 {
			t.Error("a line that is not final counts as said for good")
		}
		close(release)
		a.untilFinal(id)
		if n := again(); n > 0 {
			t.Errorf("%d final lines are said again", n)
		}
		a.onceEach("alone")
	})
}

func TestLocallyHiddenMessageStaysHiddenWhenRepostedAfterRestore(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n2", "n1") // the creator has the only vote, so it keeps its instance after a restore
		restored, other := nodes[0], nodes[1]
		restored.say("before the backup")
		sameLists(1, nodes...)
		other.stop()
		restored.stop()
		backup := restored.copyDir()
		restored, other = restored.again(), other.again()
		kept := restored.say("after the backup")
		other.untilFinal(kept.ID)
		other.stop()
		restored.stop()
		restored.restore(backup)
		restored = restored.again()
		hidden := restored.say("on the old copy")
		if hidden.ID != kept.ID {
			t.Fatalf("the ids %s and %s do not collide", hidden.ID, kept.ID)
		}
		must(0, restored.Hide(t.Context(), "lobby", []string{hidden.ID}))(t)

		other = other.again()
		shows := func(r *rig, text string) bool {
			return slices.ContainsFunc(r.history(), func(m chat.Message) bool { return m.Text == text })
		}
		other.until("the message is posted again", func() bool { return shows(other, "on the old copy") })
		restored.until("only the deleted message is hidden", func() bool {
			return shows(restored, "after the backup") && !shows(restored, "on the old copy")
		})
	})
}

func TestRepliesAndChangesOfAPhoneUserFollowTheRepostedMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n2", "n1") // the creator has the only vote, so it keeps its instance after a restore
		restored, other := nodes[0], nodes[1]
		code := restored.openPhones()
		other.untilFinal(restored.visit(passOf(code, 1, "Kim")).say("before the backup").ID)
		switchOff(nodes...)
		backup := restored.copyDir()
		switchOn(nodes...)
		other.untilFinal(restored.say("after the backup").ID)
		switchOff(nodes...)
		restored.restore(backup)
		restored.workAlone(func() {
			kim := restored.visit(passOf(code, 1, ""))
			send := func(d chat.Draft) string {
				d.Room = lobby
				return must(restored.Send(kim.ctx, d))(t).ID
			}
			question := send(chat.Draft{Text: "lunch at 1?", ClientID: "question"})
			send(chat.Draft{Text: "or later", ClientID: "reply", ReplyTo: question})
			send(chat.Draft{Kind: chat.KindEdited, Text: "lunch at 2?", ReplyTo: question})
			send(chat.Draft{Kind: chat.KindDeleted, ReplyTo: send(chat.Draft{Text: "code 4711", ClientID: "secret"})})
		})
		switchOn(nodes...)
		time.Sleep(10 * time.Minute)
		question := other.onlyMessage("question")
		if reply := other.onlyMessage("reply"); question.Text != "lunch at 2?" || reply.ReplyTo != question.ID {
			t.Errorf("the question %s reads %q, and the reply quotes %s", question.ID, question.Text, reply.ReplyTo)
		}
		if slices.ContainsFunc(other.history(), func(m chat.Message) bool { return m.Text == "code 4711" }) {
			t.Error("the deleted message is back")
		}
	})
}

func TestLeavingDuringARefetchReachesTheMembers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, _ := setBack(t, party(t, "n1", "n2", "n3"), agree, 1)
		ana, bob := nodes[0], nodes[1]
		var told error
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for range bob.Changes(ctx) {
			if bob.state(lobby).State == chat.Joining {
				told = bob.LeaveRoom(t.Context(), lobby)
				break
			}
		}
		wantCode(t, told, chat.CodeBusy)
		ana.until("bob has left", func() bool { return ana.state(lobby).Members == 2 })
	})
}

func TestWarningOfAForkEndsAfterAWeek(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		time.Sleep(time.Minute)
		switchOff(all...)
		copied := cid.copyDir()
		switchOn(ana, cid)
		cid.untilFinal(cid.tell("by the original"))
		switchOff(ana, cid)
		cid.restore(copied)
		cid.workAlone(func() { cid.tell("by the copy") })
		switchOn(bob, cid)
		time.Sleep(meetingTime)
		switchOn(ana)
		bob.untilWarned(chat.WarnFork)
		if forked := bob.state(lobby).Forked; !slices.Equal(forked, []string{"Cid"}) {
			t.Errorf("the summary names %q", forked)
		}
		switchOff(all...)
		time.Sleep(8 * 24 * time.Hour)
		switchOn(bob)
		if _, isWarned := bob.warned(chat.WarnFork); isWarned || len(bob.state(lobby).Forked) > 0 {
			t.Error("Bob is still warned")
		}
	})
}

func TestFrontEndsAreNotifiedWhenTheWarningOfARunningCopyEnds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		switchOff(bob)
		copied := bob.copyDir()
		switchOn(bob)
		time.Sleep(meetingTime)
		twin := bob.again(func(cfg *Config) {
			*cfg = loopback(t, bob.NodeID())
			cfg.Dir = copied
		})
		twin.host.Net.Meet(ana.Addrs())
		bob.untilWarned(chat.WarnTwin)
		twin.stop()
		time.Sleep(time.Minute)
		changes := bob.Changes(t.Context())
		time.Sleep(2*time.Minute + twinCheckInterval)
		if _, isWarned := bob.warned(chat.WarnTwin); isWarned || len(changes) == 0 {
			t.Errorf("the warning stays: %t; changes: %d", isWarned, len(changes))
		}
	})
}
