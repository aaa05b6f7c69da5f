package node

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/meeting/minutes"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// says sends a draft, and waits until it is final.
func (r *rig) says(d chat.Draft) string {
	r.t.Helper()
	d.Room, d.UntilFinal = lobby, true
	return must(r.Send(r.t.Context(), d))(r.t).ID
}

// caughtUp waits until all have, as final, what each has written.
func caughtUp(all ...*rig) {
	for _, writer := range all {
		id := writer.says(chat.Draft{Text: "Here."})
		for _, r := range all {
			r.until("a message is final", func() bool {
				return slices.ContainsFunc(r.history(), func(m chat.Message) bool { return m.ID == id && m.State == chat.Final })
			})
		}
	}
}

func (r *rig) minutesAs(id string, form chat.MinutesForm) []byte {
	r.t.Helper()
	var out bytes.Buffer
	must(0, r.Minutes(r.t.Context(), lobby, id, form, &out))(r.t)
	return out.Bytes()
}

// payloadsIn returns all plaintexts in the evidence of a page.
func payloadsIn(t *testing.T, page []byte) (all string) {
	t.Helper()
	for line := range bytes.Lines(page) {
		var x minutes.Exhibit
		if json.Unmarshal(line, &x) == nil {
			all += string(x.Payload)
		}
	}
	return all
}

func TestMinutesAreIdenticalForAllMembersAndVerifyAfterDeletions(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		caughtUp(ana, bob, cid)
		roof := bob.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Mend the roof?", Majority: chat.MajoritySimple, Quorum: 2})
		first := ana.says(chat.Draft{Text: "Welcome."})
		secret := cid.says(chat.Draft{Text: "My PIN is 1234"})
		cid.says(chat.Draft{Kind: chat.KindEdited, ReplyTo: secret, Text: "My PIN is 4321"})
		rude := bob.says(chat.Draft{Text: "Something rude"})
		typo := bob.says(chat.Draft{Text: "It costs 90"})
		bob.says(chat.Draft{Kind: chat.KindEdited, ReplyTo: typo, Text: "It costs 900"})
		slip := bob.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "A slip", Options: []string{"a", "b"}})
		bob.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: slip})
		ana.vote(roof, chat.VoteFor)
		bob.vote(roof, chat.VoteFor)
		caughtUp(ana, bob, cid)
		must(0, ana.move(roof, chat.Move{Do: chat.DoClose}))(t)
		ana.untilResult(roof, 2, 0, 0)
		caughtUp(ana, bob, cid)
		must(0, bob.SetBlocked(t.Context(), lobby, bob.person("Cid").ID, true))(t)
		must(0, cid.Hide(t.Context(), lobby, []string{typo}))(t)

		id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: first, Conversation: true, Place: "Hall"})
		if text := string(ana.minutesAs(id, chat.MinutesText)); !strings.Contains(text, "Nobody has signed") {
			t.Errorf("before anybody signs:\n%s", text)
		}
		for _, r := range []*rig{bob, cid} {
			must(0, r.move(id, chat.Move{Do: chat.DoSign}))(t)
		}
		wantCode(t, bob.move(id, chat.Move{Do: chat.DoSign}), chat.CodeInvalid)
		samePage := func() ([]byte, *minutes.Minutes) {
			caughtUp(ana, bob, cid)
			page := ana.minutesAs(id, chat.MinutesPage)
			for _, r := range []*rig{bob, cid} {
				if other := r.minutesAs(id, chat.MinutesPage); !bytes.Equal(page, other) {
					t.Fatalf("%s has another page:\n%s\nthan Ana:\n%s", r.NodeID(), other, page)
				}
			}
			m := must(minutes.Verify(page))(t)
			if len(m.Signers) != 2 || len(m.Present) != 3 || len(m.Cards) != 1 || m.Cards[0].Verdict != chat.Carried || m.Cards[0].Missing[0].Name != "Cid" {
				t.Fatalf("the minutes say:\n%s", m.Text())
			}
			return page, m
		}
		page, signed := samePage()
		if text := signed.Text(); !strings.Contains(text, "Bob: It costs 900 (edited)") || !strings.Contains(text, "4321") || strings.Contains(payloadsIn(t, page), "A slip") {
			t.Errorf("the minutes say:\n%s", text)
		}

		must(0, ana.PromoteMember(t.Context(), lobby, "n3"))(t)
		caughtUp(ana, cid)
		cid.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: secret})
		cid.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: rude})
		bob.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: roof})
		page, later := samePage()
		if all := string(page) + payloadsIn(t, page); later.Digest != signed.Digest || later.Later != 3 || strings.Contains(all, "My PIN") || strings.Contains(all, "Something rude") {
			t.Errorf("after deletions:\n%s", later.Text())
		}
		must(0, ana.move(id, chat.Move{Do: chat.DoSign}))(t)

		dan := start(t, loopback(t, "n4")) // never had the texts that were deleted
		must(0, dan.SetUsername(t.Context(), "Dan"))(t)
		dan.join(ana.invite(chat.InviteOptions{}))
		caughtUp(ana, dan)
		if m := must(minutes.Verify(dan.minutesAs(id, chat.MinutesPage)))(t); m.Digest != signed.Digest || len(m.Signers) != 3 {
			t.Errorf("for a newcomer, the minutes say:\n%s", m.Text())
		}
	})
}

// BenchmarkMinutes measures the longest minutes: to draw them up, to write their page, and to verify that.
func BenchmarkMinutes(b *testing.B) {
	r := party(b, "n1")[0]
	first := r.says(chat.Draft{Text: "Welcome."})
	r.SendAll(b.Context(), slices.Repeat([]chat.Draft{{Room: lobby, Text: "A sentence of the kind that people say in a meeting."}}, chat.MaxMinutes-2))
	spec := chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", Conversation: true, First: first, Last: r.says(chat.Draft{Text: "Good night."})}
	id := r.openCard(spec)
	page := r.minutesAs(id, chat.MinutesPage)
	for name, step := range map[string]func(){
		"draw-up": func() { r.openCard(spec) },
		"write":   func() { r.minutesAs(id, chat.MinutesPage) },
		"verify":  func() { must(minutes.Verify(page))(b) },
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				step()
			}
			b.ReportMetric(float64(len(page))/1e6, "MB")
		})
	}
}

func TestExportWithCardsVerifiesAndRoundTrips(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		poll, slip := ana.openCard(lunch()), ana.openCard(lunch())
		bob.vote(poll, 2)
		bob.vote(slip, 1)
		caughtUp(ana, bob)
		ana.says(chat.Draft{Kind: chat.KindMove, ReplyTo: poll, Move: &chat.Move{Do: chat.DoClose}})
		ana.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: slip})
		id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Lunch", First: poll})
		must(0, bob.move(id, chat.Move{Do: chat.DoSign}))(t)
		caughtUp(ana, bob)
		lines := ana.exported(lobby)
		if found := checked(t, lines...); found.Err != nil || found.Messages != uint64(len(lines)) {
			t.Errorf("%d lines: %+v", len(lines), found)
		}
		eva := start(t, loopback(t, "n4"))
		archive, added, err := eva.Import(t.Context(), "file", bytes.NewReader(bytes.Join(lines, []byte("\n"))))
		if err != nil || added != uint64(len(lines)) {
			t.Fatalf("%d of %d lines are imported: %v", added, len(lines), err)
		}
		if again := eva.exported(archive.ID); !slices.EqualFunc(again, lines, bytes.Equal) {
			t.Error("the archive is exported otherwise than it came")
		}
		cards := must(eva.Cards(t.Context(), chat.CardQuery{Room: archive.ID, IDs: []string{poll, slip, id}}))(t)
		if len(cards) != 2 || !slices.Equal(countsOf(cards[0]), []int{0, 1}) || len(cards[1].Items) != 1 {
			t.Errorf("the archive has the cards %+v", cards)
		}
	})
}

func TestUnclosablePollIsMarkedAbandonedAndAllowsMinutes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		spec := lunch()
		spec.HideCounts = true
		hers, his := ana.openCard(spec), bob.openCard(lunch())
		bob.untilCard(hers, "Ana can close it", func(c chat.Card) bool { return !c.Abandoned })
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		bob.untilCard(hers, "nobody can close it", func(c chat.Card) bool { return c.Abandoned })
		bob.untilCard(his, "Bob can close it", func(c chat.Card) bool { return !c.Abandoned })
		bob.says(chat.Draft{Kind: chat.KindMove, ReplyTo: his, Move: &chat.Move{Do: chat.DoClose}})
		bob.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Without Ana", First: hers})
	})
}

// openAsIs posts a card by Ana with an opening that the node has not checked.
func (r *rig) openAsIs(opening card.Move) string {
	t, room := r.t, r.inner()
	id, key := r.says(chat.Draft{Text: opening.Card.Text()}), must(r.people.ClientKey(t.Context(), "Ana"))(t)
	row := must(r.Node.history.Row(t.Context(), room, id))(t)
	saying := room.StampedEntry(key, ordering.LineMove, "opening", ordering.Payload{Name: "Ana", ReplyTo: &row.ID, Text: opening.Encode()})
	must(0, room.Send(t.Context(), time.Now(), []replica.Message{{PendingEntry: saying, Name: "Ana", Key: key, Outcome: new(chat.Outcome)}}))(t)
	return id
}

func TestVersion2MinutesOfAnEarlierReleaseCanBeSignedOverTheCardsOfAMeeting(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		first := ana.openCard(rollOf("Ana", "Bob"))
		motion := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Roof"})
		ana.vote(motion, chat.VoteFor)
		ana.moves(motion, chat.Move{Do: chat.DoClose})
		spec := chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: first, Last: ana.says(chat.Draft{Text: "Bye."}), Conversation: true}
		page := ana.minutesAs(ana.openCard(spec), chat.MinutesPage)
		current := must(minutes.Verify(page))(t)

		// An earlier release knows none of these cards, so its digest has no card, and no official opening.
		s, digest := *current.Opening.Stretch, sha256.New()
		fmt.Fprintf(digest, "tertulia minutes v2\n%x %x\n%x %x %x\n%d %d %s %s %d\n", current.Room[:], current.Author.Key[:], s.Room, spec.Title, "", s.First, s.Last, s.Before, s.Order, s.Zone)
		fmt.Fprint(digest, strings.Repeat("false false false 0\n", int(s.Last-s.First+1)))
		s.Version, s.Digest = 2, hex.EncodeToString(digest.Sum(nil))
		id := ana.openAsIs(must((&card.Opening{Type: chat.CardMinutes, Title: spec.Title, Stretch: &s}).Move())(t))
		caughtUp(ana, bob)
		bob.moves(id, chat.Move{Do: chat.DoSign})
		if m := must(minutes.Verify(bob.minutesAs(id, chat.MinutesPage)))(t); len(m.Signers) != 1 || len(m.Cards) != 0 || len(current.Cards) != 1 {
			t.Errorf("the minutes say:\n%s", m.Text())
		}
	})
}

func TestMinutesWithWrongDigestCannotBeSignedOrRendered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		ana.says(chat.Draft{Text: "one"})
		r, key := ana.inner(), must(ana.people.ClientKey(t.Context(), "Ana"))(t)
		opening := must(ana.cards.Opening(t.Context(), r, card.Voter{Key: people.PersonKey(key), Name: "Ana"}, &chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly"}))(t)
		opening.Card.Stretch.Digest = strings.Repeat("0", 64)
		id := ana.openAsIs(opening)
		caughtUp(ana, bob)
		for _, err := range []error{bob.move(id, chat.Move{Do: chat.DoSign}), bob.Minutes(t.Context(), lobby, id, chat.MinutesText, new(bytes.Buffer))} {
			if err == nil || !strings.Contains(err.Error(), "do not match") {
				t.Errorf("got %v", err)
			}
		}
	})
}

func TestMinutesAreRefusedUntilLastMessageAndPollClosesAreFinal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		poll := ana.openCard(lunch())
		caughtUp(ana, bob, cid)
		ana.until("three have seats", func() bool { o := ana.inner().View().Order; return len(o.Voters) == 3 && len(o.Outgoing) == 0 })
		bob.stop()
		cid.stop()
		last := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Text: "alone"}))(t).ID
		must(0, ana.move(poll, chat.Move{Do: chat.DoClose}))(t)
		for _, end := range []string{last, ""} {
			_, err := ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &chat.CardSpec{Type: chat.CardMinutes, Title: "Lunch", First: poll, Last: end}})
			if err == nil || !strings.Contains(err.Error(), "not final yet") {
				t.Errorf("with the end %q: %v", end, err)
			}
		}
		draft := chat.Draft{Room: lobby, Card: &chat.CardSpec{Type: chat.CardMinutes, Title: "Lunch", First: poll}}
		ana.until("the refusal names who is needed", func() bool {
			_, err := ana.Send(t.Context(), draft)
			e, ok := errors.AsType[*chat.Error](err)
			return ok && strings.Contains(e.Hint, "1 of these") && strings.Contains(e.Hint, "Bob") && strings.Contains(e.Hint, "Cid")
		})
		draft.Card.Last = poll
		must(ana.Send(t.Context(), draft))(t)
	})
}

func TestMinutesListSilentJoinerAsPresent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		first := ana.says(chat.Draft{Text: "Welcome."})
		kim := start(t, loopback(t, "n2"))
		must(0, kim.SetUsername(t.Context(), "Kim"))(t)
		kim.join(ana.invite(chat.InviteOptions{}))
		ana.until("Kim's joining is final", func() bool {
			return slices.ContainsFunc(ana.lines(), func(m chat.Message) bool {
				return m.Kind == chat.KindJoined && m.Sender == "Kim" && m.State == chat.Final
			})
		})
		id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: first})
		if m := must(minutes.Verify(ana.minutesAs(id, chat.MinutesPage)))(t); len(m.Present) != 2 || m.Present[0].Name != "Kim" {
			t.Errorf("the minutes say:\n%s", m.Text())
		}
		caughtUp(ana, kim)
		must(0, kim.move(id, chat.Move{Do: chat.DoSign}))(t)
	})
}
