package use

import (
	"context"
	"io"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"syscall"
	"time"

	"golang.org/x/term"

	"tertulia/cli/internal/command"
	"tertulia/client/terminal"
)

// sizeChanged is SIGWINCH, a name that package syscall lacks on Windows.
const sizeChanged = syscall.Signal(28)

// sizePause is the interval for polling the console's size on Windows.
const sizePause = 200 * time.Millisecond

// console returns the interactive terminal. It returns nil if stdin or stdout is not a terminal, or if TERM
// is "dumb".
func console(env command.Env) *terminal.Console {
	in, _ := env.In.(*os.File)
	out, _ := env.Out.(*os.File)
	if !command.IsTerminal(env.In) || !command.IsTerminal(env.Out) || os.Getenv("TERM") == "dumb" {
		return nil
	}
	size := func() (columns, rows int) {
		columns, rows, err := term.GetSize(int(out.Fd()))
		if err != nil || columns == 0 || rows == 0 {
			return 80, 24
		}
		return columns, rows
	}
	resized := make(chan os.Signal, 1)
	return &terminal.Console{
		Raw: func() (func(), error) {
			before, err := term.MakeRaw(int(in.Fd()))
			if err != nil {
				return nil, err
			}
			stop := watchSize(runtime.GOOS, size, resized)
			return func() {
				stop()
				term.Restore(int(in.Fd()), before) //nolint:errcheck // nothing else can be tried
			}, nil
		},
		Size:    size,
		Resized: resized,
	}
}

// watchSize signals resized whenever the terminal's size changes, until stop is called. On Windows it polls,
// because there is no SIGWINCH and resize events are lost when input is read as text.
func watchSize(system string, size func() (columns, rows int), resized chan<- os.Signal) (stop func()) {
	if system != "windows" {
		signal.Notify(resized, sizeChanged)
		return func() { signal.Stop(resized) }
	}
	ctx, cancel := context.WithCancel(context.Background())
	var polling sync.WaitGroup
	columns, rows := size()
	polling.Go(func() {
		for tick := time.Tick(sizePause); ; {
			select {
			case <-ctx.Done():
				return
			case <-tick:
			}
			if c, r := size(); c != columns || r != rows {
				columns, rows = c, r
				select {
				case resized <- sizeChanged:
				default: // a signal is already pending
				}
			}
		}
	})
	return func() {
		cancel()
		polling.Wait()
	}
}

// terminalWidth returns the number of columns of w, or 0 when w is no terminal.
func terminalWidth(w io.Writer) int {
	file, ok := w.(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0
	}
	return width
}

// useColour reports whether to colour an output whose [terminalWidth] is width.
func useColour(width int) bool { return width > 0 && os.Getenv("NO_COLOR") == "" }
