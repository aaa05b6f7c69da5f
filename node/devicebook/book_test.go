package devicebook

import (
	"crypto/ed25519"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func TestBooksConvergeDespiteClockSkew(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	clock := func() time.Time { return time.UnixMilli(r.Int64N(5)) }
	for range 200 {
		books := []Book{{}, {}, {}}
		for range 20 {
			books[r.IntN(3)].Set(fmt.Sprint(r.IntN(3)), fmt.Sprint(r.IntN(3)), clock())
			books[r.IntN(3)].Merge(books[r.IntN(3)].Facts(), clock())
		}
		for i := range 5 {
			books[(i+1)%3].Merge(books[i%3].Facts(), clock())
		}
		if !slices.Equal(books[0].Facts(), books[1].Facts()) || !slices.Equal(books[0].Facts(), books[2].Facts()) {
			t.Fatal(books)
		}
	}
}

func TestADeviceCannotPreventItsRemoval(t *testing.T) {
	public, key, _ := ed25519.GenerateKey(nil)
	thief, self, now, b := ordering.DeviceKey(public), ordering.DeviceKey{1}, time.Now(), Book{}
	b.Link(thief, "laptop", now)
	b.GiveConsent(key, self, now)
	lies := []wire.Fact{{Key: consentKey(thief, self), At: now.UnixMilli() + 1}, {Key: deviceKey(thief), Value: "laptop", At: math.MaxInt64}}
	for i := range wire.MaxFacts {
		lies = append(lies, wire.Fact{Key: fmt.Sprint(keyDevice, i), Value: "x", At: 1})
	}
	b.Merge(lies, now)
	third := b.Clone()
	third.Link(thief, "back", now.Add(time.Hour))
	b.Remove(thief, now)
	b.Merge(third.Facts(), now)
	third.Merge(b.Facts(), now)
	if c, _ := b.Consent(thief, self); !c.Verify(thief, self) || !third.WasRemoved(thief) || len(b) > wire.MaxFacts {
		t.Errorf("consent %t, removed %t, %d facts", c.Verify(thief, self), third.WasRemoved(thief), len(b))
	}
}
