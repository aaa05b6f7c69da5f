// Package systemd integrates the program with systemd: readiness and watchdog notifications, journal logging,
// and the unit file. Outside systemd, Notify does nothing.
package systemd

import (
	"net"
	"os"
	"strconv"
	"time"
)

// Notify sends a state such as "READY=1" to systemd, if NOTIFY_SOCKET is set. See sd_notify(3).
func Notify(state string) error {
	path := os.Getenv("NOTIFY_SOCKET")
	if path == "" {
		return nil
	}
	conn, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: path, Net: "unixgram"})
	if err != nil {
		return err
	}
	defer conn.Close()
	_, err = conn.Write([]byte(state))
	return err
}

// Watchdog returns how long systemd waits for "WATCHDOG=1" before it restarts this process, or 0 if there is
// no watchdog.
func Watchdog() time.Duration {
	usec, err := strconv.ParseInt(os.Getenv("WATCHDOG_USEC"), 10, 64)
	if pid := os.Getenv("WATCHDOG_PID"); err != nil || pid != "" && pid != strconv.Itoa(os.Getpid()) {
		return 0
	}
	return time.Duration(usec) * time.Microsecond
}
