package backup

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/storage/files"
)

func TestBackupOmitsCarriedFiles(t *testing.T) {
	dir := t.TempDir()
	store, err := files.Open(filepath.Join(dir, files.Dir))
	if err != nil {
		t.Fatal(err)
	}
	kept, _, _, keptErr := store.Add(strings.NewReader("kept"))
	carried, _, _, carriedErr := store.Add(strings.NewReader("carried"))
	var written bytes.Buffer
	a := archive{tar.NewWriter(&written)}
	if err := errors.Join(keptErr, carriedErr, store.Carry(carried), a.addAttachments(t.Context(), dir), a.Close()); err != nil {
		t.Fatal(err)
	}
	r := tar.NewReader(&written)
	if h, err := r.Next(); err != nil || h.Name != files.Dir+"/"+kept.String() {
		t.Errorf("the first entry is %+v, %v", h, err)
	}
	if h, err := r.Next(); !errors.Is(err, io.EOF) {
		t.Errorf("the second entry is %+v, %v", h, err)
	}
}
