package testenv

import (
	"os"
	"testing"
)

// Long reports whether the long tests should run. `make nightly` asks for them by setting TEST_LONG.
func Long() bool { return os.Getenv("TEST_LONG") != "" }

// Rounds returns how many of its seeds or repetitions a test should run: all, or a quarter with -short.
func Rounds[N int | uint64](all N) N {
	if testing.Short() {
		return (all + 3) / 4
	}
	return all
}

// Slow skips a test that takes seconds if -short is set, as it is in `make test`. CI skips no test.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() && os.Getenv("CI") == "" {
		t.Skip("too slow for -short")
	}
}
