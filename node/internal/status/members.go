package status

import (
	"errors"
	"strings"

	"tertulia/chat"
)

// InWords is an error as people read it.
func InWords(err error) string {
	if e, ok := errors.AsType[*chat.Error](err); ok {
		return strings.TrimSpace(e.Message + " " + e.Hint)
	}
	return err.Error()
}
