package browser

import (
	"context"
	"syscall"

	"golang.org/x/sys/windows"
)

func openDefault(_ context.Context, link string, _ func(string) (string, bool)) error {
	target, err := windows.UTF16PtrFromString(link)
	if err != nil {
		return err
	}
	// Like clicking a link; no command line is parsed.
	return windows.ShellExecute(0, nil, target, nil, nil, windows.SW_SHOWNORMAL)
}

// detached returns process attributes that keep Ctrl+C in the terminal from reaching the browser.
func detached() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
}
