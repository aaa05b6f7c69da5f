package mainline

import (
	"flag"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/testing/dhttest"
)

var lookups = flag.Int("lookups", 30, "how many items are written and read in each model of the public DHT")

func TestWriterAndReaderFindTheSameHoldersAmongMillionsOfNodes(t *testing.T) {
	for _, silentPercent := range []int{58, 78} {
		synctest.Test(t, func(t *testing.T) {
			dht := dhttest.NewUnder(dhttest.Public(silentPercent))
			var weak, missed int
			var took time.Duration
			var traffic int64
			for n := range *lookups {
				seed := [32]byte{byte(n), byte(n >> 8)}
				writer, reader := newTestClient(dht, dhttest.Seed), newTestClient(dht, dhttest.Seed)
				writer.roundTrip, reader.roundTrip = dhttest.RoundTrip, dhttest.RoundTrip
				slot := writer.Slot(seed)
				write(t, slot, "found")
				began := time.Now()
				item, _ := reader.Slot(seed).Read(t.Context())
				took += time.Since(began)
				traffic += reader.Traffic()
				switch {
				case slot.Stored() < EnoughHolders:
					weak++
				case item.Value == nil:
					missed++
				}
			}
			t.Logf("%d%% silent: a first lookup takes %s and %d bytes; of %d items, %d are reported as weak, and %d others are missed",
				silentPercent, took/time.Duration(*lookups), traffic/int64(*lookups), *lookups, weak, missed)
			if weak+missed > *lookups/5 {
				t.Error("too many items cannot be found")
			}
		})
	}
}

func TestLookupThatEndsFarFromItsTargetStoresAtNoneOfTheClosestNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		conditions := dhttest.Public(58)
		conditions.Stale = 1 // only the seed's contacts answer
		conditions.Loss = 0
		slot := newTestClient(dhttest.NewUnder(conditions), dhttest.Seed).Slot([32]byte{1})
		write(t, slot, "far away")
		if slot.Stored() != 0 {
			t.Errorf("%d of the closest nodes are said to have the item", slot.Stored())
		}
	})
}
