package host

import (
	"net"
	"slices"
	"strings"
)

// An exact clone of a disk has the machine ID and the name of the original, and differs only in its network cards. These also
// change with a dock or a new virtual interface, so they are compared only where a mistake costs nothing: in an unused directory.

// hardwareID returns the digests of the addresses of this computer's network cards, separated by spaces. It prefers the addresses
// that a manufacturer has assigned, because a clone may repeat those of virtual interfaces.
func hardwareID() string {
	const locallyAdministered = 0x02  // a bit of an address's first byte
	interfaces, _ := net.Interfaces() // none after an error
	var assigned, others []string
	for _, card := range interfaces {
		switch {
		case len(card.HardwareAddr) == 0:
		case card.HardwareAddr[0]&locallyAdministered == 0:
			assigned = append(assigned, digest(card.HardwareAddr))
		default:
			others = append(others, digest(card.HardwareAddr))
		}
	}
	if len(assigned) == 0 {
		assigned = others
	}
	slices.Sort(assigned)
	return strings.Join(assigned, " ")
}

// isOtherHardware reports whether two results of hardwareID both name network cards, and have none in common.
func isOtherHardware(before, now string) bool {
	cards := strings.Fields(now)
	isKept := func(card string) bool { return slices.Contains(cards, card) }
	return before != "" && now != "" && !slices.ContainsFunc(strings.Fields(before), isKept)
}
