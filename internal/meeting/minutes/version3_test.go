package minutes

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

func (r *room) official(o card.Opening) *ordering.EntryID {
	if n := len(r.terms.Agenda); n > 0 {
		o.Terms.Topic = r.terms.Agenda[n-1].Topic
	}
	id := r.open(ana, o)
	r.places[len(r.places)-1].Admin = true
	return id
}

// begin appends an agenda item that begins now.
func (r *room) begin(text string) {
	r.say(ana, ordering.LineMessage, nil, "Next item, please.")
	began := r.places[len(r.places)-1].Entry.WallMS
	r.terms.Agenda = append(r.terms.Agenda, card.AgendaItem{Topic: strconv.Itoa(len(r.terms.Agenda)+1) + ". " + text, BeganMS: began})
}

// cooperative is the annual meeting of twelve members. Nine attend, two have given proxies, and one has 2.5 votes.
func cooperative(language string) *room {
	r, say, done := newRoom(), sayIn(language), card.Move{Do: chat.DoClose}
	r.version = 3
	people, roll := []member{ana, bob, cid}, []card.Entry{}
	for _, name := range []string{"Dora Lima", "Elias Novak", "Fátima Rocha", "Gil Santos", "Helen Okafor", "Ivo Martins", "Júlia Prado", "Karl Weber", "Lena Costa"} {
		people = append(people, newMember(name, name))
	}
	for i, p := range people {
		roll = append(roll, card.Entry{Name: p.name, Weight: chat.OneVote, Present: i < 9, Proxy: map[int]string{9: "Bob", 10: "Dora Lima"}[i]})
	}
	roll[0].Name, roll[1].Name, roll[9].Proxy, roll[2].Name, roll[4].Weight = "Ana Ribeiro", "Bob Hale", "Bob Hale", "Cid Moreira", 2500000
	r.terms = card.Terms{Place: say("Community hall, 14 Mill Lane", "Salão comunitário, Rua do Moinho, 14"), Chair: "Ana Ribeiro", Secretary: "Cid Moreira", Quorum: ">50%", Roll: slices.Clone(roll)}
	for i := range 9 {
		if i == 6 { // Gil has no device
			continue
		}
		roll[i].Key = card.Key(people[i].voter().Key)
	}
	// hold opens a vote. Each word of ballots has the ticks of one entry; "-" is no ballot, and "0" abstains.
	hold := func(of chat.CardType, title string, terms card.Terms, ballots string) *ordering.EntryID {
		terms.Roll, terms.Quorum, terms.Recorder = roll, ">50%", card.Key(ana.voter().Key)
		id := r.official(card.Opening{Type: of, Title: title, Language: language, Terms: terms})
		for i, ticks := range strings.Fields(ballots) {
			m, by := card.Move{Do: chat.DoVote, Details: card.Details{Abstain: ticks == "0"}}, people[i]
			for _, tick := range strings.Trim(ticks, "0-") {
				m.Choices = append(m.Choices, int(tick-'0'))
			}
			if i >= 9 || i == 6 {
				by, m.Details.For = map[int]member{6: ana, 9: bob, 10: people[3]}[i], roll[i].Name
			}
			r.move(by, id, m)
		}
		return id
	}

	r.say(eve, ordering.LineMessage, nil, "Has anybody seen my umbrella?")
	r.terms.Writers = []card.Voter{eve.voter()}
	lunch := r.open(cid, card.Opening{Type: chat.CardPoll, Title: say("Soup or salad afterwards?", "Sopa ou salada depois?"), Options: []string{say("Soup", "Sopa"), say("Salad", "Salada")}})
	r.move(bob, lunch, vote(1))
	r.move(cid, lunch, done)
	r.begin(say("Welcome and attendance", "Abertura e presença"))
	floor := r.official(card.Opening{Type: chat.CardSpeakers, Title: say("The floor", "Uso da palavra")})
	speak := func(all ...member) {
		for _, p := range all {
			r.move(p, floor, card.Move{Do: chat.DoHand})
			r.move(ana, floor, card.Move{Do: chat.DoNext})
		}
	}
	r.begin(say("Annual accounts", "Contas do exercício"))
	speak(people[3], people[7])
	r.move(ana, hold(chat.CardMotion, say("Approve the accounts for 2025", "Aprovar as contas de 2025"), card.Terms{Majority: chat.MajoritySimple, Mover: "Dora Lima", Seconder: "Gil Santos"}, "1 1 1 3 1 1 1 1 1 1 1"), done)
	r.terms.Agenda[1].Note = say("The treasurer presented the accounts, which show a surplus of 4,210.\nThe auditors had no objections.",
		"A tesouraria apresentou as contas, com sobra de 4.210.\nO conselho fiscal não fez ressalvas.")
	hands := hold(chat.CardMotion, say("Discharge the board", "Dar quitação à diretoria"), card.Terms{Majority: chat.MajoritySimple, ByHands: true}, "")
	r.move(ana, hands, card.Move{Do: chat.DoTally, Details: card.Details{Totals: []chat.Weight{10500000, 0, 2 * chat.OneVote}}})
	r.move(ana, hands, done)

	r.begin(say("The roof of the warehouse", "O telhado do armazém"))
	speak(bob, people[4], people[5])
	roof, tiles := say("Renew the roof", "Reformar o telhado"), say("Use clay tiles", "Usar telhas de barro")
	amendment := card.Terms{Majority: chat.MajoritySimple, Amends: roof, Text: say("The roof is covered with clay tiles instead of sheet metal.", "O telhado será coberto com telhas de barro, em vez de chapas metálicas.")}
	r.move(ana, hold(chat.CardMotion, tiles, amendment, "1 2 1 2"), card.Move{Do: chat.DoClose, Text: say("The wording had not been read out.", "O texto não havia sido lido."), Details: card.Details{Void: true}})
	r.move(ana, hold(chat.CardMotion, tiles, amendment, "1 2 1 1 1 2 1 3 1 2 1"), done)
	motion := hold(chat.CardMotion, roof, card.Terms{Majority: chat.MajorityTwoThirds, Amended: []string{tiles}, Text: say(
		"The board is authorised to have the roof of the warehouse renewed before the winter, for at most 18,000, paid from the reserve.\nIt obtains three offers and reports to the next meeting.",
		"A diretoria fica autorizada a reformar o telhado do armazém antes do inverno, por no máximo 18.000, pagos com o fundo de reserva.\nEla pedirá três orçamentos e prestará contas na próxima assembleia.",
	)}, "1 1 1 1 1 2 1 1 - 2 1")
	r.move(ana, motion, done)
	r.move(people[8], motion, vote(chat.VoteAgainst))

	r.begin(say("Elections", "Eleições"))
	board := card.Terms{Draft: "board", Seats: 2, Items: []string{"Gil Santos", "Dora Lima", "Helen Okafor", "Ivo Martins"}}
	r.move(ana, hold(chat.CardElection, say("Board", "Diretoria"), board, "12 23 12 23 2 13 24 0 12 23 4"), done)
	paper := hold(chat.CardElection, say("Board: run-off", "Diretoria: desempate"), card.Terms{Draft: "board", Seats: 1, Items: []string{"Gil Santos", "Helen Okafor"}, Tellers: []card.Voter{bob.voter(), people[5].voter()}}, "")
	totals := card.Details{Totals: []chat.Weight{4 * chat.OneVote, 7500000, chat.OneVote}}
	r.move(ana, paper, card.Move{Do: chat.DoTally, Details: totals})
	r.move(bob, paper, card.Move{Do: chat.DoAttest, Details: totals})
	r.move(people[5], paper, card.Move{Do: chat.DoAttest, Details: totals})
	r.move(ana, paper, done)
	r.terms.EndedMS = r.places[len(r.places)-1].Entry.WallMS
	r.terms.Agenda = append(r.terms.Agenda, card.AgendaItem{Topic: say("5. Any other business", "5. Assuntos gerais")})
	r.move(eve, r.open(eve, card.Opening{Type: chat.CardMotion, Title: say("Free coffee for guests", "Café grátis para visitantes"), Terms: card.Terms{
		Majority: chat.MajoritySimple, Roll: []card.Entry{{Name: "Eve", Weight: chat.OneVote, Key: card.Key(eve.voter().Key)}},
	}}), done)
	return r
}

func wantInOrder(t *testing.T, text string, wanted ...string) {
	t.Helper()
	rest := text
	for _, want := range wanted {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is not in its place in:\n%s", want, text)
		}
	}
}

// People keep such pages for years. Never write these files anew: a change needs a new Version.
func TestPagesOfVersion3StayAsTheyAre(t *testing.T) {
	for language, title := range map[string]string{"en": "Annual meeting of the Mill Lane Co-operative", "pt-BR": "Assembleia anual da Cooperativa do Moinho"} { //nolint:misspell // it is not English
		name, drawn := "v3."+language+".html", pageOf(cooperative(language).drawUp(t, title, language, ana, cid))
		if page := saved(t, name); !bytes.Equal(drawn, page) {
			t.Errorf("%s is drawn differently", name)
		} else if _, err := Verify(page); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, meetingEnglish, meetingPortuguese))); got != "dbda068dfda720a1f1f435652208060ef0d7fa09695cabf5955650a98bd36989" {
		t.Errorf("the words have the hash %s", got)
	}
}

func TestMinutesFollowTheAgenda(t *testing.T) {
	text := cooperative("en").text(t)
	wantInOrder(t, text,
		"Date: 21 September 2026, 11:18 – 12:28 ", "Place: Community hall", "Chair: Ana Ribeiro", "Secretary: Cid Moreira", "Present (9): Ana Ribeiro, ", "Elias Novak (2.5 votes)", "By proxy (2): Júlia Prado (by Bob Hale)",
		"Absent (1): Lena Costa", "Also took part (1): Eve\n", "12.5 of 13.5. The quorum of more than 6.75 was met.",
		"\n2. ANNUAL ACCOUNTS", "4,210.\n  | The auditors", "Speakers: Dora Lima, Helen Okafor\n", "Moved by Dora Lima. Seconded by Gil Santos.", "For: 11.5",
		"without a device: 1. Voting ended at ", ".\nCarried\n", "For: 10.5\n", "Counted by a show of hands.\nCarried\n",
		"\n3. THE ROOF", "Speakers: Bob Hale, Elias Novak, Fátima Rocha\n", "Amendment · void: Use clay tiles", "Against: 2 (2 ballots · Bob Hale, Dora Lima)", "Voided by Ana Ribeiro.", "\nVoid: The wording had not",
		"Amendment: Use clay tiles", "Motion: Renew the roof", "as amended by “Use clay tiles”", "this wording:\n  > The board", "reserve.\n  > It obtains", "Against: 2 (2 ballots · Fátima Rocha, Júlia Prado (by Bob Hale))", "do not count: Ivo Martins.",
		"\n4. ELECTIONS", "Dora Lima: 9.5\n", "\nElected: Dora Lima\nTie for the last seat: Gil Santos, Helen Okafor\n",
		"Helen Okafor: 7.5\n", "Secret ballot on paper. The tellers confirmed the count: Bob Hale, Fátima Rocha.\nElected: Helen Okafor\n",
		"5. ANY OTHER BUSINESS (not taken up)", "OUTSIDE THE AGENDA", "Poll: Soup", "INFORMAL VOTES", "Vote: Free coffee", "Closed by Eve. Voting ended at ", ".\nThe meeting ended on 21 September 2026 at 12:28.\n\nSIGNATURES")
	if strings.Contains(text, "umbrella") {
		t.Error("the minutes have the conversation")
	}
}

func TestCardStaysUnderItsAgendaItemAfterRenumberingOrRewording(t *testing.T) {
	r := cooperative("en")
	a := r.terms.Agenda
	a[1], a[2] = card.AgendaItem{Topic: "2. The roof of the warehouse"}, card.AgendaItem{Topic: "3. Finances", BeganMS: a[1].BeganMS}
	wantInOrder(t, r.text(t), "2. THE ROOF", "Motion: Renew the roof", "3. FINANCES", "Motion: Approve the accounts", "4. ELECTIONS")
}

func TestSigningChangesOnlyTheSignatures(t *testing.T) {
	body := func(signers ...member) string {
		page, _, _ := strings.Cut(string(pageOf(cooperative("en").drawUp(t, "Assembly", "en", signers...))), evidenceBegins)
		before, rest, _ := strings.Cut(page, `<section class="signatures">`)
		_, after, _ := strings.Cut(rest, `<section class="proof">`)
		return before + after
	}
	if body() != body(ana, newMember("Eve", "another Eve")) {
		t.Error("signing changes the minutes")
	}
}

func TestDigestChangesWithEveryMeetingField(t *testing.T) {
	digests := map[string]bool{}
	for i, change := range []func(*card.Terms){
		func(*card.Terms) {}, func(c *card.Terms) { c.Place = "" }, func(c *card.Terms) { c.Chair = "" }, func(c *card.Terms) { c.Secretary = "" },
		func(c *card.Terms) { c.Quorum = "" }, func(c *card.Terms) { c.Conversation = true }, func(c *card.Terms) { c.Writers[0].Name = "Zoe" },
		func(c *card.Terms) { c.Roll[0].Name = "Zoe" }, func(c *card.Terms) { c.Roll[0].Weight++ }, func(c *card.Terms) { c.Roll[0].Present = false },
		func(c *card.Terms) { c.Roll[9].Proxy = "" }, func(c *card.Terms) { c.Agenda[0].Topic = "1. Song" }, func(c *card.Terms) { c.Agenda[0].BeganMS++ },
		func(c *card.Terms) { c.Agenda[0].Note = "Sung." }, func(c *card.Terms) { c.EndedMS++ },
	} {
		r := cooperative("en")
		change(&r.terms)
		_, opening, _ := moveIn(&r.drawUp(t, "Assembly", "en")[0])
		if digests[opening.Card.Stretch.Digest] = true; len(digests) != i+1 {
			t.Fatalf("change %d keeps the digest", i)
		}
	}
}

func TestMalformedTermsAreRefused(t *testing.T) {
	r := cooperative("en")
	good := r.drawUp(t, "Assembly", "en")
	p, _, _ := moveIn(&good[0])
	reasons := []string{
		"The meeting details cannot be read.", "The voter roll or the quorum is malformed.",
		"The name of the place, chair or secretary is too long.", "The agenda is malformed.",
	}
	for _, change := range [][2]string{
		{`"w":2.5`, `"w":"many"`}, {`"w":2.5`, `"w":0`}, {`"x":"Bob Hale"`, `"x":"Nobody"`}, {`">50%"`, `"1/0"`}, {`"began":`, `"began":-`},
		{`"5. Any other business"`, `""`}, {"Community hall", strings.Repeat("a", chat.MaxOptionText)}, {`"agenda":[`, `"agenda":[7,`},
		{`"ended":`, `"ended":-`}, {"The treasurer", strings.Repeat("a", chat.MaxNoteText)},
	} {
		evidence := slices.Clone(good)
		evidence[0] = r.line(Opening, ana, ordering.LineMove, p.ReplyTo, strings.Replace(p.Text, change[0], change[1], 1))
		if f := faultOf(t, change[1], pageOf(evidence)); !slices.Contains(reasons, f.Reason) || f.Part != "evidence of the opening" {
			t.Errorf("%s: %v", change[1], f)
		}
	}
}

func TestMinutesWithoutChatTextStillDetectOmittedMoves(t *testing.T) {
	good := cooperative("en").drawUp(t, "Assembly", "en", ana)
	at := slices.IndexFunc(good, func(x Exhibit) bool { _, m, _ := moveIn(&x); return m.Details.For != "" })
	opening := slices.IndexFunc(good, func(x Exhibit) bool { _, m, _ := moveIn(&x); return m.Opens() == chat.CardElection })
	for what, change := range map[string]func(e []Exhibit) []Exhibit{
		"a ballot without its text":   func(e []Exhibit) []Exhibit { e[at].Payload = nil; return e },
		"an unreadable ballot":        func(e []Exhibit) []Exhibit { e[at].Payload, e[at].Unread = nil, true; return e },
		"no ballot":                   func(e []Exhibit) []Exhibit { return slices.Delete(e, at, at+1) },
		"an opening without its text": func(e []Exhibit) []Exhibit { e[opening].Payload = nil; return e },
		"a card marked as deleted":    func(e []Exhibit) []Exhibit { e[opening-1].Gone = true; return e },
		"a message with its text":     func(e []Exhibit) []Exhibit { e[1].Payload = cooperative("en").places[0].Payload; return e },
	} {
		faultOf(t, what, pageOf(change(slices.Clone(good))))
	}
	r := cooperative("en")
	r.places[at-1].Payload, r.places[at-1].Unread = nil, true
	wantInOrder(t, r.text(t), "! Entries left out: 1.", "ATTENDANCE")
}

func TestVersion2IgnoresTheCardsAndTermsOfAMeeting(t *testing.T) {
	r := cooperative("en")
	r.version = 2
	m, err := Verify(pageOf(r.drawUp(t, "Assembly", "en")))
	if err != nil {
		t.Fatal(err)
	}
	if text := m.Text(); len(m.Cards) != 2 || m.Roll != nil || strings.Contains(text, "Community hall") || !strings.Contains(text, "Renew the roof") {
		t.Errorf("the minutes say:\n%s", text)
	}
}

func TestVerifyDetectsAlteredWeightProxyOrOutcome(t *testing.T) {
	for old, changed := range map[string]string{"<span>11.5<": "<span>12.5<", "(by Bob Hale)": "(by Gil Santos)", "Elected: Dora Lima": "Elected: Gil Santos", "Mill Lane</span>": "Mill Road</span>"} {
		faultOf(t, changed, bytes.Replace(saved(t, "v3.en.html"), []byte(old), []byte(changed), 1))
	}
}

func TestMinutesNameWhoLeftEarlyAndUnderWhichNameTheyWrote(t *testing.T) {
	r := cooperative("en")
	r.terms.Roll[1].Present = false
	r.say(member{"Bobby", bob.key}, ordering.LineJoined, nil, "")
	wantInOrder(t, string(pageOf(r.drawUp(t, "Meeting", "en", ana))), "Ana Ribeiro, ", "Left before the end (1)", "Bob Hale (as Bobby)", "Absent")
}

func TestKeysArePrintedOnlyInTheFooter(t *testing.T) {
	m, err := Verify(saved(t, "v3.en.html"))
	if err != nil {
		t.Fatal(err)
	}
	body, footer, _ := strings.Cut(fmt.Sprint(m.Blocks()), "{section  Verification }")
	wantInOrder(t, body, "{title Minutes Annual", "{account  The treasurer", "{count For 11.5 10 ballots · Ana", "{verdict  Carried }", "Signed electronically by Ana Ribeiro (21 September 2026), Cid")
	if key := Digits(cid.voter().Key); strings.Contains(body, key) || !strings.Contains(footer, key) || !strings.Contains(m.Summary(), key) {
		t.Errorf("the blocks are %s\nand then %s", body, footer)
	}
}

// sayIn returns a function that chooses between the two wordings of a text in a test's meeting.
func sayIn(language string) func(english, portuguese string) string {
	return func(english, portuguese string) string {
		if language == "pt-BR" {
			return portuguese
		}
		return english
	}
}
