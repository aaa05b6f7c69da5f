//go:build unix && !linux

package netwatch

import "golang.org/x/sys/unix"

func routeSocket() (int, error) {
	fd, err := unix.Socket(unix.AF_ROUTE, unix.SOCK_RAW, unix.AF_UNSPEC)
	if err == nil {
		unix.CloseOnExec(fd)
	}
	return fd, err
}

// isChange reports whether a routing message describes a change. The socket also receives the replies to all
// route queries, including those made by Read.
func isChange(message []byte) bool {
	const typeAt = 3 // after the length and the version
	if len(message) <= typeAt {
		return false
	}
	switch message[typeAt] {
	case unix.RTM_NEWADDR, unix.RTM_DELADDR, unix.RTM_IFINFO, unix.RTM_ADD, unix.RTM_DELETE, unix.RTM_CHANGE:
		return true
	}
	return false
}
