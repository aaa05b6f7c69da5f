package sheets_test

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestANameIsCheckedBeforeItIsSaved(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	s.Host.AskName("Name", "", "Ana", s.Node.SetUsername)
	field := sheetstest.OnTop[*kit.Entry](s)[0]
	for name, told := range map[string]string{" ": phrase.NameNeeded, "A\u202eb": phrase.NameOdd} {
		field.SetText(name)
		if s.Press(phrase.Save); !s.Reads(told) {
			t.Errorf("of %q the sheet says %q", name, s.Words())
		}
	}
	field.SetText(" Ana Maria ")
	s.Press(phrase.Save)
	s.Until("the sheet is gone", func() bool { return !s.SheetOpen() })
	s.WaitForCalls(s.Node, "username", "username Ana Maria")
}

func TestWatchMembersStopsWhenSheetCloses(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	looks := 0
	s.Host.WatchMembers(s.Host.Confirm("Sure?", "", "Yes", func(*kit.Sheet) {}), func() { looks++ })
	s.Host.MembersChanged()
	s.Press(phrase.Cancel)
	if s.Host.MembersChanged(); looks != 1 {
		t.Errorf("the sheet looked %d times, want once", looks)
	}
}

func TestAnErrorDisappearsWhenAFieldChanges(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	s.Host.Show(s.Host.Actions().RenameForm(&chat.Room{}))
	s.Press(phrase.Save)
	s.Until("the name is refused", func() bool { return s.Reads(phrase.NameNeeded) })
	if sheetstest.OnTop[*kit.Entry](s)[0].SetText("Choir"); s.Reads(phrase.NameNeeded) {
		t.Errorf("the sheet still says %q", s.Words())
	}
}
