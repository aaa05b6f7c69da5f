package node

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// person returns how r knows the person who writes at another node.
func (r *rig) person(name string) chat.Person {
	r.t.Helper()
	for _, m := range must(r.Members(r.t.Context(), lobby))(r.t) {
		if i := slices.IndexFunc(m.People, func(p chat.Person) bool { return p.Name == name }); i >= 0 {
			return m.People[i]
		}
	}
	r.t.Fatalf("%s knows no %s", r.NodeID(), name)
	return chat.Person{}
}

func TestVerifiedMarkIsLocalAndSurvivesRestart(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{a: "Ana", b: "Bob"})
		introduced(nodes...)
		here := must(a.Compare(t.Context(), lobby, "", "Bob"))(t)
		there := must(b.Compare(t.Context(), lobby, "Bob", a.person("Ana").ID))(t)
		if here.Code != there.Code || here.Person.Name != "Bob" || here.Person.Verified {
			t.Errorf("Ana sees %+v, and Bob %+v", here, there)
		}

		if by := must(a.Compare(t.Context(), lobby, "", "n2"))(t); by.Person.ID != here.Person.ID {
			t.Errorf("the node id stands for %+v", by.Person)
		}
		wantCode(t, a.SetVerified(t.Context(), lobby, a.person("Ana").ID, true), chat.CodeInvalid)

		id := b.say("it is me").ID
		a.untilShown(id)
		if err := a.SetVerified(t.Context(), lobby, here.Person.ID, true); err != nil {
			t.Fatal(err)
		}
		if !a.person("Bob").Verified || !a.untilShown(id).Verified || a.person("Ana").Verified {
			t.Errorf("Bob is no verified member, or no verified sender: %+v, %+v", a.person("Bob"), a.untilShown(id))
		}
		guest := chat.WithGuest(t.Context(), &chat.Guest{Grant: chat.Grant{Username: "Gil"}})
		if m := must(a.Page(guest, chat.PageQuery{Room: lobby, Around: id}))(t).Messages; slices.ContainsFunc(m, func(m chat.Message) bool { return m.Verified }) {
			t.Error("a guest is told whom Ana has verified")
		}
		if b.person("Ana").Verified {
			t.Error("Bob is told that codes were compared")
		}

		a.stop()
		a = a.again()
		if !a.person("Bob").Verified {
			t.Error("after a restart Bob is not verified any more")
		}
		if err := a.SetVerified(t.Context(), lobby, "Bob", false); err != nil || a.person("Bob").Verified {
			t.Errorf("the mark cannot be taken back: %v", err)
		}
	})
}

func TestCompareRejectsAmbiguousOrUnknownPerson(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		called(map[*rig]string{a: "Ana"})
		introduced(a)
		r := a.inner()
		one, other := ordering.PersonKey{1, 2, 3, 4, 5, 6, 7, 8, 9}, ordering.PersonKey{1, 2, 3, 4, 5, 6, 7, 8, 10} // a pair that has one id
		inRoom(a, func(r *replica.Room) bool {
			r.Probe().Lines.Authors.Update([]storage.Author{{Device: a.device(), Person: one, Name: "Eva"}, {Device: a.device(), Person: other, Name: "Eva"}})
			r.Probe().Views.ShowTitles()
			return true
		})
		for who, code := range map[string]chat.Code{
			"Ana": chat.CodeInvalid, "Zoe": chat.CodeNotFound, "Eva (0102 0304)": chat.CodeAmbiguous, people.PersonOf(one, "").ID: chat.CodeAmbiguous,
		} {
			if _, err := a.Compare(t.Context(), r.ID.String(), "", who); chat.CodeOf(err) != code {
				t.Errorf("%s: %v, want %s", who, err, code)
			}
		}
		inRoom(a, func(r *replica.Room) bool {
			r.Probe().Lines.Authors.Update([]storage.Author{{Device: a.device(), Person: ordering.PersonKey{9}, Name: "Kim"}, {Device: a.device(), Person: ordering.PersonKey{8}, Name: people.PersonOf(ordering.PersonKey{9}, "").ID}})
			r.Probe().Views.ShowTitles()
			return true
		})
		if c, err := a.Compare(t.Context(), lobby, "", people.PersonOf(ordering.PersonKey{9}, "").ID); err != nil || c.Person.Name != "Kim" {
			t.Errorf("somebody took the id of another as a name: %+v, %v", c.Person, err)
		}
		if _, err := a.Compare(t.Context(), lobby, "Bob", "Eva"); chat.CodeOf(err) != chat.CodeNotFound || !strings.Contains(err.Error(), "Bob") {
			t.Errorf("as somebody who never wrote here: %v", err)
		}
		if _, used := a.people.UsedKey(t.Context(), "Bob"); used {
			t.Error("a name that was only asked for has a key now")
		}
		if err := a.SetVerified(t.Context(), lobby, "Eva (0102 0304)", true); chat.CodeOf(err) != chat.CodeAmbiguous {
			t.Errorf("one of two Evas was verified: %v", err)
		}
	})
}

func BenchmarkCode(b *testing.B) {
	for b.Loop() {
		people.CodeOf(ordering.PersonKey{1}, ordering.PersonKey{2})
	}
}

func TestCompareResolvesPersonByNameOrKeyTag(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		called(map[*rig]string{a: "Ana"})
		introduced(a)
		one, other, imitator := ordering.PersonKey{0x4b, 0x41, 0x61, 0xc9}, ordering.PersonKey{7}, ordering.PersonKey{8}
		inRoom(a, func(r *replica.Room) bool {
			r.Probe().Lines.Authors.Update([]storage.Author{
				{Device: a.device(), Person: other, Name: "Clara"}, {Device: a.device(), Person: one, Name: "Clara"},
				{Device: a.device(), Person: imitator, Name: "Clara (4b41 61c9)"},
			})
			r.Probe().Views.ShowTitles()
			return true
		})
		find := func(plain ordering.PersonKey) {
			t.Helper()
			for ref, want := range map[string]ordering.PersonKey{
				"Clara": plain, "Clara (4b41 61c9)": one, "4b41 61c9": one, "4b4161c9": one, "Clara (0700 0000)": other,
				"Clara (4b41 61c9) (0800 0000)": imitator,
			} {
				if c, err := a.Compare(t.Context(), lobby, "", ref); err != nil || c.Person.ID != people.PersonOf(want, "").ID {
					t.Errorf("%s is %s, %v", ref, c.Person.ID, err)
				}
			}
		}
		find(other)
		if err := a.SetVerified(t.Context(), lobby, "Clara (4b41 61c9)", true); err != nil {
			t.Fatal(err)
		}
		find(one)
		if c, err := a.Compare(t.Context(), lobby, "", "0800 0000"); err != nil || c.Person.Called() != "Clara (4b41 61c9) (0800 0000)" {
			t.Errorf("who took a name with its digits is %+v, %v", c.Person, err)
		}
	})
}
