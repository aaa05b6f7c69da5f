package minutes

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

func (r *room) text(t *testing.T) string {
	t.Helper()
	m, err := Verify(pageOf(r.drawUp(t, "Assembly", "en")))
	if err != nil {
		t.Fatal(err)
	}
	return m.Text()
}

func TestMinutesListAttendeesAndDecisionsFirstAndKeysLast(t *testing.T) {
	r := newRoom()
	r.open(cid, card.Opening{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"soup", "salad"}})
	roof := r.open(ana, card.Opening{Type: chat.CardPoll, Title: "Roof?", Majority: chat.MajoritySimple, Voters: []card.Voter{ana.voter(), bob.voter(), cid.voter()}})
	r.say(newMember("Ângela", "g"), ordering.LineJoined, nil, "")
	r.move(ana, roof, vote(chat.VoteFor))
	r.move(ana, roof, card.Move{Do: chat.DoClose})
	for _, late := range []member{bob, bob, eve, ana} {
		r.move(late, roof, vote(chat.VoteAgainst))
	}
	r.say(bob, ordering.LineMessage, roof, "Too fast.")
	text := r.text(t)
	rest := text
	for _, want := range []string{
		"Drawn up by: Ana\n", "  Ana, Ângela, Bob, Cid, Eve\n", "Decision: Roof?", "Voted too late, not counted: 1 (Bob)", "Did not vote: 1 (Cid)",
		"Voted: 1 of the 3 who had a vote when it began. Majority", "the earlier vote counts: Ana.", "Poll: Lunch?", "Cid: (opened “Lunch?”)\n", "Too fast. (in reply to Ana at ", "KEYS",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is not in its place in:\n%s", want, text)
		}
	}
	if key := Digits(ana.voter().Key); strings.Count(text, key) != strings.Count(rest, key) {
		t.Errorf("a key stands before the end:\n%s", text)
	}
}

func TestMinutesStatePollTypeMultipleChoiceAndTimedClose(t *testing.T) {
	r := newRoom()
	spec := chat.CardSpec{Type: chat.CardPoll, Title: "Primes?", Options: []string{"2", "3", "4"}, Several: true, Answer: []int{1, 2}, Until: time.Unix(1, 0)}
	r.move(ana, r.open(ana, *card.OpeningOf(&spec)), card.Move{Do: chat.DoClose})
	text := r.text(t)
	for _, want := range []string{"Quiz: Primes?", "Several answers were possible.", "Closed after its time ran out at "} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not in:\n%s", want, text)
		}
	}
}

func TestMinutesOmitOnlyExactGeneratedCardAndResultTexts(t *testing.T) {
	const result = "📊 Result\nsoup: 0\nsalad: 0"
	r, lunch := newRoom(), card.Opening{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"soup", "salad"}}
	id := r.say(ana, ordering.LineMessage, nil, lunch.Text()+"\nBob is a fool.")
	r.move(ana, id, card.Move{Do: "open", Card: &lunch})
	r.say(ana, ordering.LineMessage, id, result) // 13: before the close
	r.move(ana, id, card.Move{Do: chat.DoClose})
	r.say(bob, ordering.LineMessage, id, result)
	r.say(ana, ordering.LineMessage, id, result+"!")
	r.say(ana, ordering.LineMessage, id, result) // 17
	r.say(ana, ordering.LineMessage, id, result)
	if text := r.text(t); !strings.Contains(text, "Bob is a fool.") || strings.Count(text, "📊 Result") != 4 || strings.Contains(text, "\n17 · ") {
		t.Errorf("the minutes say:\n%s", text)
	}
}

func TestFaultReasonQuotesChangedTextUnescaped(t *testing.T) {
	for change, want := range map[[2]string]string{
		{">Carried<", ">Not &quot;carried&quot;<"}:    `The file says “Not "carried"”, but according to the signed evidence it should say “Carried”.`,
		{`class="verdict"`, `hidden class="verdict"`}: `The file says “<p hidden`,
	} {
		if f := faultOf(t, want, bytes.Replace(saved(t, "v1.en.html"), []byte(change[0]), []byte(change[1]), 1)); !strings.HasPrefix(f.Reason, want) {
			t.Errorf("got %s, want %s", f.Reason, want)
		}
	}
}
