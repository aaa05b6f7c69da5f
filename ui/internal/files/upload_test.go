package files

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

func TestAFileWaitsForAMemberOnlyWhileNoneSendsIt(t *testing.T) {
	for _, arriving := range []bool{false, true} {
		status := FileStatus(&chat.File{State: chat.FileComing, Size: 9000, Arriving: arriving})
		if strings.Contains(status, kit.Tr(phrase.FileAwaited)) == arriving {
			t.Errorf("arriving is %t, and the row says %q", arriving, status)
		}
	}
}
