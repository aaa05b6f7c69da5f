package archive

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat/folder"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestAnExportOfSomeDaysLeavesOutOlderMessagesAndTheirFiles(t *testing.T) {
	s, home := exporting(t, locale.English)
	s.Node.Mu.Lock()
	for i := range s.Node.Messages["b"] {
		s.Node.Messages["b"][i].Time = s.Host.Calls.Now().AddDate(0, 0, 10*(i-4))
	}
	s.Node.Mu.Unlock()
	days := sheetstest.OnTop[*kit.Dropdown](s)[1]
	days.SetSelected(phrase.ExportSinceDay)
	if s.Press(phrase.Cancel); days.Selected != phrase.ExportAllDays {
		t.Errorf("without a day the choice is %q", days.Selected)
	}
	days.SetSelected(phrase.ExportWeek)
	path := filepath.Join(home, "week.html")
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(path)
	if page := s.saved(path); !strings.Contains(page, "see you there") || strings.Contains(page, "alert") || strings.Contains(page, "b.png") {
		t.Errorf("the page is %s", page)
	}
	if _, err := os.Stat(folder.Beside(path)); err == nil {
		t.Error("an older file was saved")
	}
}
