package dag

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"testing"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

var (
	seed   = flag.Int64("seed", 0, "run only the world of this seed")
	worlds = flag.Int("worlds", 100, "how many worlds to run")
)

// portrait returns the same text for equal graphs.
func portrait(g *Graph) string {
	heads := slices.SortedFunc(maps.Keys(g.heads), compareHashes)
	return fmt.Sprint(g.Sync().Hash(), g.have.Count()+uint64(len(g.sideEntries)), g.clock, heads, g.Known(), g.MembersVersion(), g.Creator())
}

// tentative returns a hash of all entries in the tentative order.
func (a *author) tentative() [32]byte {
	byID := make(map[ordering.EntryID]*ordering.Entry)
	for _, v := range a.log {
		for _, e := range v.Run().Entries {
			byID[e.ID()] = e
		}
	}
	h := sha256.New()
	for _, e := range slices.SortedFunc(maps.Values(byID), func(a, b *ordering.Entry) int { return a.Key().Compare(b.Key()) }) {
		h.Write(e.Bytes())
	}
	return [32]byte(h.Sum(nil))
}

// eachWorld calls f with a random source for each seed.
func eachWorld(t *testing.T, f func(t *testing.T, r *rand.Rand)) {
	from, to := int64(1), int64(*worlds)+1
	if !testenv.Long() {
		to = 20
	}
	if *seed != 0 {
		from, to = *seed, *seed+1
	}
	for s := from; s < to; s++ {
		t.Run(fmt.Sprint("seed ", s), func(t *testing.T) {
			defer func() {
				if t.Failed() {
					t.Logf("replay: go test -tags ci ./ordering/dag -run '%s$' -seed=%d", t.Name()[:bytes.IndexByte([]byte(t.Name()), '/')], s)
				}
			}()
			f(t, rand.New(rand.NewSource(s)))
		})
	}
}

// chronicle has members write, exchange entries, come and go at random. Then all exchange all
// entries, and the creator links to them. It returns the creator's log.
func chronicle(t testing.TB, r *rand.Rand) (*scene, []ordering.Verified) {
	s, ana := newScene(t)
	people := []*author{ana}
	for b := byte(2); b < 7; b++ {
		people = append(people, s.author(b))
	}
	people = append(people, s.instance(2, 2), s.instance(3, 2))
	meet := func(a, b *author, n int) {
		for _, v := range b.log[:n] {
			if !a.g.Holds(last(v).ID()) {
				if err := a.take(b.origin.Device, v); err != nil && reason(err) != ordering.Duplicate {
					t.Fatalf("an honest run is refused: %v", err)
				}
			}
		}
	}
	for _, p := range people[1 : 2+r.Intn(4)] {
		ana.admit(p)
	}
	for _, p := range people[1:] {
		meet(p, ana, len(ana.log))
	}
	invites := []ordering.InviteKey{s.open}
	for range 20 + r.Intn(150) {
		a, b := people[r.Intn(len(people))], people[r.Intn(len(people))]
		if !a.g.IsMember(a.origin.Device) {
			meet(a, b, r.Intn(len(b.log)+1))
			continue
		}
		var v ordering.Verified
		invite := invites[r.Intn(len(invites))]
		switch n := r.Intn(115); {
		case n >= 100: // some without the right to it
			for n > 102 && !a.g.members.isAdmin(a.g.members.all, a.origin.Device) {
				a = people[r.Intn(len(people))]
			}
			deed := []ordering.AdminAction{ordering.Appoint, ordering.Appoint, ordering.Appoint, ordering.Withdraw, ordering.Expel, ordering.EndInvite}[r.Intn(6)]
			v = a.deciding(ordering.Decision{Deed: deed, Device: b.origin.Device, Name: "b", Invite: invite})
		case n < 40:
			meet(a, b, r.Intn(len(b.log)+1))
			continue
		case n < 75:
			a.say(1 + r.Intn(3))
			continue
		case n < 87:
			v = a.admitBy(invite, b)
		case n < 91:
			// Sometimes a key that another member has used at the same time.
			if r.Intn(3) > 0 {
				invite = ordering.InviteKey{2, byte(len(invites))}
				invites = append(invites, invite)
			}
			v = a.acting(ordering.KindInvite, ordering.Invite{Key: invite, Uses: uint32(r.Intn(3))}.Encode())
		case n < 93:
			v = a.acting(ordering.KindRevoke, ordering.Revoke{Key: invite}.Encode())
		case n < 96 && a != ana:
			v = a.acting(ordering.KindLeave, nil)
		case n < 98 && b != ana:
			a = ana
			v = a.acting(ordering.KindRemove, ordering.Remove{Device: b.origin.Device}.Encode())
		case n == 98: // the creator admits a device, which may have been removed
			invite = ordering.InviteKey{2, byte(len(invites))}
			invites = append(invites, invite)
			a = ana
			if err := a.take(a.origin.Device, a.acting(ordering.KindInvite, ordering.Invite{Key: invite}.Encode())); err != nil && reason(err) != ordering.NotAllowed {
				t.Fatal(err)
			}
			v = a.admitBy(invite, b)
		default:
			v = a.acting(ordering.KindKey, ordering.KeyGrant{}.Encode())
		}
		if err := a.take(a.origin.Device, v); err != nil && reason(err) != ordering.NotAllowed {
			t.Fatal(err)
		}
	}
	for range people { // everybody meets everybody
		for _, a := range people {
			for _, b := range people {
				meet(a, b, len(b.log))
			}
			if a.g.IsMember(a.origin.Device) {
				a.say(1)
			}
		}
	}
	ana.say(1)
	return s, ana.log
}

func TestEqualSetsOfEntriesGiveEqualGraphs(t *testing.T) {
	entries, removals, returns, held, admins, overruled := 0, 0, 0, 0, 0, 0
	eachWorld(t, func(t *testing.T, r *rand.Rand) {
		s, log := chronicle(t, r)
		var want string
		var order [32]byte
		for n := range 6 {
			at := s.author(9)
			deliveries := slices.Clone(log)
			if n > 0 {
				for range len(log) / 2 {
					deliveries = append(deliveries, log[r.Intn(len(log))])
				}
				r.Shuffle(len(deliveries), func(i, j int) { deliveries[i], deliveries[j] = deliveries[j], deliveries[i] })
			}
			for i, v := range deliveries {
				from := ordering.DeviceKey{byte(r.Intn(8))}
				if err := at.take(from, v); err != nil && reason(err) != ordering.Duplicate {
					t.Fatalf("refused: %v", err)
				}
				for _, p := range at.g.parked {
					if len(p.missing) == 0 {
						held++
						break
					}
				}
				if i%16 == 0 {
					at.check()
				}
			}
			at.check()
			if at.g.Parked() > 0 {
				t.Errorf("%d runs are parked, but all entries were delivered", at.g.Parked())
			}
			if n == 0 {
				want, order = portrait(at.g), at.tentative()
				entries += int(at.g.Have().Count())
				returns += returned(log)
				for _, m := range at.g.Known() {
					if m.Former {
						removals++
					}
					if m.Admin > 1 {
						admins++
					}
				}
				for i := range at.g.members.list {
					if at.g.members.list[i].action != 0 && !at.g.members.inEffect(at.g.members.all, i) {
						overruled++
					}
				}
				continue
			}
			if got := portrait(at.g); got != want {
				t.Fatalf("order %d: graphs differ\n%s\n%s", n, got, want)
			}
			if at.tentative() != order {
				t.Fatalf("order %d: the tentative orders differ", n)
			}
			if e := at.next(); e.TS != at.g.Clock()+1 || len(e.Deps) > ordering.MaxDeps {
				t.Fatalf("the next entry has ts %d and %d deps", e.TS, len(e.Deps))
			}
		}
	})
	t.Logf("%d entries; %d members left or were removed; %d were readmitted; %d times a run of a removed member was parked; %d administrators in the end, and %d decisions that did not count", entries, removals, returns, held, admins, overruled)
	if *seed == 0 && (removals == 0 || returns == 0 || held == 0 || admins == 0 || overruled == 0 && testenv.Long()) {
		t.Error("the worlds do not have all cases")
	}
}

// returned returns how many removed devices were readmitted.
func returned(log []ordering.Verified) (n int) {
	removed := make(map[ordering.DeviceKey]bool)
	for _, v := range log {
		e := last(v)
		if r, err := ordering.DecodeRemove(e.Body); err == nil && e.Kind == ordering.KindRemove {
			removed[r.Device] = true
		}
		if a, err := ordering.DecodeAdmit(e.Body); err == nil && e.Kind == ordering.KindAdmit && removed[a.Device] {
			removed[a.Device] = false
			n++
		}
	}
	return n
}

func TestAcceptIsDeterministic(t *testing.T) {
	eachWorld(t, func(t *testing.T, r *rand.Rand) {
		s, log := chronicle(t, r)
		for range len(log) / 4 {
			log = append(log, log[r.Intn(len(log))])
		}
		r.Shuffle(len(log), func(i, j int) { log[i], log[j] = log[j], log[i] })
		var first []string
		for n := range 4 {
			g := New(s.id, mutant.None)
			var out []string
			for _, v := range log {
				accepted, err := g.Accept(ordering.DeviceKey{}, v)
				line := fmt.Sprint(err, g.Parked(), len(g.Missing(v)), g.Reach()[v.Run().Origin()])
				for _, a := range accepted {
					line += fmt.Sprint(" ", last(a.Run).Hash(), a.Skip)
				}
				out = append(out, line)
			}
			if n == 0 {
				first = out
			} else if !slices.Equal(first, out) {
				t.Fatal("outputs differ")
			}
		}
	})
}

func FuzzAccept(f *testing.F) {
	r := rand.New(rand.NewSource(1))
	for _, n := range []int{8, 40, 120, 400} {
		b := make([]byte, n)
		r.Read(b)
		f.Add(b)
	}
	f.Fuzz(mischief)
}

func TestGraphKeepsInvariantsUnderRandomAdversarialInput(t *testing.T) {
	eachWorld(t, func(t *testing.T, r *rand.Rand) {
		b := make([]byte, 600)
		r.Read(b)
		mischief(t, b)
	})
}

// mischief makes runs as the given bytes say, correct ones and signed ones with any
// mistake, and delivers them in any order.
func mischief(t *testing.T, b []byte) {
	if len(b) > 1000 {
		b = b[:1000]
	}
	byteAt := func() int {
		if len(b) == 0 {
			return 0
		}
		v := b[0]
		b = b[1:]
		return int(v)
	}
	s, ana := newScene(t)
	at := s.author(9)
	people := []*author{ana, s.author(2), s.author(3), s.author(4), s.instance(2, 2)}
	made := []ordering.Verified{s.genesis}
	kinds := []ordering.Kind{
		ordering.LineJoined, ordering.LineJoined, ordering.KindNull, ordering.KindAdmit, ordering.KindAdmit, ordering.KindInvite,
		ordering.KindRevoke, ordering.KindLeave, ordering.KindRemove, ordering.KindKey, ordering.LineMessage, 99, 9,
	}
	for len(b) > 0 {
		a, other := people[byteAt()%len(people)], people[byteAt()%len(people)]
		switch op := byteAt() % 8; op {
		case 0, 1, 2: // deliver
			v := made[byteAt()%len(made)]
			if err := at.take(other.origin.Device, v); err != nil && reason(err) == "" {
				t.Fatalf("a refusal without a reason: %v", err)
			}
		case 3: // an author accepts a run, so that its entries link to it
			_, _ = a.g.Accept(other.origin.Device, made[byteAt()%len(made)])
		default:
			e := a.g.Next(a.origin)
			e.Kind = kinds[byteAt()%len(kinds)]
			key := ordering.InviteKey{1 + byte(byteAt()%2)}
			switch e.Kind {
			case ordering.KindAdmit:
				e.Body = ordering.Admit{Device: other.origin.Device, Invite: key, Name: "n"}.Encode()
			case ordering.KindInvite:
				e.Body = ordering.Invite{Key: key, Uses: uint32(byteAt() % 3)}.Encode()
			case ordering.KindRevoke:
				e.Body = ordering.Revoke{Key: key}.Encode()
			case ordering.KindRemove:
				e.Body = ordering.Remove{Device: other.origin.Device}.Encode()
			case ordering.KindKey:
				e.Body = ordering.KeyGrant{}.Encode()
			}
			past := made[byteAt()%len(made)]
			switch op {
			case 4, 5: // a correct entry
			case 6: // a wrong field
				switch byteAt() % 7 {
				case 0:
					e.TS += uint64(byteAt())
				case 1:
					e.Seq += uint64(byteAt())
				case 2:
					e.Prev[0] ^= byte(byteAt())
				case 3:
					e.Room[0] ^= byte(byteAt())
				case 4:
					e.Gen = uint64(byteAt())
				case 5:
					e.TS, e.Seq = 1<<63, 1<<63+uint64(byteAt())
				case 6:
					e.WallMS = int64(byteAt()) // a fork, if it is written twice
				}
			case 7: // other links
				d := last(past).Ref()
				d.Seq += uint64(byteAt() % 3)
				e.Deps = nil
				if d.Origin != e.Origin {
					e.Deps = []ordering.Ref{d}
				}
			}
			entries := []ordering.Entry{e}
			for range byteAt() % 3 {
				entries = append(entries, ordering.Entry{Kind: ordering.LineJoined})
			}
			v := a.sign(entries...)
			if _, err := ordering.DecodeRun(v.Run().Bytes()); err != nil {
				continue // a replica would refuse its encoding
			}
			made = append(made, v)
			if op < 6 {
				_, _ = a.g.Accept(a.origin.Device, v)
			}
		}
	}
	at.check()
}

func BenchmarkAcceptOneByOne(b *testing.B) { benchmarkAccept(b, 3) }

func BenchmarkAcceptAmong500Members(b *testing.B) { benchmarkAccept(b, 500) }

// benchmarkAccept accepts the entries of three members, who write in turn, one by one.
func benchmarkAccept(b *testing.B, members int) {
	s, ana, bob, eva := trio(b)
	for n := range members - 3 {
		d := &author{scene: s}
		d.origin.Device = ordering.DeviceKey{byte(n), byte(n >> 8), 1}
		ana.admit(d)
	}
	bob.hear(ana.log...)
	eva.hear(ana.log...)
	base := ana.log
	var runs []ordering.Verified
	for n := range 2000 {
		w := []*author{ana, bob, eva}[n%3]
		v := w.say(1)
		for _, a := range []*author{ana, bob, eva} {
			if a != w {
				a.hear(v)
			}
		}
		runs = append(runs, v)
	}
	b.ResetTimer()
	for n := 0; n < b.N; {
		b.StopTimer()
		at := s.author(9)
		at.hear(base...)
		b.StartTimer()
		for _, v := range runs {
			if _, err := at.g.Accept(bob.origin.Device, v); err != nil {
				b.Fatal(err)
			}
			if n++; n == b.N {
				break
			}
		}
	}
}
