package shell

import (
	"errors"
	"fmt"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/windows"

	"tertulia/desktop"
)

// The tray library makes the icon with these values. A test compares them with its source.
const (
	trayClass   = "SystrayClass"
	trayIconID  = 100
	trayMessage = 0x0400 + 1 // WM_USER + 1
)

// From shellapi.h and winuser.h.
const (
	nimModify           = 1
	nifInfo             = 0x10
	ninBalloonUserClick = 0x0405
	gwlpWndProc         = ^uintptr(3) // -4
)

var (
	user32           = windows.NewLazySystemDLL("user32.dll")
	findWindowEx     = user32.NewProc("FindWindowExW")
	getWindowLongPtr = user32.NewProc("GetWindowLongPtrW")
	setWindowLongPtr = user32.NewProc("SetWindowLongPtrW")
	callWindowProc   = user32.NewProc("CallWindowProcW")
	shellNotifyIcon  = windows.NewLazySystemDLL("shell32.dll").NewProc("Shell_NotifyIconW")
)

// notifyIconData is NOTIFYICONDATAW.
type notifyIconData struct {
	size             uint32
	window           uintptr
	id, flags        uint32
	callbackMessage  uint32
	icon             uintptr
	tip              [128]uint16
	state, stateMask uint32
	text             [256]uint16
	version          uint32
	title            [64]uint16
	infoFlags        uint32
	guid             windows.GUID
	balloonIcon      uintptr
}

// balloon is the notification of the icon in the tray, which Windows 10 and 11 show as a toast. Its
// title and text are plain strings. An icon has one balloon, so a click opens the room of the newest.
type balloon struct {
	onClick func(room string)

	window uintptr      // that owns the icon; 0 before the first notification
	room   atomic.Value // string, of the newest notification
}

// show shows n, or removes the balloon if n has no text and is about its room. It may wait for Explorer.
func (b *balloon) show(n desktop.Note) error {
	if n.Text == "" && b.room.Load() != n.Room {
		return nil
	}
	b.room.Store(n.Room)
	if b.window == 0 {
		if err := b.attach(); err != nil {
			return err
		}
	}
	data := notifyIconData{window: b.window, id: trayIconID, flags: nifInfo}
	data.size = uint32(unsafe.Sizeof(data))
	putText(data.title[:], n.Title)
	putText(data.text[:], n.Text)
	if ok, _, err := shellNotifyIcon.Call(nimModify, uintptr(unsafe.Pointer(&data))); ok == 0 {
		return fmt.Errorf("shell: Shell_NotifyIcon: %w", err)
	}
	return nil
}

// attach finds the window of the icon, and looks at its messages before the tray library does.
func (b *balloon) attach() error {
	window := trayWindow()
	if window == 0 {
		return errors.New("shell: no icon in the tray")
	}
	if err := setWindowLongPtr.Find(); err != nil { // 32-bit Windows lacks it
		return err
	}
	library, _, _ := getWindowLongPtr.Call(window, gwlpWndProc)
	own := windows.NewCallback(func(window, message, wParam, lParam uintptr) uintptr {
		if uint32(message) == trayMessage && lParam == ninBalloonUserClick {
			b.onClick(b.room.Load().(string))
		}
		result, _, _ := callWindowProc.Call(library, window, message, wParam, lParam)
		return result
	})
	if before, _, err := setWindowLongPtr.Call(window, gwlpWndProc, own); before == 0 {
		return fmt.Errorf("shell: SetWindowLongPtr: %w", err)
	}
	b.window = window
	return nil
}

// trayWindow returns the window of this process's icon, or 0. Other programs use the same library.
func trayWindow() (window uintptr) {
	class := windows.StringToUTF16Ptr(trayClass)
	for {
		if window, _, _ = findWindowEx.Call(0, window, uintptr(unsafe.Pointer(class)), 0); window == 0 {
			return 0
		}
		var process uint32
		if _, err := windows.GetWindowThreadProcessId(windows.HWND(window), &process); err == nil && process == windows.GetCurrentProcessId() {
			return window
		}
	}
}
