package cli

import "golang.org/x/sys/windows"

// The Windows 10 console interprets ANSI escape sequences only if the program enables them.
func init() {
	for _, console := range []windows.Handle{windows.Stdout, windows.Stderr} {
		var mode uint32
		if windows.GetConsoleMode(console, &mode) == nil {
			_ = windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) // best effort
		}
	}
}
