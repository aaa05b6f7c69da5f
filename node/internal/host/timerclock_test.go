package host_test

import (
	"encoding/json"
	"testing"

	"tertulia/node/internal/host"
	. "tertulia/node/internal/parttest"
	"tertulia/node/internal/timerclock"
	"tertulia/storage"
)

func TestTimerOnAnUnconfirmedDateIsRecordedOnDiskAtOnce(t *testing.T) {
	g := New(t)
	g.Host.StartTimer(t.Context(), &storage.Expiry{Seconds: 20})
	stored, err := g.Host.Store.Get(t.Context(), host.SettingTimerClock)
	if err != nil {
		t.Fatal(err)
	}
	var saved timerclock.State
	if err := json.Unmarshal(stored, &saved); err != nil || !saved.Unchecked {
		t.Errorf("the saved clock is %q (%v), and a corrected date would end the timer", stored, err)
	}
}
