package use

import (
	"os"
	"sync/atomic"
	"testing"
	"time"
)

func TestWatchSizeDetectsConsoleResizeOnWindows(t *testing.T) {
	var columns, rows atomic.Int32
	resized := make(chan os.Signal, 1)
	stop := watchSize("windows", func() (int, int) { return int(columns.Load()), int(rows.Load()) }, resized)
	defer stop()
	for _, side := range []*atomic.Int32{&columns, &rows} {
		side.Add(1)
		select {
		case <-resized:
		case <-time.After(time.Minute):
			t.Fatal("a change of the size is not told")
		}
	}
}
