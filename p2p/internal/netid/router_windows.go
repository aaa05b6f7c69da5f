package netid

import (
	"encoding/binary"
	"net"
	"net/netip"
	"unsafe"

	"golang.org/x/sys/windows"
)

var sendARP = windows.NewLazySystemDLL("iphlpapi.dll").NewProc("SendARP")

// routerHardware returns the hardware address of a router, or nil.
func routerHardware(router netip.Addr) net.HardwareAddr {
	if !router.Is4() || sendARP.Find() != nil {
		return nil
	}
	var address [8]byte
	size := uint32(len(address))
	inNetworkOrder := binary.NativeEndian.Uint32(router.AsSlice())
	failure, _, _ := sendARP.Call(uintptr(inNetworkOrder), 0, uintptr(unsafe.Pointer(&address)), uintptr(unsafe.Pointer(&size)))
	if failure != 0 || size == 0 || int(size) > len(address) {
		return nil
	}
	return address[:size]
}
