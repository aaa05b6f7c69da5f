package systemd

import (
	"errors"
	"os"
)

// IsJournal reports whether what is written to f goes to the journal: there is none.
func IsJournal(*os.File) bool { return false }

// HandBack does nothing: there is no service.
func HandBack(string) error { return nil }

// Owner is not known here.
func Owner(string) (string, error) { return "", errors.ErrUnsupported }
