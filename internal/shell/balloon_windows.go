package shell

import (
	"errors"
	"fmt"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/windows"

	"tertulia/desktop"
)

// These values must match those with which the tray library creates its icon. A test checks them against the
// library's source.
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

// balloon is the tray icon's notification, which Windows 10 and 11 show as a toast. Its title and text are
// plain strings. An icon has only one balloon, so a click opens the room of the newest notification.
type balloon struct {
	onClick func(room string)

	window uintptr      // window that owns the icon; 0 before the first notification
	room   atomic.Value // room id (a string) of the newest notification
}

// show displays n. If n has no text, show removes the balloon, provided that it is for the same room. It may
// block on Explorer.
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

// attach finds the tray icon's window and subclasses it, to intercept clicks on the balloon.
func (b *balloon) attach() error {
	window := trayWindow()
	if window == 0 {
		return errors.New("shell: no icon in the tray")
	}
	if err := setWindowLongPtr.Find(); err != nil { // not available on 32-bit Windows
		return err
	}
	libraryProc, _, _ := getWindowLongPtr.Call(window, gwlpWndProc)
	ownProc := windows.NewCallback(func(window, message, wParam, lParam uintptr) uintptr {
		if uint32(message) == trayMessage && lParam == ninBalloonUserClick {
			b.onClick(b.room.Load().(string))
		}
		result, _, _ := callWindowProc.Call(libraryProc, window, message, wParam, lParam)
		return result
	})
	if previous, _, err := setWindowLongPtr.Call(window, gwlpWndProc, ownProc); previous == 0 {
		return fmt.Errorf("shell: SetWindowLongPtr: %w", err)
	}
	b.window = window
	return nil
}

// trayWindow returns the window of this process's tray icon, or 0. It checks the process id, because other
// programs use the same window class.
func trayWindow() (window uintptr) {
	class := windows.StringToUTF16Ptr(trayClass)
	for {
		window, _, _ = findWindowEx.Call(0, window, uintptr(unsafe.Pointer(class)), 0)
		if window == 0 {
			return 0
		}
		var process uint32
		_, err := windows.GetWindowThreadProcessId(windows.HWND(window), &process)
		if err == nil && process == windows.GetCurrentProcessId() {
			return window
		}
	}
}
