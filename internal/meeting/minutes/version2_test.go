package minutes

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// secondAssembly has a decision of an administrator, one whose only voter is its author, and one that is still open.
func secondAssembly(version int) *room {
	r := newRoom()
	r.version = version
	decide := func(by member, title string, official bool, voters ...card.Voter) *ordering.EntryID {
		id := r.open(by, card.Opening{Type: chat.CardPoll, Title: title, Majority: chat.MajoritySimple, Voters: voters})
		r.places[len(r.places)-1].Admin = official && version >= 2
		r.move(by, id, vote(chat.VoteFor))
		return id
	}
	r.say(ana, ordering.LineMessage, nil, "**Agenda**\n* the *roof*, ~~not~~ `a*b*`\n```go\nx := **p\n```\n[plan](https://example.org/a_b) ||cost||")
	r.move(bob, &ordering.EntryID{Seq: 999}, vote(1))
	roof := decide(ana, "Mend the roof?", true, ana.voter(), bob.voter())
	r.move(bob, roof, vote(chat.VoteAgainst))
	r.move(ana, roof, card.Move{Do: chat.DoClose})
	r.clientID = clientid.Result.ID(roof.String())
	r.say(ana, ordering.LineMessage, roof, "Forged")
	if version >= 2 {
		r.places[len(r.places)-1].Payload = nil
	}
	r.move(eve, decide(eve, "Pay Eve?", false, eve.voter()), card.Move{Do: chat.DoClose})
	decide(ana, "Paint the door?", true, ana.voter(), bob.voter())
	r.move(cid, r.open(ana, card.Opening{Type: chat.CardSpeakers, Title: "The garden"}), card.Move{Do: chat.DoHand})
	return r
}

// People keep such pages for years. Never write these files anew: a change needs a new Version.
func TestPagesOfVersion2StayAsTheyAre(t *testing.T) {
	for _, language := range []string{"en", "pt-BR"} {
		name, drawn := "v2."+language+".html", pageOf(secondAssembly(2).drawUp(t, "Assembly", language, ana))
		if page := saved(t, name); !bytes.Equal(drawn, page) {
			t.Errorf("%s is drawn differently", name)
		} else if _, err := Verify(page); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, addedEnglish, addedPortuguese))); got != "d0976cfa1acb1b11f88260a8cb45d7ab1fd9cea5545881a5bf86b89a15f0ca13" {
		t.Errorf("the words have the hash %s", got)
	}
}

func TestMinutesListUnofficialVotesApartFromDecisions(t *testing.T) {
	text := secondAssembly(2).text(t)
	_, rest, _ := strings.Cut(text, "\nDECISIONS\n")
	decisions, others, _ := strings.Cut(rest, "\nVOTES THAT NO ADMINISTRATOR OPENED\n")
	if !strings.Contains(decisions, "Mend the roof?") || !strings.Contains(decisions, "\nNot carried\n") || strings.Contains(decisions, "Pay Eve?") ||
		!strings.Contains(others, "Vote: Pay Eve?") || !strings.Contains(others, "Opened by Eve.") || strings.Contains(text, "Carried") {
		t.Errorf("the minutes say:\n%s", text)
	}
}

func TestVerifyRejectsForgedAdminFlagOnDecision(t *testing.T) {
	evidence := secondAssembly(2).drawUp(t, "Assembly", "en", ana)
	for i := range evidence {
		if _, m, _ := moveIn(&evidence[i]); m.Card != nil && m.Card.Title == "Pay Eve?" {
			evidence[i].Admin = true
		}
	}
	faultOf(t, "an official decision by Eve", pageOf(evidence))
}

func TestTheTextOfVersion1NamesWhoOpenedEachDecision(t *testing.T) {
	if text := secondAssembly(1).text(t); !strings.Contains(text, "even if no administrator opened it") || !strings.Contains(text, "Pay Eve?: Opened by Eve.") {
		t.Errorf("the minutes say:\n%s", text)
	}
}

func TestMinutesBeginWithTheVotesThatHaveNoResult(t *testing.T) {
	heading, _, _ := strings.Cut(secondAssembly(2).text(t), "PRESENT")
	if !strings.Contains(heading, "“Paint the door?” was still open") || !strings.Contains(heading, "not counted here: 1.") || strings.Contains(heading, "roof") {
		t.Errorf("the heading is:\n%s", heading)
	}
}

// A change of these results makes saved pages fail.
func TestMarkupIsRenderedAndNonMarkupPunctuationIsKept(t *testing.T) {
	for text, want := range map[string]string{
		"**a** *b* __c__ ~~d~~ ||e|| `*f*`": "<strong>a</strong> <em>b</em> <em>c</em> <s>d</s> e <code>*f*</code>",
		"***a***, **b *c***!":               "<em><strong>a</strong></em>, <strong>b </strong><em><strong>c</strong></em>!",
		"“**é**” 这是**重点**。":                 "“<strong>é</strong>” 这是<strong>重点</strong>。",
		"* a\n```\n<b>**x**\n```":           "• a<br><code>&lt;b&gt;**x**</code>",
		"[a <b>](https://example.org/?a&b)": "a &lt;b&gt; (https://example.org/?a&amp;b)",
	} {
		if got := formattedHTML(text); got != want {
			t.Errorf("%q is drawn as %q, want %q", text, got, want)
		}
	}
	for _, text := range []string{"2*3*4", "2 * 3 * 4", "*a\nb*", "**a", "****", "* * *", "__init__.py", "a || b || c", "`", "``", "~~not~~ so", "é*b*", "*"} {
		if got := formattedText(text); got != text {
			t.Errorf("%q reads as %q", text, got)
		}
	}
}

// endless repeats a text, and counts the bytes that were read.
type endless struct {
	text string
	read int
}

func (e *endless) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = e.text[(e.read+i)%len(e.text)]
	}
	e.read += len(p)
	return len(p), nil
}

func TestVerifyFromRejectsEndlessInputEarly(t *testing.T) {
	page := saved(t, "v1.en.html")
	for _, c := range []struct {
		start []byte
		rest  string
	}{{page, " "}, {page, "\n"}, {page, "a\n"}, {page[:SniffLen], "\n"}} {
		rest := &endless{text: c.rest}
		_, err := VerifyFrom(io.MultiReader(bytes.NewReader(c.start), rest))
		if _, refused := errors.AsType[*Fault](err); !refused || rest.read > maxLine {
			t.Errorf("with %q: %v after %d bytes", c.rest, err, rest.read)
		}
	}
}
