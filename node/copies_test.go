package node

import (
	"errors"
	"os"
	"testing"

	"tertulia/chat"
)

// cloneOf returns the configuration of another computer that has a copy of a stopped node's directory.
func cloneOf(t *testing.T, original *rig, name string) Config {
	t.Helper()
	cfg := loopback(t, name)
	if err := os.CopyFS(cfg.Dir, os.DirFS(original.cfg.Dir)); err != nil {
		t.Fatal(err)
	}
	moveToAnotherMachine(t, cfg.Dir)
	return cfg
}

func TestClonesWithoutConversationsAreDifferentPeople(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		master := start(t, loopback(t, "master"))
		if err := master.SetUsername(t.Context(), "Pupil"); err != nil {
			t.Fatal(err)
		}
		must(master.people.ClientKey(t.Context(), "Pupil"))(t)
		master.stop()

		teacher := start(t, loopback(t, "teacher"))
		teacher.create("lobby")
		link := teacher.invite(chat.InviteOptions{})
		people := make(map[string]bool)
		for _, name := range []string{"ana", "bob"} {
			laptop := start(t, cloneOf(t, master, name))
			if chosen := laptop.people.Chosen(); chosen != "" || laptop.device() == master.device() {
				t.Fatalf("the clone is called %q, or has the master's key", chosen)
			}
			people[string(must(laptop.people.ClientKey(t.Context(), "Pupil"))(t))] = true
			laptop.join(link)
			laptop.stop()
			if laptop.again().device() != laptop.device() {
				t.Error("the clone changes its identity at every start")
			}
		}
		if members := teacher.state("lobby").Members; members != 3 || len(people) != 2 {
			t.Errorf("the class has %d members, and the clones have %d personal keys", members, len(people))
		}
	})
}

func TestRelayKeepsItsKeyOnAnotherComputer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "relay")
		cfg.Relay = true
		relay := start(t, cfg)
		relay.stop()
		moveToAnotherMachine(t, cfg.Dir)
		moved := relay.again()
		if _, isWarned := moved.warned(chat.WarnCopied); isWarned || moved.device() != relay.device() {
			t.Error("the relay has another address, or warns")
		}
	})
}

func TestCopyWithConversationsAsksUntilItsOwnerConfirms(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := start(t, loopback(t, "ana"))
		ana.create("family")
		ana.stop()
		cfg := cloneOf(t, ana, "ana")

		headless := start(t, cfg)
		if _, isWarned := headless.warned(chat.WarnCopied); !isWarned {
			t.Error("a node without a window does not warn")
		}
		if headless.device() != ana.device() {
			t.Fatal("a copy with conversations has lost its identity")
		}
		headless.stop()

		refusal := errors.New("somebody else")
		cfg.ConfirmCopy = func(string) error { return refusal }
		if _, err := Open(cfg); !errors.Is(err, refusal) {
			t.Fatalf("Open returns %v after a refusal", err)
		}

		var asked []string
		cfg.ConfirmCopy = func(owner string) error {
			asked = append(asked, owner)
			return nil
		}
		start(t, cfg).stop()
		moveToAnotherMachine(t, cfg.Dir) // and back, as a USB stick does
		confirmed := start(t, cfg)
		if _, isWarned := confirmed.warned(chat.WarnCopied); isWarned || len(asked) != 1 || asked[0] != "ana" {
			t.Errorf("the questions were about %q; the node warns: %t", asked, isWarned)
		}
	})
}
