package systemd

import (
	"errors"
	"os"
)

// IsJournal always returns false on Windows.
func IsJournal(*os.File) bool { return false }

// HandBack does nothing on Windows.
func HandBack(string) error { return nil }

// Owner is not supported on Windows.
func Owner(string) (string, error) { return "", errors.ErrUnsupported }
