package desktop

import (
	"context"
	"errors"
	"net/url"

	"github.com/godbus/dbus/v5"
)

const (
	portalName    = "org.freedesktop.portal.Desktop"
	portalPath    = "/org/freedesktop/portal/desktop"
	portalChooser = "org.freedesktop.portal.FileChooser"
	portalRequest = "org.freedesktop.portal.Request"
)

var errNoChooser = errors.New("desktop: no file chooser")

// ChooseFiles opens the desktop's native file dialog and returns the selected paths, or nil if the user
// cancels. It fails if the desktop has no such dialog.
func ChooseFiles(ctx context.Context, title string) ([]string, error) {
	address := busAddress()
	if address == "" {
		return nil, errNoChooser
	}
	conn, err := dbus.Connect(address, dbus.WithContext(ctx)) // closing the connection closes the dialog
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	signals := make(chan *dbus.Signal, 4)
	conn.Signal(signals)
	if err := conn.AddMatchSignal(dbus.WithMatchInterface(portalRequest)); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, 2*callTimeout) // allow time for the portal service to start
	defer cancel()
	var request dbus.ObjectPath
	options := map[string]dbus.Variant{"multiple": dbus.MakeVariant(true)}
	const noParentWindow = ""
	portal := conn.Object(portalName, portalPath)
	call := portal.CallWithContext(ctx, portalChooser+".OpenFile", 0, noParentWindow, title, options)
	if err := call.Store(&request); err != nil {
		return nil, err
	}
	for s := range signals {
		if s.Path == request {
			return chosenPaths(s)
		}
	}
	return nil, errNoChooser
}

// chosenPaths returns the local files in the portal's response, or nil if the user cancelled the dialog.
func chosenPaths(response *dbus.Signal) (paths []string, err error) {
	var code uint32 // 0 if files were selected
	var results map[string]dbus.Variant
	if err := dbus.Store(response.Body, &code, &results); err != nil {
		return nil, err
	}
	if code != 0 {
		return nil, nil
	}
	uris, _ := results["uris"].Value().([]string)
	for _, uri := range uris {
		if u, err := url.Parse(uri); err == nil && u.Scheme == "file" {
			paths = append(paths, u.Path)
		}
	}
	return paths, nil
}
