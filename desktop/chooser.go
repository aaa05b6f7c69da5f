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
	ctx, cancel := context.WithTimeout(ctx, 2*callWait) // allow time for the portal service to start
	defer cancel()
	var request dbus.ObjectPath
	options := map[string]dbus.Variant{"multiple": dbus.MakeVariant(true)}
	if err := conn.Object(portalName, portalPath).CallWithContext(ctx, portalChooser+".OpenFile", 0, "", title, options).Store(&request); err != nil {
		return nil, err
	}
	for s := range signals {
		if s.Path == request {
			return chosen(s)
		}
	}
	return nil, errNoChooser
}

func chosen(response *dbus.Signal) (paths []string, err error) {
	var ending uint32 // response code; 0 if files were selected
	var results map[string]dbus.Variant
	if err := dbus.Store(response.Body, &ending, &results); err != nil || ending != 0 {
		return nil, err
	}
	uris, _ := results["uris"].Value().([]string)
	for _, uri := range uris {
		if u, err := url.Parse(uri); err == nil && u.Scheme == "file" {
			paths = append(paths, u.Path)
		}
	}
	return paths, nil
}
