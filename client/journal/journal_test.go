package journal

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
)

func draft(id string) chat.Draft { return chat.Draft{Room: "r", ClientID: id, Text: "said " + id} }

func opened(t *testing.T, dir string) *Journal {
	t.Helper()
	j, err := Open(dir, "ana")
	if err != nil {
		t.Fatal(err)
	}
	return j
}

func ids(j *Journal) string {
	var list []string
	for _, d := range j.Drafts() {
		list = append(list, d.ClientID)
	}
	return strings.Join(list, " ")
}

func files(t *testing.T, dir string) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil {
		t.Fatal(err)
	}
	return paths
}

func TestOpenAdoptsDraftsFromJournalsOfDeadClients(t *testing.T) {
	dir := t.TempDir()
	one, two := opened(t, dir), opened(t, dir)
	for _, err := range []error{one.Add(draft("a"), draft("b")), one.Done(draft("a")), one.Add(draft("b"), draft("c")), two.Add(draft("d")), one.Sync()} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if three := opened(t, dir); ids(three) != "" {
		t.Errorf("it took %q from clients that run", ids(three))
	}
	// The end of the process releases the lock, and may cut the last line short.
	if _, err := one.file.WriteAt([]byte(`{"Room":"r","Cli`), one.size); err != nil {
		t.Fatal(err)
	}
	one.file.Close()
	two.file.Close()
	next := opened(t, dir)
	if ids(next) != "b c d" || next.Drafts()[0].Text != "said b" {
		t.Errorf("it took over %+v", next.Drafts())
	}
	if left := files(t, dir); len(left) != 1 {
		t.Errorf("files that are left: %q", left)
	}
	for _, id := range []string{"b", "c", "d"} {
		if err := next.Done(draft(id)); err != nil {
			t.Fatal(err)
		}
	}
	if next.Close(); len(files(t, dir)) != 0 {
		t.Errorf("with nothing to keep there is %q", files(t, dir))
	}
}

func TestJournalFileHasMode0600AndLimitsNumberOfDrafts(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "attached")
	j := opened(t, dir)
	defer j.Close()
	many := make([]chat.Draft, MaxDrafts)
	for i := range many {
		many[i] = draft(string(rune(0x10000 + i)))
	}
	if err := j.Add(many...); err != nil {
		t.Fatal(err)
	}
	if err := j.Add(draft("one more")); !chat.Temporary(err) {
		t.Errorf("one too many: %v", err)
	}
	if info, err := os.Stat(files(t, dir)[0]); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
}
