package rendezvous

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

// soon is shorter than the time until a second round of punching.
const soon = 55 * time.Second

var (
	hosting = Channel{Role: Host, Secret: [32]byte{7}, Room: [32]byte{8}}
	invited = Channel{Role: Guest, Secret: [32]byte{7}, Device: deviceOf(key(1))}
	group   = Channel{Role: Group, Secret: [32]byte{9}}
)

func TestAGuestReachesAHostThatHasWaitedForHours(t *testing.T) {
	for _, routers := range [][2]router{{plain, plain}, {careless, careless}, {forwarding, random}, {random, forwarding}} {
		t.Run(fmt.Sprint(routers), func(t *testing.T) {
			play(t, func(w *world) {
				w.start(1, routers[0], hosting)
				time.Sleep(3 * time.Hour)
				w.start(2, routers[1], invited).mustMeet(1, soon)
			})
		})
	}
}

func TestAWaitingGuestReachesAHostThatStartsLater(t *testing.T) {
	play(t, func(w *world) {
		guest := w.start(2, plain, invited)
		time.Sleep(time.Hour)
		w.start(1, plain, hosting)
		guest.mustMeet(1, 2*soon)
	})
}

func TestHolePunchSucceedsDespiteOutdatedAnnouncedAddress(t *testing.T) {
	play(t, func(w *world) {
		host := w.start(1, careless, hosting)
		time.Sleep(5 * time.Minute)
		host.move(careless)
		time.Sleep(time.Minute)
		w.start(2, careless, invited).mustMeet(1, soon)
	})
}

func TestSixtyGuestsReachOneHostConcurrently(t *testing.T) {
	const pupils = 60
	play(t, func(w *world) {
		host := w.start(1, plain, hosting)
		time.Sleep(5 * time.Minute)
		for n := range byte(pupils) {
			w.start(2+n, plain, invited)
		}
		time.Sleep(soon)
		var late []byte
		for n := range byte(pupils) {
			if !host.meets(2+n, 0) {
				late = append(late, 2+n)
			}
		}
		w.Logf("late guests: %v", late)
		if len(late) > 5 { // a few calls can still collide by chance
			w.Error("the guests keep overwriting each other's calls")
		}
		for _, n := range late {
			host.mustMeet(n, 5*time.Minute)
		}
	})
}

func TestMembersMeetAgainAfterMovingRestartingAndADayApart(t *testing.T) {
	play(t, func(w *world) {
		a, b := w.start(1, careless, member(2)), w.start(2, careless, member(1))
		a.mustMeet(2, soon)
		time.Sleep(time.Hour)
		b.move(careless)
		a.mustMeet(2, soon)
		for _, away := range []time.Duration{time.Second, 5 * time.Minute, 26 * time.Hour} {
			b.quit()
			time.Sleep(away)
			b = w.start(2, careless, member(1))
			a.mustMeet(2, soon)
		}
	})
}

func TestReturningMemberLooksAgainIfItsFirstLookupFindsNothing(t *testing.T) {
	play(t, func(w *world) {
		w.start(1, plain, member(2))
		time.Sleep(30 * time.Minute)
		returning := w.start(2, plain, member(1))
		w.mu.Lock()
		returning.asked = map[netip.AddrPort]bool{}
		w.mu.Unlock()
		returning.mustMeet(1, soon)
	})
}

func TestNewcomerConnectsToMemberThatHasNotLearnedOfItsAdmission(t *testing.T) {
	channels := map[byte][]Channel{1: {group, member(3)}, 2: {group, member(1), member(3)}}
	for first, second := range map[byte]byte{1: 2, 2: 1} {
		play(t, func(w *world) {
			w.start(first, careless, channels[first]...)
			time.Sleep(3 * time.Hour)
			w.start(second, careless, channels[second]...).mustMeet(first, soon)
		})
	}
}

func TestReaderReachesAMemberThatItDoesNotKnow(t *testing.T) {
	channels := map[byte]Channel{1: group, 2: {Role: Reader, Secret: group.Secret}}
	for first, second := range map[byte]byte{1: 2, 2: 1} {
		play(t, func(w *world) {
			w.start(first, careless, channels[first])
			time.Sleep(3 * time.Hour)
			w.start(second, careless, channels[second]).mustMeet(first, 2*soon)
		})
	}
}

func TestSeekerReachesAMemberInAnOldChannelButNotAFormerMember(t *testing.T) {
	seeker := Channel{Role: Seeker, Secret: group.Secret}
	channels := map[byte][]Channel{1: {group}, 2: {seeker, member(1)}}
	for first, second := range map[byte]byte{1: 2, 2: 1} {
		play(t, func(w *world) {
			w.start(first, careless, channels[first]...)
			time.Sleep(3 * time.Hour)
			w.start(second, careless, channels[second]...).mustMeet(first, soon+watchDelay)
		})
	}
	play(t, func(w *world) {
		removed := w.start(3, careless, group)
		newer := w.start(2, careless, channels[2]...)
		time.Sleep(3 * time.Hour)
		if newer.cfg.Network.Connected(deviceOf(removed.cfg.Key)) {
			w.Error("the seeker has connected to a former member")
		}
	})
}

func TestNotesOfSeveralWritersReachOnlyTheirAddressee(t *testing.T) {
	person, other := key(9), key(8)
	note := func(text string) Channel { return Channel{Role: Writer, Device: deviceOf(person), Note: text} }
	notesAt := func(c *computer) (texts []string) {
		for len(c.Notes()) > 0 {
			texts = append(texts, string(<-c.Notes()))
		}
		slices.Sort(texts)
		return texts
	}
	play(t, func(w *world) {
		first, second, longest := strings.Repeat("a", 300), strings.Repeat("b", 300), strings.Repeat("c", MaxNote)
		w.start(1, careless, note(first))
		time.Sleep(time.Minute)
		w.start(2, careless, note(second))
		time.Sleep(time.Minute)
		reader := w.start(3, careless, Channel{Role: Addressee, Secret: [32]byte(person.Seed())})
		outsider := w.start(4, careless, Channel{Role: Addressee, Secret: [32]byte(other.Seed())})
		time.Sleep(time.Minute)
		if got := notesAt(reader); !slices.Equal(got, []string{first, second}) {
			w.Errorf("the addressee has %.3q", got)
		}
		w.start(5, careless, note(longest))
		time.Sleep(soon + watchDelay)
		if got := notesAt(reader); !slices.Equal(got, []string{longest}) {
			w.Errorf("after another note, the addressee has %.3q", got)
		}
		if got := notesAt(outsider); got != nil || reader.meets(1, 0) {
			w.Errorf("the outsider has %.3q, or a note has led to a connection", got)
		}
	})
}

func TestAPausedChannelSendsNothingAndKeepsTheInbox(t *testing.T) {
	play(t, func(w *world) {
		a := w.start(1, plain, group)
		time.Sleep(time.Minute)
		inbox := a.currentInbox()
		paused := group
		paused.Paused = true
		a.SetChannels([]Channel{paused})
		time.Sleep(time.Minute)
		before := a.traffic()
		time.Sleep(5 * time.Hour)
		if sent := a.traffic() - before; sent > 0 || a.currentInbox() != inbox {
			w.Errorf("sent %d bytes; same inbox: %t", sent, a.currentInbox() == inbox)
		}
	})
}

func TestMembersMeetOverASlowLink(t *testing.T) {
	play(t, func(w *world) {
		w.rtt = 3 * time.Second
		w.start(1, plain, member(2))
		w.start(2, plain, member(1)).mustMeet(1, 5*time.Minute)
	})
}

func TestMembersMeetThoughTheirClocksAreInDifferentPeriods(t *testing.T) {
	play(t, func(w *world) {
		shared, _ := member(2).key(key(1))
		untilNext := time.Until(shared.periodAt(time.Now()).Add(keyLifetime))
		w.startWithClock(1, plain, untilNext-3*time.Hour, member(2))
		time.Sleep(5 * time.Minute)
		w.startWithClock(2, plain, untilNext+3*time.Hour, member(1)).mustMeet(1, 2*soon)
	})
}

func TestBothSidesLearnThatARouterRandomisesPorts(t *testing.T) {
	play(t, func(w *world) {
		host, guest := w.start(1, plain, hosting), w.start(2, strict, invited)
		for _, wait := range []time.Duration{2 * time.Minute, time.Hour} {
			time.Sleep(wait)
			got := host.Sightings()[deviceOf(key(2))]
			if got.Heard.IsZero() || got != (Sighting{Guest: true, Room: hosting.Room, RandomPorts: true, Heard: got.Heard}) {
				w.Errorf("the host sees %+v", got)
			}
			if len(guest.Sightings()) != 1 || guest.State() != RandomPorts {
				w.Errorf("the guest sees %v in state %d", guest.Sightings(), guest.State())
			}
		}
		guest.quit()
		time.Sleep(7 * time.Minute)
		if len(host.Sightings()) > 0 {
			w.Error("a guest that has quit still counts as online")
		}
	})
}

func TestNetworkChangeClearsListOfPeersSeenOnline(t *testing.T) {
	play(t, func(w *world) {
		a, b := w.start(1, plain, member(2)), w.start(2, strict, member(1))
		time.Sleep(2 * time.Minute)
		before := len(b.Sightings())
		a.quit()
		time.Sleep(2 * pollInterval)
		b.move(plain)
		b.NetworkChanged()
		time.Sleep(answerTimeout)
		if after := len(b.Sightings()); before != 1 || after != 0 {
			w.Errorf("%d sightings before the change, and %d after it", before, after)
		}
	})
}

func TestStalePunchRequestDoesNotMarkDeviceOnline(t *testing.T) {
	play(t, func(w *world) {
		a, b := w.start(1, plain, member(2)), w.start(2, plain, member(1))
		a.mustMeet(2, soon)
		time.Sleep(time.Minute)
		to := a.ownRecord(announcement)
		late := punch{f: b.Finder, peer: to, inbox: b.cfg.DHT.Slot(to.inbox.slot())}
		late.send(w.Context(), call)
		time.Sleep(time.Hour)
		b.quit()
		time.Sleep(2 * probeDuration)
		if len(a.Sightings()) > 0 {
			w.Error("a device that has quit counts as online")
		}
	})
}

func TestMembersMeetOnceTheNetworkAllowsIt(t *testing.T) {
	for bad, state := range map[router]State{strict: RandomPorts, noUDP: Blocked} {
		play(t, func(w *world) {
			w.start(1, plain, member(2))
			b := w.start(2, bad, member(1))
			if b.meets(1, 30*time.Minute) || b.State() != state {
				w.Fatalf("behind router %d, the state is %d", bad, b.State())
			}
			b.move(plain)
			b.NetworkChanged()
			b.mustMeet(1, soon)
		})
	}
}

func TestRemovedMembersAndFormerGuestsCannotLearnNodesNewAddress(t *testing.T) {
	for granted, used := range map[Channel]Channel{member(2): member(1), hosting: invited, group: group} {
		play(t, func(w *world) {
			a := w.start(1, plain, granted, member(3))
			follower := w.start(2, forwarding, used)
			a.mustMeet(2, 2*soon)
			follower.quit()
			time.Sleep(time.Minute) // the announcement stays in the DHT
			a.SetChannels([]Channel{member(3)})
			a.move(plain)
			a.NetworkChanged()
			follower = w.start(2, forwarding, used)
			time.Sleep(10 * time.Minute)
			w.mu.Lock()
			if follower.heard[a.ip] || a.heard[follower.ip] {
				w.Errorf("role %d has learned the new address", used.Role)
			}
			w.mu.Unlock()
			w.start(3, plain, member(1)).mustMeet(1, soon)
		})
	}
}

func TestNoTrafficWhileAllMembersAreConnected(t *testing.T) {
	play(t, func(w *world) {
		a := w.start(1, plain, member(2))
		w.start(2, plain, member(1)).mustMeet(1, soon)
		time.Sleep(time.Minute)
		before := a.traffic()
		time.Sleep(48 * time.Hour)
		if sent := a.traffic() - before; sent > 0 {
			w.Errorf("%d bytes", sent)
		}
	})
}

func TestLookingFor200DevicesStaysWithinTheDailyBudget(t *testing.T) {
	if !testenv.Long() {
		t.Skip("simulates a whole day")
	}
	play(t, func(w *world) {
		var channels []Channel
		for n := range byte(200) {
			channels = append(channels, member(2+n))
		}
		a := w.start(1, plain, channels...)
		time.Sleep(24 * time.Hour)
		w.Logf("%.1f MB on the first day", float64(a.traffic())/1e6)
		if a.traffic() > dailyBytes+burstBytes {
			w.Error("that exceeds the budget")
		}
		w.start(2, plain, member(1)).mustMeet(1, soon)

		// The last device is found at once when its conversation moves to the top, and otherwise in its turn.
		w.start(201, plain, member(1))
		w.start(200, plain, member(1))
		time.Sleep(time.Minute)
		a.SetChannels(append([]Channel{member(201)}, channels...))
		a.mustMeet(201, soon)
		start := time.Now()
		a.mustMeet(200, 48*time.Hour)
		w.Logf("the least recent device waited %s", time.Since(start))
	})
}

func TestOnlyTheIntendedReaderOpensARecord(t *testing.T) {
	addr := netip.MustParseAddrPort("192.0.2.1:4001")
	r := record{kind: announcement, device: deviceOf(key(1)), public: addr, direct: []netip.AddrPort{addr}}
	r.holders, r.sweeps = []netip.AddrPort{addr}, true
	shared, _ := member(2).key(key(1))
	today, tomorrow := shared.forPeriod(time.Unix(0, 0)), shared.forPeriod(time.Unix(0, 0).Add(keyLifetime))
	sealed := sealForChannel(r, key(1), today)
	if got, _ := openFromChannel(sealed, today); !reflect.DeepEqual(got, r) {
		t.Errorf("opened %+v", got)
	}
	if bytes.Contains(sealed, r.device[:]) || today.slot == tomorrow.slot {
		t.Error("the DHT can link the record to its author")
	}
	if _, ok := openFromChannel(sealed, tomorrow); ok {
		t.Error("an announcement of another day is accepted")
	}
	if _, ok := openFromChannel(sealForChannel(r, key(2), today), today); ok {
		t.Error("an announcement in another device's name is accepted")
	}

	r.kind = call
	to := record{device: deviceOf(key(2)), inbox: inboxKey{1}}
	sealed, _ = sealForInbox(r, key(1), to)
	_, byRecipient := openFromInbox(sealed, key(2), to.inbox)
	_, byOther := openFromInbox(sealed, key(3), to.inbox)
	_, replayed := openFromInbox(sealed, key(2), inboxKey{2})
	if !byRecipient || byOther || replayed {
		t.Errorf("opened by the recipient: %t, by another: %t, in another inbox: %t", byRecipient, byOther, replayed)
	}
}

func TestRecordOfAReleaseIsAcceptedWithoutHoldersOrASweep(t *testing.T) {
	r := record{kind: call, device: deviceOf(key(1))}
	signed := r.sign(key(1), [32]byte{})
	body := signed[ed25519.SignatureSize : len(signed)-1] // without the count of holders
	released := append(ed25519.Sign(key(1), signedBytes([32]byte{}, body)), body...)
	if got, ok := verifyRecord(released, [32]byte{}); !ok || !reflect.DeepEqual(got, r) {
		t.Errorf("opened %+v", got)
	}
}

func FuzzRecord(f *testing.F) {
	valid := record{kind: call, device: deviceOf(key(1)), direct: make([]netip.AddrPort, 2), sweeps: true}
	f.Add(pack([][]byte{valid.sign(key(1), [32]byte{})}))
	f.Fuzz(func(t *testing.T, value []byte) {
		for _, signed := range unpack(value) {
			r, ok := verifyRecord(signed, [32]byte{})
			if ok && r.device == valid.device && !reflect.DeepEqual(r, valid) {
				t.Errorf("accepted a changed record: %+v", r)
			}
		}
	})
}

func TestStrangersInAGroupMeetAgainIfTheirFirstConnectionBreaksAtOnce(t *testing.T) {
	play(t, func(w *world) {
		first := w.start(1, plain, group)
		time.Sleep(10 * time.Minute)
		second := w.start(2, plain, group)
		second.mustMeet(1, soon)
		time.Sleep(2 * time.Second)
		w.mu.Lock()
		clear(first.peers)
		clear(second.peers)
		w.mu.Unlock()
		second.mustMeet(1, 2*soon)
	})
}
