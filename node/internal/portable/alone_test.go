package portable_test

import (
	"fmt"
	"strings"
	"testing"

	"tertulia/chat"
	. "tertulia/node/internal/parttest"
	"tertulia/node/internal/portable"
	"tertulia/ordering"
)

func TestImportAcceptsExportAndRejectsTamperedText(t *testing.T) {
	from, to := New(t), New(t)
	from.Post(from.CreateRoom(ordering.Genesis{Name: "lobby"}), ordering.LineMessage, ordering.Payload{Text: "yes"})
	var file strings.Builder
	Check(t, portable.NewArchives(from.Env, from.Rooms, from.Cache, from.Host.Store.Drop).Export(t.Context(), "lobby", false, func(object []byte) error {
		_, err := fmt.Fprintf(&file, "%s\n", object)
		return err
	}))
	archives := portable.NewArchives(to.Env, to.Rooms, to.Cache, to.Host.Store.Drop)
	if r, added, err := archives.ImportFile(t.Context(), "", strings.NewReader(file.String())); err != nil || added != 2 || !r.IsArchive() {
		t.Fatalf("%d messages are imported: %v", added, err)
	}
	forged := strings.Replace(file.String(), `"yes"`, `"no"`, 1)
	if _, _, err := archives.ImportFile(t.Context(), "", strings.NewReader(forged)); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("a forged file: %v", err)
	}
}
