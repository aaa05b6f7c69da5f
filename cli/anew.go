package cli

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"syscall"
)

// ErrStartAnew says that the program is to start once more, with the backup that was
// restored.
var ErrStartAnew = errors.New("cli: to be started anew")

// startAnew starts the program as it was started, in place of this process where the
// system can do that: a process can open one window.
func startAnew() error {
	own, err := os.Executable()
	if err != nil {
		return err
	}
	args := slices.DeleteFunc(slices.Clone(os.Args), func(arg string) bool { return arg == "--tray" }) // the person waits for the window
	if runtime.GOOS == "windows" {
		return exec.Command(own, args[1:]...).Start()
	}
	return syscall.Exec(own, args, os.Environ())
}
