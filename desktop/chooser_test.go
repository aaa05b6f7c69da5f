package desktop

import (
	"errors"
	"slices"
	"testing"

	"github.com/godbus/dbus/v5"

	"tertulia/desktop/desktoptest"
)

func TestChooseFilesReturnsPathsSelectedInDesktopPortal(t *testing.T) {
	t.Setenv("DBUS_SESSION_BUS_ADDRESS", desktoptest.StartBus(t))
	conn, err := dbus.Connect(busAddress())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	open := func(_, _ string, _ map[string]dbus.Variant) (dbus.ObjectPath, *dbus.Error) {
		uris := map[string]dbus.Variant{"uris": dbus.MakeVariant([]string{"file:///a%20b", "file:///c+d"})}
		if err := conn.Emit("/request", portalRequest+".Response", uint32(0), uris); err != nil {
			return "", dbus.MakeFailedError(err)
		}
		return "/request", nil
	}
	_, err = conn.RequestName(portalName, 0)
	if err := errors.Join(err, conn.ExportMethodTable(map[string]any{"OpenFile": open}, portalPath, portalChooser)); err != nil {
		t.Fatal(err)
	}
	if got, err := ChooseFiles(t.Context(), ""); !slices.Equal(got, []string{"/a b", "/c+d"}) {
		t.Errorf("chosen: %q, %v", got, err)
	}
}
