package action

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
)

// rig is a set of actions over a fake node, whose reader administers the group "a".
type rig struct {
	Set
	t    *testing.T
	node *fakenode.Node
}

func newRig(t *testing.T) *rig {
	n := fakenode.New()
	n.State.Rooms = []chat.Room{{ID: "a", Name: "Choir", State: chat.Joined, Admin: true}}
	n.People[1].Title, n.People[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "bob", Owner: true}}
	n.People[2].People = []chat.Person{{Name: "Bia", ID: "bia", Phone: true}}
	return &rig{Set{Node: n, Lang: locale.English, Now: func() time.Time { return fakenode.Start }}, t, n}
}

func (r *rig) room() *chat.Room { return &r.node.State.Rooms[0] }

func (r *rig) follow(root Action, values Values, path ...string) Outcome {
	r.t.Helper()
	out, err := r.Follow(r.t.Context(), root, path, values)
	if err != nil {
		r.t.Fatalf("%v: %v", path, err)
	}
	return out
}

// offers checks the IDs in the dialog at a path.
func (r *rig) offers(root Action, want string, path ...string) {
	r.t.Helper()
	var ids []string
	for _, a := range r.follow(root, nil, path...).Dialog.Items {
		ids = append(ids, a.ID)
	}
	if got := strings.Join(ids, " "); got != want {
		r.t.Errorf("%s %v offers %q, want %q", root.ID, path, got, want)
	}
}

func (r *rig) refuses(root Action, values Values, path ...string) {
	r.t.Helper()
	before := len(r.node.Calls)
	_, err := r.Follow(r.t.Context(), root, path, values)
	if _, ok := errors.AsType[*Refusal](err); !ok || len(r.node.Calls) > before {
		r.t.Errorf("%v gives %v, after the calls %q", path, err, r.node.Calls[before:])
	}
}

func (r *rig) called(prefix string, want ...string) {
	r.t.Helper()
	if got := r.node.CallsWithPrefix(prefix); !slices.Equal(got, want) {
		r.t.Errorf("the calls are %q, want %q", got, want)
	}
}

func TestTheActionsOfARoomDependOnItsKindAndTheReadersRights(t *testing.T) {
	for want, change := range map[string]func(*chat.Room){
		"archive pin unread mute rename joins invites projector print mailboxes": func(*chat.Room) {},
		"archive pin unread mute invites projector print mailboxes":              func(r *chat.Room) { r.Admin = false },
		"archive pin unread mute mailboxes":                                      func(r *chat.Room) { r.Admin, r.Rules = false, []chat.Rule{chat.RuleClass} },
		"archive pin unread mute block mailboxes":                                func(r *chat.Room) { r.Kind = chat.Direct },
		"archive pin unread": func(r *chat.Room) { r.State = chat.Archived },
		"unarchive unpin read unmute": func(r *chat.Room) {
			r.Waiting.Reason, r.Settings = chat.WaitRemoved, chat.RoomSettings{Archived: true, Pinned: true, MarkedUnread: true, Notify: chat.NotifyNone}
		},
	} {
		r := newRig(t)
		change(r.room())
		r.offers(r.RoomMenu("a"), want)
	}
}

func TestTheActionsOfAMemberDependOnWhoOutranksWhom(t *testing.T) {
	r := newRig(t)
	bob, bia := r.MemberMenu("a", "peer-n2"), r.MemberMenu("a", "bia")
	r.offers(r.MemberMenu("a", "peer-n1"), "fingerprint")
	r.offers(bob, "write block compare promote remove")
	r.offers(bia, "sign-out merge block remove")
	r.follow(bob, nil, "promote", "submit")
	r.offers(bob, "write block compare demote remove")

	r.node.People[0].Admin, r.node.People[0].Creator = 0, false
	r.node.ChangeRoom("a", func(room *chat.Room) { room.Admin = false })
	r.offers(bob, "write block compare")
	r.offers(bia, "block")
	r.refuses(bob, nil, "demote", "submit")
	r.refuses(bia, nil, "remove", "submit")
}

func TestEndingApprovalAsksFirstIfPeopleAreWaiting(t *testing.T) {
	r := newRig(t)
	r.room().Rules, r.room().Newcomers = []chat.Rule{chat.RuleAsk}, []chat.Newcomer{{Name: "Eva", PeerID: "eva"}}
	if d := r.follow(r.RoomMenu("a"), nil, "joins", "ask off").Dialog; !strings.Contains(d.Text, "Eva") {
		t.Errorf("the question is %q", d.Text)
	}
	r.called("rule")
	r.follow(r.RoomMenu("a"), nil, "joins", "ask off", "submit")
	r.called("rule", "rule ask of a: false")
}

func TestLettingAllInAdmitsOnlyThePeopleWhoWereShown(t *testing.T) {
	r := newRig(t)
	r.room().Newcomers = []chat.Newcomer{{PeerID: "eva"}, {PeerID: "ivo"}, {PeerID: "again", RemovedBy: "Ana"}}
	shown := r.AdmitAll(r.room()).ID
	r.room().Newcomers = append(r.room().Newcomers, chat.Newcomer{PeerID: "late"})
	r.refuses(r.RoomMenu("a"), nil, "joins", shown)
	r.follow(r.RoomMenu("a"), nil, "joins", r.AdmitAll(r.room()).ID)
	r.called("accept", "accept eva in a", "accept ivo in a", "accept late in a")
}

func TestSettlingMailboxWithOutdatedMembersNeedsConfirmation(t *testing.T) {
	r := newRig(t)
	r.node.Outdated = "Bob"
	values := Values{"link": {fakenode.MailboxLink()}, "settle": {Checked}}
	again := r.follow(r.RoomMenu("a"), values, "mailboxes", "add", "submit")
	if f := again.Dialog.Fields; len(f) != 3 || f[0].Value != fakenode.MailboxLink() || f[2].Value != "" || !strings.Contains(again.Dialog.Text, "Bob") {
		t.Fatalf("the second form is %+v", again.Dialog)
	}
	r.called("mailbox")
	values[again.Dialog.Fields[2].ID] = []string{Checked}
	r.follow(r.RoomMenu("a"), values, append(again.Path, "submit")...)
	r.called("mailbox", `mailbox add "a" true`)
}

func TestOfflineVotingMailboxOffersOnlyRecoveryAction(t *testing.T) {
	r := newRig(t)
	r.room().Mailboxes = []chat.Mailbox{{Name: "attic", PeerID: "attic", Online: true, Settles: true, Votes: true}}
	r.offers(r.RoomMenu("a"), "unsettle remove", "mailboxes", "attic")
	r.room().Mailboxes[0].Online = false
	r.offers(r.RoomMenu("a"), "recover", "mailboxes", "attic")

	r.room().Admin = false
	r.refuses(r.RoomMenu("a"), nil, "mailboxes", "attic", "recover", "submit")
	r.room().Admin = true
	r.follow(r.RoomMenu("a"), nil, "mailboxes", "attic", "recover", "submit")
	r.called("", `mailbox remove "a" attic`, "recover a")
}

func TestForwardOverDraftLimitFailsBeforeCreatingDirectRoom(t *testing.T) {
	r := newRig(t)
	f := Forwarding{From: "a", Messages: make([]chat.Message, present.MaxDrafts/2), To: []string{"a", toPerson + "bob"}, Comment: "Look"}
	if _, err := r.Drafts(t.Context(), f); err == nil {
		t.Error("the limit is not checked")
	}
	r.called("direct")
	f.Comment = " "
	if drafts, err := r.Drafts(t.Context(), f); err != nil || len(drafts) != present.MaxDrafts || drafts[len(drafts)-1].Room != "with-bob" {
		t.Errorf("%d drafts, %v", len(drafts), err)
	}
}

func TestSingleChoiceFieldRequiresExactlyOneValidOption(t *testing.T) {
	r := newRig(t)
	var got string
	form := Action{ID: "form", Dialog: &Dialog{Fields: []Field{{ID: "who", Kind: One, Options: []Option{{Key: "x"}, {Key: "y"}}}}}}
	form.Dialog.Submit = Action{ID: "submit", Run: func(_ context.Context, v Values) (Result, error) {
		got += v.Get("who")
		return Result{}, nil
	}}
	for _, wrong := range [][]string{nil, {"z"}, {"x", "y"}} {
		r.refuses(form, Values{"who": wrong}, "submit")
	}
	if r.follow(form, Values{"who": {"y"}}, "submit"); got != "y" {
		t.Errorf("the action got %q", got)
	}
}

func TestRemoveDialogPreselectsRevokingPhoneCodeUnlessApprovalIsOn(t *testing.T) {
	r := newRig(t)
	bia, caio := chat.Visitor{Person: chat.Person{ID: "bia"}}, chat.Visitor{Person: chat.Person{ID: "caio"}}
	r.node.Addresses = []chat.PhoneAddress{{ID: "1", RoomID: "a", People: []chat.Visitor{bia, caio}}, {ID: "2", RoomID: "a", People: []chat.Visitor{bia}}}
	for want, rules := range map[string][]chat.Rule{Checked: nil, "": {chat.RuleAsk}} {
		r.room().Rules = rules
		if f := r.follow(r.Remove(r.room(), &r.node.People[1]), nil).Dialog.Fields[0]; f.Value != want || !strings.HasSuffix(f.About, ": 2.") {
			t.Errorf("with the rules %v, the field is %+v", rules, f)
		}
	}
}

func TestRemoveDialogNamesTheRequestsThatEnd(t *testing.T) {
	r := newRig(t)
	r.room().Newcomers = []chat.Newcomer{{Name: "Dora"}, {Name: "Kim", Phone: true}}
	notes := strings.Join(r.follow(r.Remove(r.room(), &r.node.People[1]), nil).Dialog.Notes, " ")
	if !strings.Contains(notes, "Dora") || strings.Contains(notes, "Kim") {
		t.Errorf("the notes are %q", notes)
	}
}

func TestRemoveDialogWarnsIfTheOrderDependsOnTheAbsentMember(t *testing.T) {
	r := newRig(t)
	m := &r.node.People[1]
	for _, c := range []struct {
		voters []string
		state  chat.PeerState
		warns  bool
	}{
		{[]string{m.Name}, chat.PeerLeft, true},
		{[]string{m.Name}, chat.PeerConnected, false},
		{[]string{m.Name, "second", "third"}, chat.PeerLeft, false},
		{[]string{"second"}, chat.PeerLeft, false},
	} {
		m.State = c.state
		r.node.Health.Rooms = []chat.RoomStatus{{ID: "a", Voters: c.voters}}
		if notes := r.follow(r.Remove(r.room(), m), nil).Dialog.Notes; (len(notes) > 0) != c.warns {
			t.Errorf("%+v: the notes are %q", c, notes)
		}
	}
}

func TestRemoveDialogCountsTheVotesOfAllDevicesOfThePerson(t *testing.T) {
	r := newRig(t)
	desk := &r.node.People[1]
	desk.State = chat.PeerLeft
	r.node.Health.Rooms = []chat.RoomStatus{{ID: "a", Voters: []string{desk.Name}}}
	laptop := chat.Member{Name: "laptop", PeerID: "laptop", LinkedTo: desk.PeerID}
	r.node.People = append(r.node.People, laptop)
	if notes := r.follow(r.Remove(r.room(), &laptop), nil).Dialog.Notes; len(notes) != 1 {
		t.Errorf("the notes are %q", notes)
	}
}

func TestAShortPassphraseOfABackupGetsAWarning(t *testing.T) {
	r := newRig(t)
	for passphrase, warns := range map[string]bool{"a": true, "what nobody guesses": false} {
		out := r.follow(r.AccountMenu(), Values{"passphrase": {passphrase}, "again": {passphrase}}, "backup", "submit")
		if strings.Contains(out.Notice, "could guess it") != warns || out.Passphrase != passphrase {
			t.Errorf("%q gives %+v", passphrase, out)
		}
	}
}

func TestOwnPhoneCodeCanBeShownOnlyLocally(t *testing.T) {
	r := newRig(t)
	r.node.Addresses = []chat.PhoneAddress{{ID: "local", Mine: true, Local: true}}
	r.offers(r.AccountMenu(), "show", "phone")
	r.node.Addresses = append(r.node.Addresses, chat.PhoneAddress{ID: "phone", Mine: true})
	r.follow(r.AccountMenu(), nil, "phone", "stop", "submit")
	if left := r.node.Addresses; len(left) != 1 || !left[0].Local {
		t.Errorf("the codes that are left are %+v", left)
	}
	r.Remote = true
	r.refuses(r.AccountMenu(), nil, "phone", "show")
}

func TestPartialRemovalOfADeviceIsNotOfferedAgain(t *testing.T) {
	r := newRig(t)
	r.node.Fail = chat.Errorf(chat.CodeConflict, "It is still in your rooms.")
	unlinked := chat.Device{Name: "old", PeerID: "no longer listed"}
	d := r.follow(r.Device(unlinked, nil), nil, "submit").Dialog
	if d == nil || d.Text != "It is still in your rooms." || d.Submit.Offered() {
		t.Errorf("the dialog is %+v", d)
	}
}
