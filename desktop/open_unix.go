//go:build !windows

package desktop

import (
	"context"
	"errors"
	"net/url"
	"os/exec"
	"path/filepath"
	"runtime"
	"time"

	"github.com/godbus/dbus/v5"
)

const (
	managerName    = "org.freedesktop.FileManager1"
	managerPath    = "/org/freedesktop/FileManager1"
	managerTimeout = 10 * time.Second // allows time for the file manager to start
)

func openFile(ctx context.Context, path string) error {
	if runtime.GOOS == "darwin" {
		return launch(ctx, exec.Command("/usr/bin/open", path))
	}
	return launch(ctx, exec.Command("xdg-open", path))
}

func showInFolder(ctx context.Context, path string) error {
	if runtime.GOOS == "darwin" {
		return launch(ctx, exec.Command("/usr/bin/open", "-R", path))
	}
	if err := showItem(ctx, path); err != nil {
		return openFile(ctx, filepath.Dir(path)) // open the folder without selecting the file
	}
	return nil
}

// showItem asks the file manager on the session bus to select a file.
func showItem(ctx context.Context, path string) error {
	address := busAddress()
	if address == "" {
		return errors.ErrUnsupported
	}
	ctx, cancel := context.WithTimeout(ctx, managerTimeout)
	defer cancel()
	conn, err := dbus.Connect(address, dbus.WithContext(ctx))
	if err != nil {
		return err
	}
	defer conn.Close()
	uri := url.URL{Scheme: "file", Path: path}
	const noStartupID = ""
	manager := conn.Object(managerName, managerPath)
	return manager.CallWithContext(ctx, managerName+".ShowItems", 0, []string{uri.String()}, noStartupID).Err
}
