package archive

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// importer takes any stream, and refuses the archive called "full".
type importer struct {
	Node
	streams chan string
}

func (n importer) Import(_ context.Context, name string, file io.Reader) (chat.Room, uint64, error) {
	if name == "full" {
		return chat.Room{}, 0, chat.Errorf(chat.CodeDisk, "The disk is full.")
	}
	b, err := io.ReadAll(file)
	n.streams <- string(b)
	return chat.Room{ID: name, Name: name}, 2, err
}

// dropping opens the import, and drops a folder with the files on the window.
func dropping(t *testing.T, lang locale.Language, files map[string]string) (s *stage, streams chan string) {
	t.Helper()
	node, s := open(t, lang)
	dir, streams := t.TempDir(), make(chan string, len(files))
	for name, content := range files {
		name = filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s.dialogs.Node, s.dialogs.OnEnter = importer{node, streams}, func(chat.Room) {}
	passed := 0
	drop := s.dialogs.OnDropped(func(fyne.Position, []fyne.URI) { passed++ })
	drop(fyne.Position{}, []fyne.URI{storage.NewFileURI(dir)})
	s.dialogs.AskImport()
	if drop(fyne.Position{}, []fyne.URI{storage.NewFileURI(dir)}); passed != 1 {
		t.Fatalf("%d drops went past the import, want only the one before it was open", passed)
	}
	return s, streams
}

func TestImportAsksAboutAmbiguousDateAndReportsMissingFiles(t *testing.T) {
	for lang, want := range map[locale.Language][3]string{
		locale.English:    {"Which day is 03/04/2023?", "4 March 2023", "1 conversation was imported. 2 messages are new. 1 file is missing from the export."},
		locale.Portuguese: {"Que dia é 03/04/2023?", "4 de março de 2023", "1 conversa foi importada. 2 mensagens são novas. Falta 1 arquivo na exportação."},
	} {
		t.Run(string(lang), func(t *testing.T) {
			s, streams := dropping(t, lang, map[string]string{"_chat.txt": "03/04/2023, 10:00 - Ana: hi\n03/04/2023, 10:01 - Bob: <Media omitted>\n"})
			s.Until("the question", func() bool { return s.Reads(want[0]) })
			if n := len(s.Host.Win.Canvas().Overlays().List()); n != 1 {
				t.Errorf("%d sheets lie on each other", n)
			}
			days := s.Selects()[0]
			if days.SetSelectedIndex(1); !strings.HasSuffix(days.Selected, want[1]) || len(streams) > 0 {
				t.Fatalf("the second answer is %q, and %d imports came before it", days.Selected, len(streams))
			}
			s.Press(kit.Tr(phrase.ImportDo))
			s.Until("the result", func() bool { return s.Reads(kit.Tr(phrase.ImportMade)) && s.Reads(want[2]) })
			if stream := <-streams; !strings.Contains(stream, fmt.Sprint(time.Date(2023, 3, 4, 10, 0, 0, 0, time.Local).Unix())) {
				t.Error(stream)
			}
		})
	}
}

func TestAnImportSaysWhyItRefusesOrStops(t *testing.T) {
	const day = `[{"user": "U1", "text": "hi", "ts": "1700000000.000100"}]`
	t.Run("no export", func(t *testing.T) {
		s, _ := dropping(t, locale.Portuguese, map[string]string{"a.json": `{"name": "not a chat"}`})
		s.Until("the formats", func() bool { return s.Reads("É possível importar: a exportação em texto do WhatsApp") })
	})
	t.Run("a full disk", func(t *testing.T) {
		s, _ := dropping(t, locale.English, map[string]string{"a/2023-11-14.json": day, "full/2023-11-14.json": day})
		s.Until("the part", func() bool {
			return s.Reads(phrase.ImportPart) && s.Reads("1 conversation was imported.") && s.Reads("The disk is full.")
		})
	})
}
