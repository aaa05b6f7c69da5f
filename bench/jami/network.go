package main

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
)

// address is the IP address that all members share. Loopback cannot be used, because Jami does not connect
// over it.
const address = "10.76.0.2"

// links is an ip(8) batch script that creates a veth pair with both ends in the namespace. There is no
// gateway.
const links = `link set lo up
link add cable type veth peer name socket
address add ` + address + `/24 dev cable
link set socket up
link set cable up
route add 224.0.0.0/4 dev cable
`

// inside names the environment variable that is set once this program has re-executed itself in the new
// namespaces.
const inside = "COMPARE_JAMI_INSIDE"

// isolate re-executes this program in new namespaces, and returns nil only in the re-executed process. That
// process has PID 1, so all members are killed when it exits.
func isolate() error {
	if os.Getenv(inside) == "" {
		return restart()
	}
	interfaces, err := net.Interfaces()
	if err != nil {
		return err
	}
	for _, i := range interfaces {
		if i.Flags&net.FlagUp != 0 || os.Getpid() != 1 {
			return errors.New("the namespaces are not new; unset " + inside)
		}
	}
	// Hide /run, because the system's resolver and D-Bus sockets would give access to the outside.
	if err := syscall.Mount("tmpfs", "/run", "tmpfs", 0, ""); err != nil {
		return fmt.Errorf("hide /run: %w", err)
	}
	err = os.WriteFile("/proc/sys/net/ipv6/conf/all/disable_ipv6", []byte("1"), 0) // also applies to interfaces created later
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	ip := exec.Command("ip", "-batch", "-")
	ip.Stdin, ip.Stderr = strings.NewReader(links), os.Stderr
	return ip.Run()
}

// restart re-executes this program under unshare(1). It returns only on failure.
func restart() error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	unshare, err := exec.LookPath("unshare")
	if err != nil {
		return err
	}
	args := []string{unshare, "--net", "--pid", "--mount-proc", "--kill-child"}
	if os.Getuid() != 0 {
		args = append(args, "--map-root-user")
	}
	return syscall.Exec(unshare, append(append(args, self), os.Args[1:]...), append(os.Environ(), inside+"=1"))
}
