package archive

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestAnExportKeepsDisappearingMessagesOnlyIfAsked(t *testing.T) {
	for name, content := range map[string]string{"a.txt": "alert(1)", "a.json": `{"index":1}`} {
		for _, keep := range []bool{false, true} {
			t.Run(fmt.Sprint(name, keep), func(t *testing.T) {
				s, home := exporting(t, locale.English)
				s.dialogs.Node = fakenode.WithTimers{Node: s.Node}
				s.Node.Mu.Lock()
				s.Node.Messages["b"][1].Timer = time.Hour // a later message quotes it
				s.Node.Messages["b"][3].Timer = time.Hour // has a file
				s.Node.Mu.Unlock()
				sheetstest.OnTop[*kit.Entry](s)[0].SetText(name)
				if keep {
					sheetstest.OnTop[*kit.Dropdown](s)[2].SetSelected(phrase.TimerExportKeep)
				}
				text := s.saved(filepath.Join(home, name))
				files, _ := filepath.Glob(filepath.Join(home, "*_files", "*"))
				if strings.Contains(text, content) != keep || (len(files) > 0) != keep {
					t.Errorf("the files are %q, and the export is:\n%s", files, text)
				}
			})
		}
	}
}
