package action

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/node"
)

// chair uses the panel at a real node, as a remote front end does. Ana administers the room, in which Bo has also written.
type chair struct {
	*rig
	id string // of the room
}

func newChair(t *testing.T) *chair {
	t.Helper()
	t.Parallel()
	n, err := node.Open(node.Config{NodeID: "desk", Dir: t.TempDir(), Listen: []string{"/ip4/127.0.0.1/tcp/0"}, NoMDNS: true, NoDHT: true})
	if err != nil {
		t.Fatal(err)
	}
	c := &chair{rig: &rig{Set: Set{Node: n, Lang: locale.English, Now: time.Now}, t: t}}
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = n.Run(ctx) })
	t.Cleanup(func() { stop(); running.Wait() })
	<-n.Ready()
	c.ok(n.SetUsername(ctx, "Ana"))
	room, err := n.CreateRoom(ctx, "Garden", chat.Lamport)
	c.ok(err)
	c.id = room.ID
	changes := n.Changes(ctx)
	c.send(chat.Draft{Username: "Bo", Text: "Hello"})
	for c.idOf("Bo") == "" { // the members follow a message with a delay
		select {
		case <-changes:
		case <-time.After(20 * time.Second):
			t.Fatal("Bo is not among the people")
		}
	}
	return c
}

func (c *chair) ok(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *chair) send(d chat.Draft) {
	c.t.Helper()
	d.Room = c.id
	_, err := c.Node.Send(c.t.Context(), d)
	c.ok(err)
}

func (c *chair) cards() []chat.Card {
	c.t.Helper()
	all, err := c.Node.(chat.Cards).Cards(c.t.Context(), chat.CardQuery{Room: c.id, Newest: chat.MaxCards, Names: true})
	c.ok(err)
	return all
}

func (c *chair) newest() chat.Card { return c.cards()[len(c.cards())-1] }

func (c *chair) plays(name string, m chat.Move) {
	c.t.Helper()
	c.send(chat.Draft{Username: name, Kind: chat.KindMove, ReplyTo: c.newest().ID, Move: &m})
}

func (c *chair) proposes(point, text string) {
	c.t.Helper()
	agenda := c.cards()[0]
	i := slices.IndexFunc(agenda.Items, func(p chat.CardItem) bool { return strings.HasPrefix(p.Text, point) })
	c.send(chat.Draft{Username: "Bo", Kind: chat.KindMove, ReplyTo: agenda.ID, Move: &chat.Move{Do: chat.DoPropose, Item: agenda.Items[i].ID, Text: text}})
}

// picks chooses the items whose labels begin with the given texts, starting at the panel. "…" and a label picks that item's More.
func (c *chair) picks(labels ...string) Outcome {
	c.t.Helper()
	out := c.follow(c.MeetingMenu(c.id), nil)
	for _, given := range labels {
		label, more := strings.CutPrefix(given, "…")
		i := slices.IndexFunc(out.Dialog.Items, func(a Action) bool { return strings.HasPrefix(a.Label, label) })
		if i < 0 {
			c.t.Fatalf("%q is not in %s", label, wordsOf(out.Dialog))
		}
		a := out.Dialog.Items[i]
		if more {
			a = *a.More
		}
		out = c.follow(c.MeetingMenu(c.id), nil, append(slices.Clip(out.Path), a.ID)...)
	}
	return out
}

// try submits a form with its initial values, and with the given pairs of a field's ID and a value.
func (c *chair) try(form Outcome, pairs ...string) (Outcome, error) {
	v := Values{}
	for _, f := range form.Dialog.Fields {
		if len(f.Options) == 0 {
			v[f.ID] = []string{f.Value}
		}
		for _, o := range f.Options {
			if o.Chosen {
				v[f.ID] = append(v[f.ID], o.Key)
			}
		}
	}
	for pair := range slices.Chunk(pairs, 2) {
		v[pair[0]] = pair[1:]
	}
	return c.Follow(c.t.Context(), c.MeetingMenu(c.id), append(slices.Clip(form.Path), form.Dialog.Submit.ID), v)
}

func (c *chair) fills(form Outcome, pairs ...string) Outcome {
	c.t.Helper()
	out, err := c.try(form, pairs...)
	c.ok(err)
	return out
}

func wordsOf(d *Dialog) string {
	words := slices.Concat([]string{d.Text}, d.Notes)
	for _, a := range d.Items {
		if a.Primary {
			a.Label = "*" + a.Label
		}
		words = append(words, a.Label+": "+a.Below)
	}
	return strings.Join(words, "\n")
}

// reads checks the texts of a dialog. An item reads "label: below", after a star if it is primary.
func (c *chair) reads(out Outcome, texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		if words := wordsOf(out.Dialog); !strings.Contains(words, text) {
			c.t.Fatalf("%q is not in\n%s", text, words)
		}
	}
}

func (c *chair) enrols(pairs ...string) {
	c.t.Helper()
	c.fills(c.fills(c.picks("Set up"), pairs...))
}

func TestEditedRollIsPreviewedAgainBeforeSaving(t *testing.T) {
	c := newChair(t)
	shown := c.fills(c.picks("Set up"), "names", "Name\tVotes\nCy\t2.5\nBo\t1", "everybody", Checked, "quorum", "> 50%")
	c.reads(shown, "Names: 3. Votes: 4.5.", "Cy (2.5) · Bo (1) · Ana")
	shown = c.fills(shown, "names", "Name\tVotes\nCy\t3\nBo\t1")
	if c.reads(shown, "Votes: 5."); len(c.cards()) > 0 {
		t.Fatal("the changed names were saved unseen")
	}
	c.reads(c.fills(shown), "0 of 5: The quorum of 3 is not met")
}

func TestChairEditsAttendanceProxiesAndWeights(t *testing.T) {
	c := newChair(t)
	c.enrols("names", "Ana\nRobert\nCy", "quorum", "2/3")
	c.reads(c.picks("Mark all"), "1 of 3:")
	c.reads(c.picks("Present or"), "Robert: No device yet")
	c.picks("Present or", "…Robert", "Who is this", "Bo")
	c.reads(c.picks("Present or", "Robert"), "2 of 3 · The quorum of 2 is met", "Robert: \n")
	c.reads(c.picks("Present or", "…Cy", "Record a proxy", "Robert"), "3 of 3", "Cy: represented by Robert")
	weight := c.picks("Present or", "…Cy", "Weight")
	for _, wrong := range []string{"1,000", "0", "-1", ""} {
		if _, err := c.try(weight, "weight", wrong); err == nil {
			t.Errorf("the weight %q is accepted", wrong)
		}
	}
	c.reads(c.fills(weight, "weight", "2.5"), "4.5 of 4.5")
	c.reads(c.fills(c.picks("Votes present", "Reset")), "0 of 4.5", "Cy: Votes: 2.5 · No device yet")
	c.reads(c.fills(c.picks("Votes present", "…Cy", "Take off")), "0 of 2")
}

func TestChairPanelOffersNextStepThroughoutMeeting(t *testing.T) {
	c := newChair(t)
	c.enrols("everybody", Checked)
	c.fills(c.picks("Write the agenda"), "items", "Accounts\r\n\r\nRoof\r\n")
	c.picks("2. Roof", "Move up")
	c.fills(c.picks("1. Roof", "Add a motion"), "title", "Mend it", "wording", "By May.")
	c.fills(c.picks("Mend it", "Add an amendment"), "title", "In tiles")
	c.fills(c.picks("In tiles", "Correct"), "title", "In slate")
	c.reads(c.picks("Whatever", "Mend it"), "Mend it: \n")
	c.reads(c.picks("Begin the meeting"), "*Put to the vote: In slate")
	c.picks("Put to the vote")
	c.plays("Ana", chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}})
	question := c.picks("Close the vote")
	c.reads(question, "Not voted yet: 1 of 2. Missing: Bo.")
	c.plays("Bo", chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}})
	c.reads(c.fills(question), "In slate: Carried", "*Put to the vote as amended…: Mend it")

	amended := c.picks("Put to the vote as")
	c.reads(amended, "In slate")
	if _, err := c.try(amended); err == nil {
		t.Error("the amendment is not worked in, and nobody is asked")
	}
	c.fills(amended, "majority", "unanimous", "title", "Mend it in slate", "wording", "By May, in slate.")
	if got := c.newest(); got.Title != "Mend it in slate" || got.Text != "By May, in slate." || got.Tally.Original != "Mend it\nBy May." {
		t.Errorf("the motion is %+v", got)
	}
	c.plays("Ana", chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}})
	c.plays("Bo", chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteAgainst}})
	c.reads(c.picks("Close the vote"), "Mend it in slate: Not carried", "Mend it in slate: Motion", "*Next item: 2. Accounts")
	c.reads(c.fills(c.picks("Mend it", "Void"), "reason", "Wrong majority"), "Mend it in slate: Void", "*Put to the vote as amended…: Mend it")
	c.fills(c.picks("1. Roof", "Take off"))
	c.picks("Begin the meeting")

	c.picks("Open a list")
	c.plays("Bo", chat.Move{Do: chat.DoHand})
	c.reads(c.picks("Call Bo"), "End the turn: Bo is speaking", "*End the meeting")
}

func TestTiedPaperElectionOffersRunOffWithSameTellers(t *testing.T) {
	c := newChair(t)
	if _, err := c.try(c.picks("New election"), "title", "Board", "candidates", "bo", "way", "paper", "tellers", c.idOf("Bo")); err == nil {
		t.Error("a candidate counts the votes")
	}
	c.fills(c.picks("New election"), "title", "Board", "candidates", "Di\nEd\nFay", "seats", "2", "way", "paper", "tellers", c.idOf("Bo"))
	c.reads(c.fills(c.picks("Enter the count"), "1", "4", "2", "2", "3", "2", "cast", "4"), "Not confirmed yet by Bo")
	c.plays("Bo", chat.Move{Do: chat.DoAttest, Totals: []chat.Weight{4 * chat.OneVote, 2 * chat.OneVote, 2 * chat.OneVote, 0}, Cast: 4 * chat.OneVote})
	c.reads(c.picks("Close the vote"), "Elected: Di · Tied: Ed, Fay", "*Hold a run-off")
	c.offers(c.CardMenu(c.id, c.newest().ID), "runoff void")
	c.fills(c.picks("Hold a run-off"))
	if got := c.newest(); got.Title != "Run-off: Board" || got.Seats != 1 || !slices.Equal(got.Options, []string{"Ed", "Fay"}) || got.Tally.Tellers[0].Person.Name != "Bo" {
		t.Errorf("the run-off is %+v", got)
	}
	c.offers(c.CardMenu(c.id, c.newest().ID), "tally void")
}

// idOf returns the ID of the person in the room with a name, or "".
func (c *chair) idOf(name string) string {
	people, err := cardForms{c.Set, chat.Room{ID: c.id}}.people(c.t.Context())
	c.ok(err)
	if i := slices.IndexFunc(people, func(p chat.Person) bool { return p.Name == name }); i >= 0 {
		return people[i].ID
	}
	return ""
}

func TestResubmittedFormIsIdempotent(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Board")
	election, item := c.picks("New election"), c.picks("Add an item")
	if _, err := c.try(election, "title", "Board", "candidates", "Di", "seats", "2"); err == nil {
		t.Error("one candidate runs for two seats")
	}
	for range 2 {
		c.fills(election, "title", "Board", "candidates", "Di\nEd")
		c.fills(item, "title", "Roof")
	}
	if all := c.cards(); len(all) != 2 || len(all[0].Items) != 2 {
		t.Errorf("the cards are %+v", all)
	}
}

func TestANumberWithTheOtherDecimalMarkIsRefused(t *testing.T) {
	for lang, texts := range map[locale.Language][2]string{locale.English: {"1.5", "1,500"}, locale.Portuguese: {"1,5", "1.500"}} {
		m := cardForms{Set: Set{Lang: lang}}
		if w, err := m.parseWeight(texts[0]); err != nil || w != 3*chat.OneVote/2 {
			t.Errorf("%s: %q is %v, %v", lang, texts[0], w, err)
		}
		if w, err := m.parseWeight(texts[1]); err == nil {
			t.Errorf("%s: %q is %v", lang, texts[1], w)
		}
	}
}

func TestChairPanelLinksOnlineMemberWithoutBallotToRollEntry(t *testing.T) {
	c := newChair(t)
	c.enrols("names", "Ana\nRobert\nCy")
	c.picks("Present or", "Ana")
	c.picks("Online, but not", "Bo", "Robert")
	c.reads(c.picks("Present or"), "2 of 3", "Robert: \n")
}

func TestAProposalWaitsUntilTheChairAdmitsIt(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Roof")
	c.proposes("Roof", "Mend it\nBy May.")
	c.proposes("Roof", "Sell it")
	c.reads(c.picks("Begin the meeting"), "*End the meeting", "Mend it: Motion · proposed by Bo · 1. Roof")
	c.fills(c.picks("Sell it", "Decline"))
	c.reads(c.fills(c.picks("Mend it"), "seconder", "Cy"), "*Put to the vote: Mend it")
	c.picks("Put to the vote")
	if got := c.newest(); got.Text != "By May." || got.Tally.Mover != "Bo" || got.Tally.Seconder != "Cy" || len(c.cards()[0].Items) != 2 {
		t.Errorf("the vote is %+v", got)
	}
}

func TestAPreparedElectionTakesNominationsAndCanBeRepeated(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Officers")
	c.fills(c.picks("1. Officers", "Add an election"), "title", "Board", "wording", "Di", "seats", "2")
	c.proposes("Board", "Ed")
	c.reads(c.picks("Begin the meeting"), "*Decide on a proposal first: Ed")
	c.reads(c.fills(c.picks("Decide on")), "*Open the election…: Board")
	c.reads(c.fills(c.picks("Open the election")), "Board: Election · 2 seats · the vote is open")
	c.reads(c.fills(c.picks("Board", "Void"), "reason", "Too early"), "*Repeat the election")
	c.fills(c.picks("Repeat the election"))
	if got := c.newest(); got.Closed || !got.HideCounts || !got.HideNames || got.Seats != 2 || !slices.Equal(got.Options, []string{"Di", "Ed"}) || got.Topic != "1. Officers" {
		t.Errorf("the election is %+v", got)
	}
	c.fills(c.picks("Board", "Void"), "reason", "Still too early")
	c.send(chat.Draft{Kind: chat.KindMove, ReplyTo: c.cards()[0].ID, Move: &chat.Move{Do: chat.DoDrop, Item: c.newest().Draft}})
	c.fills(c.picks("Repeat the election")) // without its draft
}

func TestPeopleWithoutADeviceVoteThroughTheChairOrByHand(t *testing.T) {
	c := newChair(t)
	c.enrols("names", "Cy\nDi")
	c.picks("Present or", "Cy")
	c.fills(c.picks("New election"), "title", "Board", "candidates", "Ed\nFay")
	c.reads(c.picks("Enter somebody", "Cy", "Fay"), "Cy: Fay")
	c.reads(c.picks("Close the vote"), "Elected: Fay")

	c.fills(c.picks("New election"), "title", "Auditor", "candidates", "Ed\nFay", "way", "hands")
	c.fills(c.picks("Enter the count"), "1", "1")
	c.reads(c.picks("Close the vote"), "Elected: Ed")
}

func TestNextAgendaItemClosesSpeakerListAndOpensANewOne(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Roof\nBoard")
	c.picks("Begin the meeting")
	c.picks("Open a list")
	c.plays("Ana", chat.Move{Do: chat.DoTime, Seconds: 90})
	c.plays("Bo", chat.Move{Do: chat.DoHand})
	c.picks("Next item")
	if all := c.cards(); len(all) != 3 || !all[1].Closed || all[2].Topic != "2. Board" || len(all[2].Items) > 0 || all[2].Seconds != 90 {
		t.Errorf("the cards are %+v", all)
	}
}

func TestEndingMeetingClosesOpenCardsAndOffersMinutes(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Roof")
	c.picks("Begin the meeting")
	c.fills(c.picks("Rename"), "title", "Spring meeting")
	c.picks("Open a list")
	c.fills(c.picks("New election"), "title", "Board", "candidates", "Di")
	c.reads(c.picks("End the meeting"), "“Board” is still open")
	c.fills(c.picks("Close the vote"))
	c.reads(c.fills(c.picks("End the meeting")), "*Draw up the minutes")
	if slices.ContainsFunc(c.cards(), func(c chat.Card) bool { return !c.Closed }) {
		t.Errorf("the cards are %+v", c.cards())
	}
	c.fills(c.picks("Draw up"), "place", "Shed")
	c.reads(c.fills(c.picks("1. Roof"), "note", "It leaks."), "1. Roof: It leaks.", "*Draw up the minutes: The notes have changed")
	c.fills(c.picks("Draw up"))
	if got := c.newest(); got.Title != "Garden: Spring meeting" || got.Place != "Shed" || got.ChairName != "Ana" {
		t.Errorf("the minutes are %+v", got)
	}
}

func TestNewMeetingResetsAttendance(t *testing.T) {
	c := newChair(t)
	c.enrols("everybody", Checked)
	c.picks("Mark all")
	c.reads(c.fills(c.picks("Write the agenda"), "items", "Roof"), "2 of 2")
	c.fills(c.picks("End the meeting"))
	c.reads(c.fills(c.picks("Write the agenda"), "items", "Board"), "0 of 2")
}

func TestPuttingMotionToVoteUsesItsMajorityAndEndsSpeakersTurn(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Rules")
	c.fills(c.picks("1. Rules", "Add a motion"), "title", "Change them", "majority", "two-thirds")
	c.picks("Begin the meeting")
	c.picks("Open a list")
	c.plays("Bo", chat.Move{Do: chat.DoHand})
	c.picks("Call Bo")
	c.reads(c.picks("Put to the vote"), "No hand is up")
	if got := c.newest().Majority; got != chat.MajorityTwoThirds {
		t.Errorf("the majority is %q", got)
	}
}

func TestANameOnTheRollMatchesWithoutItsAccents(t *testing.T) {
	c := newChair(t)
	c.enrols("names", "Bó\nCy")
	c.reads(c.picks("Mark all"), "1 of 2")
}

func TestClosingWeightedShowOfHandsWarnsIfTallyLooksLikeHeadCount(t *testing.T) {
	c := newChair(t)
	c.enrols("names", "Name,Votes\nCy,40\nDi,25")
	c.fills(c.picks("New election"), "title", "Board", "candidates", "Ed", "way", "hands")
	count := c.picks("Enter the count")
	c.reads(count, "Cy (40) · Di (25)")
	c.fills(count, "1", "2")
	c.reads(c.picks("Close the vote"), "only 2 of 65 votes")
}

func TestAMotionWithoutAmendmentsCannotBeOpenedWithAnotherWording(t *testing.T) {
	c := newChair(t)
	c.fills(c.picks("Write the agenda"), "items", "Roof")
	c.fills(c.picks("1. Roof", "Add a motion"), "title", "Mend it", "wording", "By May.")
	spec := chat.CardSpec{Type: chat.CardMotion, Draft: c.newest().Items[1].ID, Text: "By June."}
	if _, err := c.Node.Send(t.Context(), chat.Draft{Room: c.id, Card: &spec}); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("the other wording gives %v", err)
	}
}
