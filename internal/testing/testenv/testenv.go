// Package testenv skips or fails tests whose requirements the machine does not meet. It does not depend on
// the rest of the program, and only tests import it.
package testenv

import (
	"os"
	"testing"
)

// Lacks skips a test because a requirement, such as root access or a tool, is missing. If the environment
// variable CI is set, the test fails instead, because CI must run every test.
func Lacks(t testing.TB, format string, args ...any) {
	t.Helper()
	if os.Getenv("CI") != "" {
		t.Fatalf("CI skips no test: "+format, args...)
	} else {
		t.Skipf(format, args...)
	}
}

// NeedsOwnNetwork calls [Lacks] unless .ci/offline has isolated the process from the machine's network. Call
// it in tests whose nodes use multicast or listen on all interfaces.
func NeedsOwnNetwork(t testing.TB) {
	t.Helper()
	if os.Getenv("TEST_OWN_NETWORK") == "" {
		Lacks(t, "its nodes would reach the real network: run make test, or go test -exec with .ci/offline")
	}
}
