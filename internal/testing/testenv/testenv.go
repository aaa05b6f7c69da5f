// Package testenv decides what becomes of a test that this machine cannot run. It knows
// nothing of the program, and only tests use it.
package testenv

import (
	"os"
	"testing"
)

// Lacks ends a test that needs root, a tool or something else that is not here. The test is
// skipped, unless the variable CI is set: there every test has to run, so it fails.
func Lacks(t testing.TB, format string, args ...any) {
	t.Helper()
	if os.Getenv("CI") != "" {
		t.Fatalf("CI skips no test: "+format, args...)
	} else {
		t.Skipf(format, args...)
	}
}

// NeedsOwnNetwork is for a test whose nodes use multicast or listen on all interfaces. It ends the
// test as Lacks does, unless .ci/offline keeps the process away from the machine's network.
func NeedsOwnNetwork(t testing.TB) {
	t.Helper()
	if os.Getenv("TEST_OWN_NETWORK") == "" {
		Lacks(t, "its nodes would reach the real network: run make test, or go test -exec with .ci/offline")
	}
}
