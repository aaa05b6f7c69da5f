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

// linkScript is an ip(8) batch script that creates a veth pair with both ends in the namespace. There is no
// gateway.
const linkScript = `link set lo up
link add cable type veth peer name socket
address add ` + address + `/24 dev cable
link set socket up
link set cable up
route add 224.0.0.0/4 dev cable
`

// insideVariable is the environment variable that is set once this program has re-executed itself in the new
// namespaces.
const insideVariable = "COMPARE_JAMI_INSIDE"

// isolate re-executes this program in new namespaces, and returns nil only in the re-executed process. That
// process has PID 1, so all members are killed when it exits.
func isolate() error {
	if os.Getenv(insideVariable) == "" {
		return reexec()
	}
	interfaces, err := net.Interfaces()
	if err != nil {
		return err
	}
	for _, i := range interfaces {
		if i.Flags&net.FlagUp != 0 || os.Getpid() != 1 {
			return errors.New("the namespaces are not new; unset " + insideVariable)
		}
	}
	// Hide /run, because the system's resolver and D-Bus sockets would give access to the outside.
	if err := syscall.Mount("tmpfs", "/run", "tmpfs", 0, ""); err != nil {
		return fmt.Errorf("hide /run: %w", err)
	}
	// This setting also applies to interfaces that are created later.
	err = os.WriteFile("/proc/sys/net/ipv6/conf/all/disable_ipv6", []byte("1"), 0)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	ip := exec.Command("ip", "-batch", "-")
	ip.Stdin = strings.NewReader(linkScript)
	ip.Stderr = os.Stderr
	return ip.Run()
}

// reexec re-executes this program under unshare(1). It returns only on failure.
func reexec() error {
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
	args = append(args, self)
	args = append(args, os.Args[1:]...)
	env := append(os.Environ(), insideVariable+"=1")
	return syscall.Exec(unshare, args, env)
}
