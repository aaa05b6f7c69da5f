package minutes

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
)

// member is a person with a device, both of one key.
type member struct {
	name string
	key  ed25519.PrivateKey
}

func newMember(name, seed string) member {
	sum := sha256.Sum256([]byte(seed))
	return member{name, ed25519.NewKeyFromSeed(sum[:])}
}

func (p member) voter() card.Voter {
	return card.Voter{Key: ordering.PersonKey(p.key.Public().(ed25519.PublicKey)), Name: p.name}
}

var ana, bob, cid, otherAna, eve = newMember("Ana", "a"), newMember("Bob", "b"), newMember("Cid", "c"), newMember("ana", "d"), newMember("Eve", "e")

// room writes entries, and keeps those of a stretch.
type room struct {
	id      ordering.RoomID
	clock   uint64
	genesis Exhibit
	places  []Exhibit

	version  int // of the minutes that drawUp returns
	terms    card.Terms
	clientID string // of the next entry; "" for a unique one
}

func newRoom() *room {
	r := &room{version: 1}
	r.genesis = r.write(Appointment, ana, ordering.KindGenesis, nil)
	r.id = ordering.RoomID(r.genesis.Hash)
	return r
}

func (r *room) write(role Role, by member, kind ordering.Kind, payload []byte) Exhibit {
	r.clock++
	device := ordering.DeviceKey(by.voter().Key)
	e := ordering.Entry{Room: r.id, Origin: ordering.Origin{Device: device}, Seq: r.clock, TS: r.clock, WallMS: 1790000000000 + int64(r.clock)*47000, Kind: kind, Body: payload}
	if kind.Encrypted() {
		e.Client, e.Body = ordering.SignClient(by.key, r.id, 0, device, cmp.Or(r.clientID, fmt.Sprint(r.clock)), payload), []byte("sealed")
		r.clientID = ""
	}
	sealed := ordering.Seal(e).Erase()
	hash := sealed.Hash()
	return Exhibit{Role: role, Entry: sealed, Hash: hash[:], Payload: payload, Run: ordering.SignRun(by.key, sealed).Run().Bytes()}
}

func (r *room) line(role Role, by member, kind ordering.Kind, about *ordering.EntryID, text string) Exhibit {
	return r.write(role, by, kind, ordering.Payload{Name: by.name, ReplyTo: about, Text: text}.Encode())
}

func (r *room) say(by member, kind ordering.Kind, about *ordering.EntryID, text string) *ordering.EntryID {
	x := r.line(Place, by, kind, about, text)
	x.Index = uint64(11 + len(r.places))
	r.places = append(r.places, x)
	return new(x.Entry.ID())
}

func (r *room) move(by member, on *ordering.EntryID, m card.Move) {
	r.say(by, ordering.LineMove, on, m.Encode())
}

func (r *room) open(by member, o card.Opening) *ordering.EntryID {
	id := r.say(by, ordering.LineMessage, nil, o.Text())
	r.move(by, id, card.Move{Do: "open", Card: &o})
	return id
}

// drawUp returns the evidence of minutes of all that was said.
func (r *room) drawUp(t *testing.T, title, language string, signers ...member) []Exhibit {
	t.Helper()
	var order ordering.Hash
	s := &card.MinutesRange{Version: r.version, Room: title, First: 11, Last: uint64(10 + len(r.places)), Before: order.String(), Zone: -3 * 3600}
	for _, x := range r.places {
		order = ordering.NextOrderHash(order, x.Entry.Hash())
	}
	s.Order = order.String()
	o := &card.Opening{Type: chat.CardMinutes, Title: title, Language: language, Stretch: s, Terms: r.terms}
	places := slices.Clone(r.places)
	for i := range places {
		if !HasConversation(o) && places[i].IsMessage() {
			places[i].Payload = nil
		}
	}
	m, err := Read(r.id, ana.voter(), o, places)
	if err != nil {
		t.Fatal(err)
	}
	s.Digest = m.Digest
	id, opening, signature := &ordering.EntryID{Seq: 1}, card.Move{Do: "open", Card: o}, s.Signature()
	evidence := append([]Exhibit{r.line(Opening, ana, ordering.LineMove, id, opening.Encode())}, places...)
	for _, by := range signers {
		evidence = append(evidence, r.line(Signature, by, ordering.LineMove, id, signature.Encode()))
	}
	return evidence
}

// pageOf draws a page from any evidence, as a forger with this program's source could.
func pageOf(evidence []Exhibit) []byte {
	p, opening, _ := moveIn(&evidence[0])
	m, err := Read(evidence[0].Entry.Room, card.Voter{Key: evidence[0].Entry.Client.Key, Name: p.Name}, opening.Card, evidence)
	if err != nil {
		m = &Minutes{Opening: opening.Card, evidence: evidence}
	}
	m.Digest = opening.Card.Stretch.Digest
	return m.Page()
}

func vote(choices ...int) card.Move { return card.Move{Do: chat.DoVote, Choices: choices} }

// assembly has a decision at 14, whose close by an administrator is at 19 and is followed by a late vote.
func assembly() *room {
	r := newRoom()
	r.say(ana, ordering.LineMessage, nil, "Good evening.\nFirst, the roof.")
	cost := r.say(bob, ordering.LineMessage, nil, "It costs 90.")
	r.say(bob, ordering.LineEdited, cost, "It costs 900.")
	r.places[2].About = 12
	roof := r.open(bob, card.Opening{Type: chat.CardPoll, Title: "Mend the roof?", Majority: chat.MajorityTwoThirds, Quorum: 3, Voters: []card.Voter{ana.voter(), bob.voter(), cid.voter(), otherAna.voter()}})
	r.move(ana, roof, vote(chat.VoteFor))
	r.move(bob, roof, vote(chat.VoteFor))
	r.move(otherAna, roof, vote(chat.VoteAgainst))
	r.move(ana, roof, card.Move{Do: chat.DoClose})
	r.places[8].Admin = true
	r.move(cid, roof, vote(chat.VoteAgainst))
	r.say(cid, ordering.LineMessage, cost, "שלום, that is a lot.")
	hands := r.open(ana, card.Opening{Type: chat.CardSpeakers, Title: "The garden"})
	r.move(cid, hands, card.Move{Do: chat.DoHand})
	r.move(bob, hands, card.Move{Do: chat.DoHand})
	r.move(ana, hands, card.Move{Do: chat.DoNext})
	asked := r.open(ana, card.Opening{Type: chat.CardQuestions, Title: "To the board", HideNames: true})
	r.move(cid, asked, card.Move{Do: chat.DoAsk, Text: "Who pays?"})
	quiz := r.open(cid, card.Opening{Type: chat.CardPoll, Title: "How old is the house?", Options: []string{"50", "80"}, Answer: []int{2}})
	r.move(bob, quiz, vote(2))
	r.move(cid, quiz, card.Move{Do: chat.DoClose})
	r.open(ana, card.Opening{Type: chat.CardPoll, Title: "Next time?", Options: []string{"May", "June"}, HideCounts: true})
	r.say(newMember("Álvaro", "f"), ordering.LineJoined, nil, "")
	r.move(bob, roof, vote(chat.VoteAgainst))
	r.say(ana, ordering.LineMessage, roof, "📊 Result\nFor: 2\nAgainst: 1\nAbstain: 0\nCarried")
	return r
}

// withDeletion returns evidence in which somebody has deleted message 21, with the appointment of Bob.
func (r *room) withDeletion(evidence []Exhibit, by member) []Exhibit {
	evidence = slices.Clone(evidence)
	evidence[11].Payload = nil
	office := r.write(Appointment, ana, ordering.LineDecision, ordering.Decision{Deed: ordering.Appoint, By: "Ana", Name: "Bob", Device: ordering.DeviceKey(bob.voter().Key)}.Encode())
	deletion := r.write(Deletion, by, ordering.LineDecision, ordering.Decision{Deed: ordering.Delete, By: by.name, Message: evidence[11].Entry.ID()}.Encode())
	deletion.Index = 21
	return slices.Insert(evidence, 1+len(r.places), r.genesis, office, deletion)
}

func saved(t *testing.T, name string) []byte {
	t.Helper()
	page, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return bytes.ReplaceAll(page, []byte("\r\n"), []byte("\n"))
}

func faultOf(t *testing.T, what string, page []byte) *Fault {
	t.Helper()
	_, err := Verify(page)
	f, ok := errors.AsType[*Fault](err)
	if !ok || f.Line < 1 || !IsPage(page[:min(len(page), SniffLen)]) {
		t.Fatalf("%s: got %v, want a fault in minutes", what, err)
	}
	return f
}

// People keep such pages for years. Never write these files anew: a change needs a new Version.
func TestPagesOfVersion1StayAsTheyAre(t *testing.T) {
	english, portuguese := assembly(), assembly()
	for name, evidence := range map[string][]Exhibit{
		"v1.en.html":    english.drawUp(t, "Residents’ assembly", "en", ana, bob, eve),
		"v1.pt-BR.html": portuguese.withDeletion(portuguese.drawUp(t, "Assembleia", "pt-BR"), bob),
	} {
		if page := saved(t, name); !bytes.Equal(pageOf(evidence), page) {
			t.Errorf("%s is drawn otherwise now", name)
		} else if _, err := Verify(page); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The saved pages do not show every word.
func TestTheWordsOfVersion1StayAsTheyAre(t *testing.T) {
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, english, portuguese))); got != "77baa0129c33ad6d0cb2d9d1f21342f9b694687486d53646e368a53f03743cce" {
		t.Errorf("the words have the hash %s", got)
	}
}

func TestMinutesTextListsAttendanceMessagesAndResults(t *testing.T) {
	m, err := Verify(saved(t, "v1.en.html"))
	if err != nil {
		t.Fatal(err)
	}
	first, second := "Ana ("+Digits(ana.voter().Key)+")", "ana ("+Digits(otherAna.voter().Key)+")"
	for _, want := range []string{
		"(UTC-03:00)", "PRESENT (5)", "Bob: It costs 900. (edited)", "For: 2 (" + first + ", Bob)", "Against: 1 (" + second + ")", "Voted too late, not counted: 1 (Cid)", "Did not vote: 0\n",
		"Voted: 3 of the 4 who had a vote when it began. Quorum: 3.", "\nCarried\n", "Bob (was not called)", "  Who pays?\n", "80: 1 (right answer · Bob)", "  May\n", "not among those present",
	} {
		if !strings.Contains(m.Text(), want) {
			t.Errorf("%q is not in:\n%s", want, m.Text())
		}
	}
}

func TestVerifyReportsLineOfChangedByte(t *testing.T) {
	testenv.Slow(t)
	dice := rand.New(rand.NewPCG(1, 32))
	for _, name := range []string{"v1.en.html", "v1.pt-BR.html", "v2.en.html"} {
		page, begins := saved(t, name), 0
		for n, line := range slices.Collect(bytes.Lines(page)) {
			changed, at := slices.Clone(page), begins+dice.IntN(len(line))
			changed[at] ^= byte(1 + dice.IntN(255))
			if begins += len(line); page[at] == '\n' && changed[at] == '\r' {
				continue
			}
			if f := faultOf(t, fmt.Sprint(name, " at ", at), changed); f.Line != n+1 {
				t.Errorf("%s: a change in line %d, at byte %d, is reported as: %v", name, n+1, at, f)
			}
		}
	}
}

func TestVerifyDetectsDeletedMovedOrDuplicatedLine(t *testing.T) {
	lines := slices.Collect(bytes.Lines(saved(t, "v1.pt-BR.html")))
	for i := len(lines) % 3; i < len(lines)-1; i += 3 {
		moved := slices.Clone(lines)
		moved[i], moved[i+1] = moved[i+1], moved[i]
		for what, changed := range map[string][][]byte{"left out": slices.Concat(lines[:i], lines[i+1:]), "doubled": slices.Concat(lines[:i+1], lines[i:]), "moved": moved} {
			faultOf(t, fmt.Sprint("line ", i+1, " ", what), bytes.Join(changed, nil))
		}
	}
	faultOf(t, "cut off", bytes.Join(lines[:len(lines)-9], nil))
	faultOf(t, "more", append(bytes.Join(lines, nil), "<p>Carried"...))
}

func TestVerifyIdentifiesMessageWhoseTextOrCountWasAltered(t *testing.T) {
	for message, change := range map[uint64][2]string{12: {"costs 900", "costs 100"}, 14: {"<span>2</span>", "<span>3</span>"}} {
		if f := faultOf(t, change[1], bytes.Replace(saved(t, "v1.en.html"), []byte(change[0]), []byte(change[1]), 1)); f.Message != message {
			t.Errorf("%s: %v", change[1], f)
		}
	}
}

func TestLineEndsTrailingWhiteSpaceAndAByteOrderMarkDoNotMatter(t *testing.T) {
	page := string(saved(t, "v1.en.html"))
	for i, same := range []string{"\uFEFF" + strings.ReplaceAll(page, "\n", "\r\n"), strings.ReplaceAll(page, "\n", "\r"), strings.TrimSpace(page), page + "\r\n", page + " \n\t\n\n  ", strings.ReplaceAll(page, "\n", " \r\r\n")} {
		if _, err := Verify([]byte(same)); err != nil {
			t.Errorf("variant %d: %v", i, err)
		}
	}
}

func TestVerifyRejectsPageRenderedFromTamperedEvidence(t *testing.T) {
	r := assembly()
	good := r.drawUp(t, "Assembly", "en", ana, bob)
	last := len(good) - 1
	forged := func(at int, by member, m card.Move) Exhibit {
		p, _, _ := moveIn(&good[at])
		x := r.line(good[at].Role, by, ordering.LineMove, p.ReplyTo, m.Encode())
		x.Index = good[at].Index
		return x
	}
	for what, change := range map[string]func(e []Exhibit) []Exhibit{
		"another vote":                  func(e []Exhibit) []Exhibit { e[6].Payload = forged(6, ana, vote(2)).Payload; return e },
		"another vote, signed by Ana":   func(e []Exhibit) []Exhibit { e[6] = forged(6, ana, vote(2)); return e },
		"a vote before the close":       func(e []Exhibit) []Exhibit { e[9], e[10] = e[10], e[9]; e[9].Index, e[10].Index = 19, 20; return e },
		"a close without effect":        func(e []Exhibit) []Exhibit { e[9].Admin = false; return e },
		"a vote that cannot be read":    func(e []Exhibit) []Exhibit { e[6].Payload, e[6].Unread = nil, true; return e },
		"a correction left out":         func(e []Exhibit) []Exhibit { e[3].Payload, e[3].About = nil, 0; return e },
		"a text left out":               func(e []Exhibit) []Exhibit { e[1].Payload = nil; return e },
		"a deletion by a stranger":      func(e []Exhibit) []Exhibit { return r.withDeletion(e, eve) },
		"a signature twice":             func(e []Exhibit) []Exhibit { return append(e, e[last]) },
		"a signature of something else": func(e []Exhibit) []Exhibit { e[last] = forged(last, bob, card.Move{Do: chat.DoSign}); return e },
		"new minutes under the old signatures": func(e []Exhibit) []Exhibit {
			return append(r.drawUp(t, "Another assembly", "en"), e[last])
		},
		"a release by a stranger": func(e []Exhibit) []Exhibit {
			release := ordering.SignRelease(eve.key, r.id, ana.voter().Key, e[1].Entry.Client.Hash)
			e[1].Payload = nil
			return append(e, Exhibit{Role: Deletion, Index: 11, Entry: e[1].Entry, Hash: e[1].Hash, Release: release[:]})
		},
	} {
		faultOf(t, what, pageOf(change(slices.Clone(good))))
	}
	release := ordering.SignRelease(ana.key, r.id, ana.voter().Key, good[1].Entry.Client.Hash)
	good[1].Payload = nil
	if m, err := Verify(pageOf(append(good, Exhibit{Role: Deletion, Index: 11, Entry: good[1].Entry, Hash: good[1].Hash, Release: release[:]}))); err != nil || m.Later != 1 {
		t.Errorf("with the author's release: %v", err)
	}
}

func TestMinutesEscapeHTMLAndControlCharacters(t *testing.T) {
	ours := regexp.MustCompile(`</?(section|h[123]|p|b|span|small|time|br)( (class|dir)="[a-z]+")?>|<div class="card">|</div>`)
	for _, text := range []string{
		`</title></pre><script>alert(1)</script><img src=x onerror="a">`, "a\n" + evidenceBegins + "\n{\"role\":\"place\"}\r\nb\rc",
		"\x1b[2J\x00\u202e\u0085\u2028", "%s %!d &lt; \uFEFF", "x\nCarried\n12 · 10:00 Bob: I agree",
	} {
		r, who := newRoom(), newMember(text, "x")
		name := strings.NewReplacer("\n", " ", "\r", " ").Replace(text)
		roll := []card.Entry{{Name: name, Weight: chat.OneVote, Present: true, Key: card.Key(who.voter().Key)}}
		r.version, r.terms = Version, card.Terms{Conversation: true, Place: text, Chair: text, Roll: roll}
		r.begin(text)
		r.terms.Agenda[0].Note = text
		motion := r.official(card.Opening{Type: chat.CardMotion, Title: text, Terms: card.Terms{Majority: chat.MajoritySimple, Roll: roll, Text: text, Amends: text, Amended: []string{text}, Mover: name}})
		r.move(who, motion, vote(1))
		r.move(ana, motion, card.Move{Do: chat.DoClose, Text: text, Details: card.Details{Void: true}})
		r.say(who, ordering.LineMessage, nil, text)
		r.move(who, r.open(who, card.Opening{Type: chat.CardPoll, Title: text, Options: []string{text, "b"}}), vote(1))
		page := pageOf(r.drawUp(t, text, text[:5], who))
		m, err := Verify(bytes.ReplaceAll(page, []byte("\n"), []byte("\r\n")))
		if err != nil {
			t.Fatalf("%q: %v", text, err)
		}
		head, body, _ := strings.Cut(string(page), "<body>")
		body, _, _ = strings.Cut(body, evidenceBegins)
		if strings.Count(head, "<") != strings.Count(pageHead, "<")-1 || strings.ContainsAny(ours.ReplaceAllString(body, ""), "<>\"") {
			t.Errorf("%q became markup", text)
		}
		if strings.ContainsAny(m.Text()+body, "\x1b\x00\r\u202e\u0085") || strings.Contains(m.Text(), "\nCarried") {
			t.Errorf("%q steers the text:\n%s", text, m.Text())
		}
	}
}
