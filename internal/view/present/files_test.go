package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestAFileWaitsForAMemberOnlyWhileNoneSendsIt(t *testing.T) {
	for _, arriving := range []bool{false, true} {
		status := FileStatus(locale.English, &chat.File{State: chat.FileComing, Size: 9000, Here: 262, Arriving: arriving})
		if strings.Contains(status, phrase.FileAwaited) == arriving {
			t.Errorf("arriving is %t, and the row says %q", arriving, status)
		}
	}
}
