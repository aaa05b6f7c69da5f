package clipboard

import (
	"errors"
	"fmt"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"

	"tertulia/desktop/clipboard/internal/winform"
)

// Windows clipboard formats.
const (
	formatDIB   = 8  // CF_DIB
	formatFiles = 15 // CF_HDROP
	formatDIBV5 = 17 // CF_DIBV5
)

// Opening the clipboard is retried, because another program may briefly hold it.
const (
	openTries = 20
	openPause = 25 * time.Millisecond
)

var (
	user32         = windows.NewLazySystemDLL("user32.dll")
	openClipboard  = user32.NewProc("OpenClipboard")
	closeClipboard = user32.NewProc("CloseClipboard")
	getData        = user32.NewProc("GetClipboardData")
	registerFormat = user32.NewProc("RegisterClipboardFormatW")

	kernel32     = windows.NewLazySystemDLL("kernel32.dll")
	globalSize   = kernel32.NewProc("GlobalSize")
	globalLock   = kernel32.NewProc("GlobalLock")
	globalUnlock = kernel32.NewProc("GlobalUnlock")
	moveMemory   = kernel32.NewProc("RtlMoveMemory")
)

// Paste returns the file paths on the clipboard or, failing that, the picture. Both are nil if it holds
// neither. Paste must not be called on the GUI goroutine, which may have to serve the request.
func Paste() (paths []string, picture []byte, err error) {
	formatPNG, _, _ := registerFormat.Call(uintptr(unsafe.Pointer(windows.StringToUTF16Ptr("PNG"))))
	format, data, err := readFirst(formatFiles, formatPNG, formatDIBV5, formatDIB)
	switch {
	case data == nil:
		return nil, nil, err
	case format == formatFiles:
		return winform.Paths(data), nil, nil
	case format == formatPNG:
		return nil, winform.TrimPNG(data), nil
	}
	picture, err = winform.Picture(data)
	return nil, picture, err
}

// CopyPicture returns errors.ErrUnsupported. Pictures are copied under X11 only.
func CopyPicture([]byte) error { return errors.ErrUnsupported }

// readFirst returns the clipboard content in the first of the given formats that is available, or nil if none
// is.
func readFirst(formats ...uintptr) (format uintptr, data []byte, err error) {
	runtime.LockOSThread() // the thread that opens the clipboard must close it
	defer runtime.UnlockOSThread()
	if err := openWithRetries(); err != nil {
		return 0, nil, err
	}
	defer closeClipboard.Call() //nolint:errcheck // it is open
	for _, format := range formats {
		if memory, _, _ := getData.Call(format); memory != 0 {
			data, err := copyOf(memory)
			return format, data, err
		}
	}
	return 0, nil, nil
}

// openWithRetries opens the clipboard for the current thread, to which the caller must be locked.
func openWithRetries() error {
	for try := 1; ; try++ {
		opened, _, err := openClipboard.Call(0)
		if opened != 0 {
			return nil
		}
		if try == openTries {
			return fmt.Errorf("clipboard: open: %w", err)
		}
		time.Sleep(openPause)
	}
}

// copyOf returns the bytes of a block of global memory.
func copyOf(memory uintptr) ([]byte, error) {
	size, _, _ := globalSize.Call(memory)
	if size > maxBytes {
		return nil, errTooLarge
	}
	from, _, err := globalLock.Call(memory)
	if from == 0 {
		return nil, fmt.Errorf("clipboard: read: %w", err)
	}
	defer globalUnlock.Call(memory) //nolint:errcheck // it is locked
	data := make([]byte, size)
	moveMemory.Call(uintptr(unsafe.Pointer(unsafe.SliceData(data))), from, size) //nolint:errcheck // it returns nothing
	return data, nil
}
