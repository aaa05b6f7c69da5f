package node

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/storage/files"
)

// setsTimer sets the lobby's timer, and waits until the others have the setting.
func (r *rig) setsTimer(d time.Duration, others ...*rig) {
	r.t.Helper()
	noError(r.t, r.SetTimer(r.t.Context(), lobby, d))
	for _, o := range append(others, r) {
		o.until("it has the timer", func() bool { return o.state(lobby).Timer == d })
	}
}

// untilOnly waits until the lobby shows exactly these messages, and no placeholder.
func (r *rig) untilOnly(ids ...string) {
	r.t.Helper()
	slices.Sort(ids)
	r.until("only the lasting messages are shown", func() bool {
		var shown []string
		for _, m := range r.history() {
			shown = append(shown, m.ID)
		}
		slices.Sort(shown)
		return slices.Equal(shown, ids)
	})
}

func TestOnlyMessagesSentWhileTimerIsOnDisappearWithFilesAndIndexEntries(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		ana, bob, box, _ := mailboxOfTwo(t, false)
		ctx := t.Context()
		before := bob.say("before").ID
		wantCode(t, bob.SetTimer(ctx, lobby, time.Hour), chat.CodeForbidden)
		for _, wrong := range []time.Duration{-time.Hour, time.Second, chat.MaxTimer + time.Second, time.Minute + time.Millisecond} {
			wantCode(t, ana.SetTimer(ctx, lobby, wrong), chat.CodeInvalid)
		}
		ana.setsTimer(time.Hour, bob)
		slow := bob.say("slow").ID
		ana.setsTimer(chat.MinTimer, bob)
		must(bob.Send(ctx, chat.Draft{Room: lobby, Text: "secret of a slow clock", Written: time.Now().Add(-time.Hour)}))(t)
		poll := must(bob.Send(ctx, chat.Draft{Room: lobby, Card: &chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"yes", "no"}}}))(t).ID
		secret := bob.sends("plan.bin", randomBytes(1000), "secret")
		row := bob.rowSaying("secret")
		bob.does(chat.KindEdited, secret.ID, "another secret")
		ana.untilRead("another secret", isFinal)
		file := files.ID(row.Line.File.ID)
		box.until("the mailbox has the file", func() bool { return box.cache.Store.Has(file) })
		ana.setsTimer(0, bob)
		after := bob.say("after").ID
		time.Sleep(time.Minute) // a member that has just served the file keeps it a little longer

		for _, r := range []*rig{ana, bob} {
			r.untilOnly(before, slow, poll, after)
			r.until("the ciphertext and the file are gone", func() bool { return !r.decrypts("secret") && !r.cache.Store.Has(file) })
			if hits := must(r.Search(ctx, chat.SearchQuery{Text: "secret"}))(t); len(hits) > 0 {
				t.Errorf("a search finds %q", hits[0].Text)
			}
			r.until("only the slow timer runs", func() bool {
				running := must(r.store.Expiries(ctx, r.inner().ID, chat.MaxPage))(t)
				return len(running) == 1 && running[0].ID.String() == slow
			})
		}
		if left := time.Until(must(ana.Info(ctx, lobby, slow))(t).Message.Disappears); left < time.Hour/2 || left > 2*time.Hour || !must(ana.Info(ctx, lobby, after))(t).Message.Disappears.IsZero() {
			t.Errorf("the info says that the slow message disappears in %s, or that a lasting one does", left)
		}
		box.until("the mailbox has erased its copy", func() bool { return !box.hasBody(row.ID) && !box.cache.Store.Has(file) })
		if unread := ana.state(lobby).Unread; unread != 4 {
			t.Errorf("%d messages are unread", unread)
		}
		var set []time.Duration
		for _, m := range bob.lines() {
			if m.Kind == chat.KindTimer {
				set = append(set, m.Change.Timer())
			}
		}
		if !slices.Equal(set, []time.Duration{time.Hour, chat.MinTimer, 0}) {
			t.Errorf("the history has the timers %v", set)
		}
		if names := must(ana.IgnoringTimer(ctx, lobby))(t); len(names) > 0 {
			t.Errorf("%q ignore the timer", names)
		}

		var export bytes.Buffer
		noError(t, ana.Export(ctx, lobby, false, func(object []byte) error {
			export.Write(append(object, '\n'))
			return nil
		}))
		if bytes.Contains(export.Bytes(), []byte("secret")) {
			t.Error("the export has the text")
		}
		eva := start(t, loopback(t, "n3"))
		eva.join(ana.invite(chat.InviteOptions{}))
		eva.untilOnly(before, slow, poll, after)
	})
}

func TestAMessageDisappearsAcrossARestartWhileItsAuthorIsAway(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		ana, bob, eva := nodes[0], nodes[1], nodes[2]
		ana.setsTimer(chat.MinTimer, bob, eva)
		bob.say("secret")
		for _, r := range nodes {
			r.until("its timer runs", func() bool { return len(must(r.store.Expiries(t.Context(), r.inner().ID, 1))(t)) == 1 })
		}
		bob.stop()
		ana.stop()
		ana = ana.again()
		for _, r := range []*rig{ana, eva} {
			r.untilOnly()
			r.until("the text is erased", func() bool { return len(must(r.store.Expiries(t.Context(), r.inner().ID, 1))(t)) == 0 })
			if s := r.state(lobby); s.Unread != 0 || s.Timer != chat.MinTimer {
				t.Errorf("unread: %d, timer: %s", s.Unread, s.Timer)
			}
			r.until("the ciphertext is gone without its author", func() bool { return !r.decrypts("secret") })
		}
		bob = bob.again()
		for _, r := range []*rig{ana, bob, eva} {
			r.until("the ciphertext is gone", func() bool { return !r.decrypts("secret") })
			r.untilOnly()
		}
	})
}

func TestMessageKeepsTheTimerThatItsAuthorSaw(t *testing.T) {
	t.Parallel()
	for name, timers := range map[string][2]time.Duration{"set": {0, chat.MinTimer}, "turned off": {chat.MinTimer, 0}} {
		t.Run(name, func(t *testing.T) {
			timerTest(t, func(t *testing.T) {
				nodes := party(t, "n1", "n2")
				ana, bob := nodes[0], nodes[1]
				ana.setsTimer(timers[0], bob)
				bob.stop()
				ana.setsTimer(timers[1])
				ana.stop()
				bob = bob.again()
				unaware := bob.say("unaware").ID
				ana = ana.again()
				ana.untilShown(unaware)
				ana.setsTimer(chat.MinTimer, bob)
				bob.say("later")
				ana.untilRead("later", isFinal)
				var remaining []string
				if timers[0] == 0 {
					remaining = []string{unaware}
				}
				ana.untilOnly(remaining...)
				bob.untilOnly(remaining...)
			})
		})
	}
}

func TestEitherPersonOfADirectConversationSetsItsTimer(t *testing.T) {
	testenv.Slow(t)
	timerTest(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob"), t.Context()
		ana, bob := nodes[0], nodes[1]
		noError(t, bob.SetVerified(ctx, lobby, "Ana", true))
		room, _ := ana.writeTo("Bob", "before")
		bob.untilDirect(room, "", "before")
		noError(t, bob.SetTimer(ctx, room, chat.MinTimer))
		ana.until("she has the timer", func() bool { return ana.state(room).Timer == chat.MinTimer })
		ana.writeTo("Bob", "secret")
		bob.untilDirect(room, "", "before", "", "secret")
		bob.untilDirect(room, "", "before", "")
		ana.untilDirect(room, "", "before", "")
	})
}

func TestHostErasesExpiredPhoneMessagesWithoutUndoingRemoval(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := hosts(t, "n1", "n2")
		ana, bob := nodes[0], nodes[1]
		ana.setsTimer(chat.MinTimer, bob)
		address := ana.openPhones()
		kim, lee := ana.visit(passOf(address, 1, "Kim")), ana.visit(passOf(address, 2, "Lee"))
		if ana.SetTimer(kim.ctx, lobby, 0) == nil {
			t.Error("a phone has changed the timer")
		}
		kim.say("secret of Kim")
		lee.say("secret of Lee")
		bob.untilRead("secret of Lee", isFinal)
		noError(t, ana.RemoveMember(t.Context(), lobby, "Lee"))
		ana.stop()
		ana = ana.again()
		for _, r := range []*rig{ana, bob} {
			r.until("the ciphertext is gone", func() bool { return !r.decrypts("secret of Kim") })
			r.untilOnly()
			if phones := r.state(lobby).Phones; phones != 1 {
				t.Errorf("%d people are on phones", phones)
			}
		}
	})
}
