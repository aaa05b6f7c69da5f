//go:build unix

package browser

import (
	"context"
	"errors"
	"runtime"
	"syscall"
)

func openDefault(ctx context.Context, link string, getenv func(string) (string, bool)) error {
	if runtime.GOOS == "darwin" {
		return start(ctx, []string{"/usr/bin/open", link})
	}
	x11, _ := getenv("DISPLAY")
	wayland, _ := getenv("WAYLAND_DISPLAY")
	if x11 == "" && wayland == "" { // xdg-open would take a text browser, which cannot run the page
		return errors.New("there is no desktop")
	}
	return start(ctx, []string{"xdg-open", link})
}

// detached returns process attributes that keep Ctrl+C in the terminal from reaching the browser.
func detached() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }
