package ui

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// gallery is a node with one room. All its files have the same bytes.
type gallery struct {
	*fakenode.Node
	file []byte
}

func (g *gallery) ReadFile(ctx context.Context, room, id string, w io.Writer) error {
	p, _ := g.Page(ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
	if len(p.Messages) == 1 && p.Messages[0].File != nil && p.Messages[0].File.Name == "unwritable" {
		return &os.PathError{Op: "write", Path: "unwritable", Err: os.ErrClosed}
	}
	_, err := w.Write(g.file)
	return err
}

// AddFile takes a file called "slow" until it is stopped, and cannot clean one called "cut".
func (g *gallery) AddFile(ctx context.Context, name string, file io.Reader, o chat.FileOptions) (string, error) {
	id, err := g.Node.AddFile(ctx, fmt.Sprint(name, " ", o.KeepMetadata), file, o)
	if name == "cut" {
		*o.Uncleaned = chat.UncleanedDamaged
	}
	if name == "slow" {
		<-ctx.Done()
		err = g.Do("stopped", func() {})
	}
	return id, err
}

// Send refuses a file called "busy" until it has been added a second time.
func (g *gallery) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	if strings.HasPrefix(d.File, "busy") && len(g.CallsWithPrefix("add file busy")) < 2 {
		return chat.Sent{}, chat.Errorf(chat.CodeBusy, "Too many files are being downloaded.")
	}
	return g.Node.Send(ctx, d)
}

// inGallery is a window with so many messages, of which some have a file.
func inGallery(t *testing.T, count int, file []byte, files map[int]chat.File) (*fakenode.Node, *stage) {
	t.Helper()
	n := fakenode.New()
	fakenode.Lobby(n, count)
	for i, f := range files {
		n.Messages[n.State.Rooms[0].ID][i].File = &f
	}
	s := newStage(t, &gallery{n, file})
	s.Until("the messages", func() bool { return len(s.win.room.List.Rows) > 0 })
	return n, s
}

func tempFile(t *testing.T, name string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte("at eight"), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func (s *stage) untilAttached(files int) *files.SendSheet {
	s.t.Helper()
	s.Until("the files in the sheet", func() bool { return s.win.uploads.Sending != nil && len(s.win.uploads.Sending.Files) == files })
	return s.win.uploads.Sending
}

func TestDroppedAndPastedFilesShareOneAttachSheet(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	test.Type(s.win.room.Editor.Field, "look")
	s.win.uploads.Dropped(fyne.Position{}, []fyne.URI{storage.NewFileURI(tempFile(t, "a.txt")), storage.NewFileURI(t.TempDir()), storage.NewFileURI(tempFile(t, "b.txt"))})
	sheet := s.untilAttached(2)
	if !strings.Contains(s.Words(), "is a folder, not a file. Send the files inside the folder") || sheet.Metadata.Visible() {
		t.Errorf("the sheet says %q", s.Words())
	}
	copied := photo(t, 90, 60)
	s.win.uploads.ReadClipboard = func() ([]string, []byte, error) { return nil, copied, nil }
	sheet.Caption.TypedShortcut(&fyne.ShortcutPaste{Clipboard: &kit.Clipboard{}})
	pasted := s.untilAttached(3).Files[2]
	s.Until("its preview", func() bool { p, _ := sheet.Previews.Get(pasted); return p != nil })
	test.Tap(sheetstest.OnTop[*kit.Button](s)[0]) // removes the first
	s.Press(phrase.FileAdd)
	for _, key := range []fyne.KeyName{fyne.KeyReturn, fyne.KeyEscape} { // these are for the chooser alone
		s.win.win.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: key})
	}
	test.Tap(sheet.Metadata)
	test.Type(sheet.Caption, "!")
	press(sheet.Caption, fyne.KeyReturn)
	s.Until("the sheet is gone", func() bool { return !s.win.covered() })
	s.WaitForCalls(n, "add file", "add file b.txt true", "add file "+pasted.Name+" true")
	s.WaitForCalls(n, "send", "send ", "send look!")
	if s.win.room.Editor.Field.Text != "" {
		t.Errorf("the composer still has %q", s.win.room.Editor.Field.Text)
	}
}

// untilPlaceholder waits for the row of an unsent file, and returns its key.
func (s *stage) untilPlaceholder(name string, fits func(*chat.File) bool) (key string) {
	s.t.Helper()
	s.Until("the placeholder of "+name, func() bool {
		for _, row := range s.win.shown.Rows {
			if row.File.Name == name && s.win.shown.Message(row.Key) == nil && fits(&row.File.File) {
				key = row.Key
			}
		}
		return key != ""
	})
	return key
}

func isNotSent(f *chat.File) bool  { return f.State == chat.FileFailed }
func isUploaded(f *chat.File) bool { return f.State == chat.FileComing && f.Here == f.Size }

func TestFailedUploadReopensForReviewAndCancelRestoresCaption(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	test.Type(s.win.room.Editor.Field, "look")
	gone := tempFile(t, "gone")
	s.win.uploads.AttachPaths([]string{gone, tempFile(t, "slow")})
	s.untilAttached(2)
	os.Remove(gone)
	s.Press(phrase.Send)
	failed := s.untilPlaceholder("gone", isNotSent)
	if s.SheetOpen() {
		t.Fatal("the dialog came back by itself, and would take what is being typed")
	}
	s.win.room.List.OnFile(failed)
	sheet := s.untilAttached(2)
	if !s.Reads("There is no file or directory") {
		t.Errorf("the dialog says %q", s.Words())
	}
	sheet.Remove(sheet.Files[0])
	s.Press(phrase.Send)
	s.win.room.List.OnFile(s.untilPlaceholder("slow", isUploaded))
	s.WaitForCalls(n, "stopped", "stopped")
	press(s.win.room.Editor.Field, fyne.KeyReturn)
	s.WaitForCalls(n, "send", "send look")
	if slices.ContainsFunc(s.win.shown.Messages, func(m chat.Message) bool { return m.File != nil }) {
		t.Error("the file was sent")
	}
}

func TestDamagedFileWarningHoldsBackWholeUploadBatch(t *testing.T) {
	n, s := inGallery(t, 3, nil, nil)
	s.win.uploads.AttachPaths([]string{tempFile(t, "whole"), tempFile(t, "cut")})
	s.untilAttached(2)
	s.Press(phrase.Send)
	s.win.room.List.OnFile(s.untilPlaceholder("cut", isNotSent))
	s.Until("the warning", func() bool { return strings.Contains(s.Words(), phrase.KeepsPlaceDamaged) })
	if sent := n.CallsWithPrefix("send"); len(sent) > 0 {
		t.Errorf("before the warning it sent %q", sent)
	}
	s.Press(phrase.Send)
	s.Until("the sheet is gone", func() bool { return !s.win.covered() })
	s.WaitForCalls(n, "send", "send ", "send ")
	s.WaitForCalls(n, "add file", "add file whole false", "add file cut false")
}

func TestCaptionIsSavedAsADraftUntilItsFileIsSent(t *testing.T) {
	_, s := inGallery(t, 3, nil, nil)
	var kept State
	s.win.session.source.KeepState = func(s State) { kept = s }
	isSaved := func() bool { return kept.Rooms[kept.Room].Draft == "look" }
	test.Type(s.win.room.Editor.Field, "look")
	s.win.uploads.AttachPaths([]string{tempFile(t, "cut")})
	s.untilAttached(1)
	s.Press(phrase.Send)
	held := s.untilPlaceholder("cut", isNotSent)
	s.Until("the caption is saved", isSaved)
	s.win.room.List.OnFile(held)
	s.untilAttached(1)
	s.Press(phrase.Send)
	s.Until("the caption is no draft any more", func() bool { return !isSaved() && len(s.win.session.files.Rooms()) == 0 })
}

// clickFile clicks on the file of a message in view.
func (s *stage) clickFile(id string) {
	l := s.win.room.List
	shape := l.Shape(l.Find(id))
	l.Tapped(&fyne.PointEvent{Position: shape.FileCorner(l.Metrics).AddXY(5, 5+edges(l)[id]-shape.Height)})
}

func TestAClickFetchesCancelsRetriesOrSavesAFile(t *testing.T) {
	home := filepath.Dir(tempFile(t, "plan.txt"))
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	n, s := inGallery(t, 4, []byte("at nine"), map[int]chat.File{
		0: {Name: "a", State: chat.FileElsewhere}, 1: {Name: "b", State: chat.FileComing, Arriving: true, Here: 1500, Size: 177_000},
		2: {Name: "c", State: chat.FileFailed, Failure: chat.FileDiskFull}, 3: {Name: "../plan.txt", State: chat.FileHere},
	})
	for _, want := range []string{"1.5 kB / 177 kB", phrase.FileDiskFull} {
		if !slices.ContainsFunc(s.win.Words(), func(w Word) bool { return w.Text == want }) {
			t.Errorf("no row says %q", want)
		}
	}
	s.clickFile("m/0")
	s.WaitForCalls(n, "fetch file", "fetch file lobby m/0")
	s.clickFile("m/1")
	s.WaitForCalls(n, "cancel file", "cancel file lobby m/1")
	s.clickFile("m/2")
	s.WaitForCalls(n, "fetch file", "fetch file lobby m/0", "fetch file lobby m/2")
	s.clickFile("m/3")
	s.Until("it is saved", s.win.notice.Root.Visible)
	if got, err := os.ReadFile(filepath.Join(home, "plan (1).txt")); string(got) != "at nine" {
		t.Errorf("saved %q, %v", got, err)
	}
	for _, name := range []string{"plan\u202efdp.exe", "plan.pdf" + strings.Repeat(" ", 150) + ".exe"} {
		if got := files.FitFileName(name, 200); !strings.HasSuffix(got, ".exe") || strings.Contains(got, "\u202e") || len(got) > 99 {
			t.Errorf("%q is shown as %q", name, got)
		}
	}
}
