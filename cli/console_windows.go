package cli

import "golang.org/x/sys/windows"

// The console of Windows 10 shows colours and moves the cursor only for programs that ask for it.
func init() {
	for _, console := range []windows.Handle{windows.Stdout, windows.Stderr} {
		var mode uint32
		if windows.GetConsoleMode(console, &mode) == nil {
			_ = windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) // else it stays as it was
		}
	}
}
