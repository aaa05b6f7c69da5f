package longlock

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestVirtualTimePassesWhileAGoroutineWaitsForTheMutex(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m Mutex
		began := time.Now()
		m.Lock()
		time.AfterFunc(time.Hour, m.Unlock)
		m.Lock()
		if waited := time.Since(began); waited != time.Hour {
			t.Errorf("the second Lock returned after %v", waited)
		}
	})
}
