package folder

import (
	"context"
	"io"
	"path/filepath"
	"testing"

	"tertulia/chat"
	"tertulia/internal/file/savefile/savefiletest"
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

func TestSaveSanitizesFileNamesAndMarksFilesAsDownloaded(t *testing.T) {
	dir := t.TempDir()
	if saved, _, err := Save(t.Context(), oneFile("../a:b.lnk"), "lobby", false, dir); saved != 1 || err != nil {
		t.Fatalf("Save = %d, %v", saved, err)
	}
	savefiletest.WantMark(t, filepath.Join(dir, "ana-1_..-a_b.lnk.download"))
}

// deleting is a node at which the message "deleted" was deleted during an export.
type deleting struct{ oneFile }

func (n deleting) ReadFile(ctx context.Context, room, id string, w io.Writer) error {
	if id == "deleted" {
		return chat.ErrDeleted
	}
	return n.oneFile.ReadFile(ctx, room, id, w)
}

func TestListSaveCountsAbsentAndDeletedFilesAsMissing(t *testing.T) {
	var list List
	here := &chat.File{Name: "plan.txt", State: chat.FileHere}
	for _, m := range []chat.Message{
		{ID: "text"}, {ID: "absent", File: &chat.File{}}, {ID: "deleted", File: here}, {ID: "here", File: here}, {ID: "edit", Kind: chat.KindEdited, File: here},
	} {
		list.Add(&m)
	}
	if saved, missing, err := list.Save(t.Context(), deleting{}, t.TempDir()); saved != 1 || missing != 2 || err != nil {
		t.Errorf("Save = %d, %d, %v", saved, missing, err)
	}
}
