package signature

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/hex"
	"fmt"
	"math/big"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"filippo.io/edwards25519"

	"tertulia/ordering"
)

func signer(n int) (ed25519.PublicKey, ed25519.PrivateKey) {
	seed := sha256.Sum256(fmt.Append(nil, n))
	private := ed25519.NewKeyFromSeed(seed[:])
	return private.Public().(ed25519.PublicKey), private
}

func scalar(parts ...[]byte) *edwards25519.Scalar {
	h := sha512.Sum512(slices.Concat(parts...))
	s, _ := edwards25519.NewScalar().SetUniformBytes(h[:])
	return s
}

// judge fails unless the table and the standard library agree, and returns their verdict.
func judge(t *testing.T, of *table, public, message, sig []byte) bool {
	t.Helper()
	want := ed25519.Verify(public, message, sig)
	var c claims
	if got := of != nil && c.add(of, public, message, sig) && c.hold(); got != want {
		t.Fatalf("key %x, message %x, signature %x: %t, want %t", public, message, sig, got, want)
	}
	return want
}

func TestEveryChangedBitIsRefused(t *testing.T) {
	public, private := signer(1)
	of := tableOf(key(public))
	for bit := range 8 * ed25519.SignatureSize {
		message := fmt.Append(nil, bit)
		sig := ed25519.Sign(private, message)
		judge(t, of, public, message, sig)
		judge(t, of, public, append(message, 0), sig)
		sig[bit/8] ^= 1 << (bit % 8)
		judge(t, of, public, message, sig)
	}
}

func TestSignatureWithNonCanonicalSIsRejected(t *testing.T) {
	public, private := signer(1)
	sig := ed25519.Sign(private, nil)
	order, _ := new(big.Int).SetString("1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed", 16)
	slices.Reverse(sig[32:])
	order.Add(order, new(big.Int).SetBytes(sig[32:])).FillBytes(sig[32:])
	slices.Reverse(sig[32:])
	judge(t, tableOf(key(public)), public, nil, sig)
}

// doubtful returns [s]B plus each point of small order. For s = 0 it adds encodings that are not canonical.
func doubtful(s *edwards25519.Scalar) (encodings [][]byte) {
	b, _ := hex.DecodeString("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05")
	ofOrder8, _ := new(edwards25519.Point).SetBytes(b)
	p := new(edwards25519.Point).ScalarBaseMult(s)
	for range 8 {
		encodings = append(encodings, p.Add(p, ofOrder8).Bytes())
	}
	if s.Equal(edwards25519.NewScalar()) == 0 {
		return encodings
	}
	for _, low := range []byte{0xec, 0xed, 0xee} { // y is -1, 0 and 1
		for _, high := range []byte{0x7f, 0xff} {
			encodings = append(encodings, slices.Concat([]byte{low}, bytes.Repeat([]byte{0xff}, 30), []byte{high}))
		}
	}
	return append(encodings, slices.Concat([]byte{1}, make([]byte, 30), []byte{0x80}))
}

// Batch rules accept all of these signatures.
func TestEdgeCaseSignatureVerdictsMatchStandardLibrary(t *testing.T) {
	verdicts := map[bool]int{}
	secrets := []*edwards25519.Scalar{edwards25519.NewScalar(), scalar([]byte("secret"))}
	for _, a := range secrets {
		for _, public := range doubtful(a) {
			of := tableOf(key(public))
			for _, r := range secrets {
				for _, commitment := range doubtful(r) {
					for i := range byte(4) {
						message := []byte{i}
						s := edwards25519.NewScalar().MultiplyAdd(scalar(commitment, public, message), a, r)
						verdicts[judge(t, of, public, message, slices.Concat(commitment, s.Bytes()))]++
					}
				}
			}
		}
	}
	if verdicts[true] < 100 || verdicts[false] < 100 {
		t.Errorf("the verdicts are one-sided: %v", verdicts)
	}
}

func FuzzATableMultipliesAsTheLibraryDoes(f *testing.F) {
	for _, b := range []byte{0, 1, 0x20, 0x21, 0x7f, 0x80, 0x81, 0xff} {
		f.Add(bytes.Repeat([]byte{b}, 31))
	}
	one, _ := edwards25519.NewScalar().SetCanonicalBytes(append([]byte{1}, make([]byte, 31)...))
	f.Add(one.Negate(one).Bytes())
	tables := []*table{base(), newTable(edwards25519.NewGeneratorPoint(), keyBits)}
	f.Fuzz(func(t *testing.T, b []byte) {
		s, _ := edwards25519.NewScalar().SetUniformBytes(slices.Concat(b, make([]byte, 64))[:64])
		for _, of := range tables {
			got := []point{identity()}
			of.addTimes(&got[0], s)
			if normalize(got); got[0].encoding() != [32]byte(new(edwards25519.Point).ScalarBaseMult(s).Bytes()) {
				t.Errorf("%d bits: wrong multiple", of.bits)
			}
		}
	})
}

func TestPrecomputedTableIsBuiltOnlyForFrequentSignersAndExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var v Verifier
		tables := func() int {
			v.mu.Lock()
			defer v.mu.Unlock()
			return len(v.tables)
		}
		public, private := signer(1)
		sig := ed25519.Sign(private, nil)
		for i := range 2 * tableThreshold {
			if !v.Verify(public, nil, sig) || v.Verify(public, []byte("forged"), sig) {
				t.Fatalf("wrong verdict %d", i)
			}
			if has := tables() > 0; has != (i+1 >= tableThreshold) {
				t.Fatalf("after %d signatures there are %d tables", i+1, tables())
			}
		}
		<-time.After(tableTTL)
		if synctest.Wait(); tables() > 0 {
			t.Error("the table stays")
		}
	})
}

func TestVerifierCachesAtMostMaxTables(t *testing.T) {
	const crowd = 128
	var v Verifier
	var signers sync.WaitGroup
	for n := range maxTables + 2 {
		signers.Go(func() {
			public, private := signer(n)
			sig := ed25519.Sign(private, nil)
			for range tableThreshold + 1 {
				if !v.Verify(public, nil, sig) {
					t.Errorf("key %d is refused", n)
				}
			}
		})
	}
	signers.Wait()
	if got := len(v.tables); got != maxTables || got < crowd {
		t.Errorf("%d keys have a table, want %d, and at least %d", got, maxTables, crowd)
	}
}

// stampedRun returns a run with a signature for each entry, and one for all. That with the number forged is wrong.
func stampedRun(entries, forged int) ordering.Run {
	_, person := signer(1)
	device, deviceKey := signer(2)
	e := ordering.Entry{Origin: ordering.Origin{Device: ordering.DeviceKey(device)}, Kind: ordering.LineMessage}
	var all []*ordering.Entry
	for i := range entries {
		e.Seq++
		if e.Client = ordering.SignClient(person, e.Room, 0, e.Origin.Device, fmt.Sprint(i), nil); i == forged {
			e.Client.Hash[0]++
		}
		all = append(all, ordering.Seal(e))
		e.Prev = all[i].Hash()
	}
	run := ordering.SignRun(deviceKey, all...).Run()
	if forged == entries {
		run.Sig[0]++
	}
	return run
}

func TestCachedVerifyRunMatchesUncachedForEachForgedSignature(t *testing.T) {
	const entries = 4
	var v Verifier
	for range tableThreshold + 2 { // the person gets a table first, then the device
		for forged := -1; forged <= entries; forged++ {
			run := stampedRun(entries, forged)
			_, want := ordering.VerifyRun(run)
			if _, got := v.VerifyRun(run); fmt.Sprint(got) != fmt.Sprint(want) || (got == nil) != (forged < 0) {
				t.Fatalf("signature %d is wrong: %v, want %v", forged, got, want)
			}
		}
	}
}

func BenchmarkVerify(b *testing.B) {
	run := stampedRun(31, -1)
	for name, by := range map[string]func(ordering.Run) (ordering.Verified, error){"standard": ordering.VerifyRun, "table": new(Verifier).VerifyRun} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := by(run); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(32*b.N), "µs/signature")
		})
	}
}
