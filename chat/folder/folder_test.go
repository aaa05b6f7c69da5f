package folder

import (
	"context"
	"io"
	"path/filepath"
	"testing"

	"tertulia/chat"
	"tertulia/internal/received/receivedtest"
)

// oneFile is a node with one message, whose file has this name.
type oneFile string

func (name oneFile) Page(context.Context, chat.PageQuery) (chat.Page, error) {
	return chat.Page{Messages: []chat.Message{{ID: "ana/1", State: chat.Final, File: &chat.File{Name: string(name), State: chat.FileHere}}}}, nil
}

func (oneFile) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	_, err := io.WriteString(w, "hello")
	return err
}

func TestTheFilesOfAnExportAreMarkedAndHaveSafeNames(t *testing.T) {
	dir := t.TempDir()
	if saved, _, err := Save(t.Context(), oneFile("../a:b.lnk"), "lobby", false, dir); saved != 1 || err != nil {
		t.Fatalf("Save = %d, %v", saved, err)
	}
	receivedtest.WantMark(t, filepath.Join(dir, "ana-1_..-a_b.lnk.download"))
}
