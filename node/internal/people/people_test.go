package people

import (
	"testing"

	"tertulia/chat/lookalike"
	"tertulia/ordering"
	"tertulia/storage"
)

func TestVerificationCodeIsSymmetricAndStable(t *testing.T) {
	t.Parallel()
	a, b, c := ordering.PersonKey{1}, ordering.PersonKey{2}, ordering.PersonKey{3}
	code := CodeOf(a, b)
	if want := "18460 89308 67520 45925 58446 77006"; code != want { // later versions must show the same
		t.Errorf("the code is %q, want %q", code, want)
	}
	if CodeOf(b, a) != code {
		t.Error("the other side sees another code")
	}
	if CodeOf(a, c) == code {
		t.Error("another pair has the same code")
	}
}

func TestNamesakeOfFindsKnownPersonWithSameName(t *testing.T) {
	t.Parallel()
	self, there := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	book, garden := ordering.RoomID{1}, ordering.RoomID{2}
	me, ana, eva, bob, newcomer := ordering.PersonKey{1}, ordering.PersonKey{2}, ordering.PersonKey{3}, ordering.PersonKey{4}, ordering.PersonKey{5}
	as := newAcquaintances(nil)
	as.Remember(book, self, []storage.Author{
		{Device: self, Person: me, Name: "Zoe", Marks: storage.AuthorAtHome}, {Device: self, Person: bob, Name: "Bob"},
		{Device: there, Person: ana, Name: "Ana"}, {Device: there, Person: eva, Name: "Eva"}, {Device: there, Person: eva, Name: "Ana"},
	})
	nobody, none := ordering.PersonKey{}, ordering.RoomID{}
	for _, c := range []struct {
		what, name string
		joining    ordering.RoomID
		want       ordering.PersonKey
	}{
		{"a name that is new", "Rui", none, nobody},
		{"that of somebody known", "ANA", none, ana},
		{"one that somebody had once", "Eva", none, nobody},
		{"that of a guest of this node", "Bob", none, bob},
		{"the own one", "Zoe", none, me},
		{"in a room that is being joined, the own one", "Zoe", garden, nobody},
		{"in a room that is being joined, that of somebody from another", "Ana", garden, ana},
		{"and from the same", "Ana", book, nobody},
		{"signs alone", "…", none, nobody},
	} {
		if got := as.seenFirstAs(newcomer, lookalike.Outline(c.name), c.joining); got != c.want {
			t.Errorf("%s: %v, want %v", c.what, got[0], c.want[0])
		}
	}
	as.verified[eva] = true
	if got := as.seenFirstAs(newcomer, lookalike.Outline("Ana"), none); got != eva {
		t.Errorf("of two, %v is told and not the one that was verified", got[0])
	}
	as.Remember(book, self, []storage.Author{{Device: there, Person: newcomer, Name: "Ana", Namesake: storage.Namesake{Of: ana, SeenMS: 1}}})
	if got := as.seenFirstAs(newcomer, lookalike.Outline("Ana"), garden); got != ana {
		t.Errorf("in the next room it is the name of %v", got[0])
	}
	as.Remember(book, self, []storage.Author{{Device: there, Person: newcomer, Name: "Bob", Namesake: storage.Namesake{Of: bob, SeenMS: 1}}, {Device: there, Person: bob, Name: "Rob"}})
	if got := as.seenFirstAs(bob, lookalike.Outline("Bob"), none); got != nobody {
		t.Errorf("who had the name first takes it from %v", got[0])
	}
}
