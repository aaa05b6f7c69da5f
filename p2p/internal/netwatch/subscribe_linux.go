package netwatch

import (
	"errors"

	"golang.org/x/sys/unix"
)

func routeSocket() (int, error) {
	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC, unix.NETLINK_ROUTE)
	if err != nil {
		return 0, err
	}
	const (
		addresses = unix.RTMGRP_IPV4_IFADDR | unix.RTMGRP_IPV6_IFADDR
		routes    = unix.RTMGRP_IPV4_ROUTE | unix.RTMGRP_IPV6_ROUTE
		groups    = unix.RTMGRP_LINK | addresses | routes
	)
	if err := unix.Bind(fd, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: groups}); err != nil {
		return 0, errors.Join(err, unix.Close(fd))
	}
	return fd, nil
}

// isChange always returns true, because the socket subscribes only to change notifications.
func isChange([]byte) bool { return true }
