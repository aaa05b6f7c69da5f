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

// address is that of all members. Jami does not connect over the loopback address.
const address = "10.76.0.2"

// links makes a cable that has both ends in the namespace. There is no gateway.
const links = `link set lo up
link add cable type veth peer name socket
address add ` + address + `/24 dev cable
link set socket up
link set cable up
route add 224.0.0.0/4 dev cable
`

// inside is the variable that tells the second start of this program from the first.
const inside = "COMPARE_JAMI_INSIDE"

// isolate starts this program again in new namespaces, and returns nil only there. The program is then process 1,
// so all members end with it.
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
	// The sockets of the system's resolver and bus would lead to the outside.
	if err := syscall.Mount("tmpfs", "/run", "tmpfs", 0, ""); err != nil {
		return fmt.Errorf("hide /run: %w", err)
	}
	err = os.WriteFile("/proc/sys/net/ipv6/conf/all/disable_ipv6", []byte("1"), 0) // also for new interfaces
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	ip := exec.Command("ip", "-batch", "-")
	ip.Stdin, ip.Stderr = strings.NewReader(links), os.Stderr
	return ip.Run()
}

// restart returns only if it fails.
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
