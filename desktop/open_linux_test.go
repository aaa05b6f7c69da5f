package desktop

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/godbus/dbus/v5"

	"tertulia/desktop/desktoptest"
)

// standInOpener leaves only an xdg-open of the test in the path. It ends with a status, and notes its arguments.
func standInOpener(t *testing.T, status string) (opened func() string) {
	dir := t.TempDir()
	script := "#!/bin/sh\nprintf '<%s>' \"$@\" >>\"$0.log\"\nexit " + status
	if err := os.WriteFile(filepath.Join(dir, "xdg-open"), []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
	return func() string {
		log, _ := os.ReadFile(filepath.Join(dir, "xdg-open.log"))
		return string(log)
	}
}

func TestOpenFilePassesAbsolutePathAsOneArgumentAndReportsFailure(t *testing.T) {
	dir, name := t.TempDir(), `-a 'b' $HOME; "c" #%41.pdf`
	t.Chdir(dir)
	opened := standInOpener(t, "0")
	if err := OpenFile(t.Context(), name); err != nil || opened() != "<"+dir+"/"+name+">" {
		t.Errorf("it got %s: %v", opened(), err)
	}
	if standInOpener(t, "3"); OpenFile(t.Context(), name) == nil {
		t.Error("an opener that failed is no error")
	}
	if t.Setenv("PATH", dir); OpenFile(t.Context(), name) == nil {
		t.Error("a missing opener is no error")
	}
}

func TestTheFileManagerSelectsAFileOrElseItsFolderOpens(t *testing.T) {
	t.Setenv("DBUS_SESSION_BUS_ADDRESS", desktoptest.StartBus(t))
	opened := standInOpener(t, "0")
	if err := ShowInFolder(t.Context(), "/a b/c#%.pdf"); err != nil || opened() != "</a b>" {
		t.Errorf("without a file manager the opener got %s: %v", opened(), err)
	}
	conn, err := dbus.Connect(busAddress())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	asked := make(chan []string, 1)
	show := func(uris []string, _ string) *dbus.Error { asked <- uris; return nil }
	_, err = conn.RequestName(managerName, 0)
	if err := errors.Join(err, conn.ExportMethodTable(map[string]any{"ShowItems": show}, managerPath, managerName)); err != nil {
		t.Fatal(err)
	}
	if err := ShowInFolder(t.Context(), "/a b/c#%.pdf"); err != nil || opened() != "</a b>" {
		t.Fatalf("with a file manager the opener got %s: %v", opened(), err)
	}
	if got := <-asked; !slices.Equal(got, []string{"file:///a%20b/c%23%25.pdf"}) {
		t.Errorf("the file manager got %q", got)
	}
}
