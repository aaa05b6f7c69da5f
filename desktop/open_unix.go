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
	managerName = "org.freedesktop.FileManager1"
	managerPath = "/org/freedesktop/FileManager1"
	managerWait = 10 * time.Second // allows time for the file manager to start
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
	if showItem(ctx, path) == nil {
		return nil
	}
	return openFile(ctx, filepath.Dir(path))
}

// showItem asks the file manager on the session bus to select a file.
func showItem(ctx context.Context, path string) error {
	address := busAddress()
	if address == "" {
		return errors.ErrUnsupported
	}
	ctx, cancel := context.WithTimeout(ctx, managerWait)
	defer cancel()
	conn, err := dbus.Connect(address, dbus.WithContext(ctx))
	if err != nil {
		return err
	}
	defer conn.Close()
	uri := url.URL{Scheme: "file", Path: path}
	return conn.Object(managerName, managerPath).CallWithContext(ctx, managerName+".ShowItems", 0, []string{uri.String()}, "").Err
}
