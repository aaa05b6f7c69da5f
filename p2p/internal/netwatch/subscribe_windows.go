package netwatch

import (
	"unsafe"

	"golang.org/x/sys/windows"
)

// subscribe calls wake when Windows reports a change of an interface, an address or a route.
func subscribe(wake func()) (stop func(), err error) {
	callback := windows.NewCallback(func(_, _, _ uintptr) uintptr {
		wake()
		return 0
	})
	var handles []windows.Handle
	stop = func() {
		for _, h := range handles {
			_ = windows.CancelMibChangeNotify2(h) // a late call of wake does no harm
		}
	}
	for _, notify := range []func(uint16, uintptr, unsafe.Pointer, bool, *windows.Handle) error{
		windows.NotifyIpInterfaceChange, windows.NotifyUnicastIpAddressChange, windows.NotifyRouteChange2,
	} {
		var h windows.Handle
		if err := notify(windows.AF_UNSPEC, callback, nil, false, &h); err != nil {
			stop()
			return nil, err
		}
		handles = append(handles, h)
	}
	return stop, nil
}
