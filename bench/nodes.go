package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"time"
)

// size is the number of nodes in a cluster.
const size = 3

// nodeCommand is the subcommand that runs this program as an etcd or NATS node:
//
//	compare node etcd|nats NUMBER DIR CLIENT-PORTS... PEER-PORTS...
const nodeCommand = "node"

// serveNode runs a node until ctx ends.
func serveNode(ctx context.Context, args []string) error {
	if len(args) != 3+2*size {
		return errors.New("compare node is only for compare itself")
	}
	kind := args[0]
	dir := args[2]
	number, err := strconv.Atoi(args[1])
	if err != nil {
		return err
	}
	var ports [2 * size]int
	for i := range ports {
		ports[i], err = strconv.Atoi(args[3+i])
		if err != nil {
			return err
		}
	}
	serve := serveEtcd
	if kind == "nats" {
		serve = serveNATS
	}
	if err := serve(number, dir, ports[:size], ports[size:]); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// nodes are the processes of a cluster.
type nodes struct {
	dir   string
	procs [size]*process
}

// process is the operating system's process of one node.
type process struct {
	cmd    *exec.Cmd
	log    bytes.Buffer  // captured stderr; complete once ended is closed
	killed bool          // the benchmark has killed the process on purpose
	ended  chan struct{} // closed when the process has exited
}

// start starts node i. Its standard output goes to out, which may be nil. The node is killed when this
// program exits, even after a crash.
func (n *nodes) start(i int, out io.Writer, file string, args ...string) error {
	p := &process{cmd: exec.Command(file, args...), ended: make(chan struct{})}
	p.cmd.Stdout = out
	p.cmd.Stderr = &p.log
	p.cmd.Env = append(os.Environ(), "TERTULIA_PPROF="+n.profileSocket(i))
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := p.cmd.Start(); err != nil {
		return err
	}
	n.procs[i] = p
	go func() {
		p.cmd.Wait() //nolint:errcheck // it was killed, or its log says more
		close(p.ended)
	}()
	return nil
}

// profileSocket returns where node i serves its profiles, if it was built with the tag profile.
func (n *nodes) profileSocket(i int) string { return filepath.Join(n.dir, strconv.Itoa(i)+".pprof") }

// startEmbedded starts all nodes of etcd or NATS, and returns the ports for their clients. Both servers are linked into
// this executable, so each node is a new process of it; see nodeCommand.
func (n *nodes) startEmbedded(kind string) (ports []int, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	ports, err = freePorts(2 * size)
	if err != nil {
		return nil, err
	}
	for i := range size {
		args := []string{nodeCommand, kind, strconv.Itoa(i), filepath.Join(n.dir, strconv.Itoa(i))}
		for _, port := range ports {
			args = append(args, strconv.Itoa(port))
		}
		if err := n.start(i, nil, self, args...); err != nil {
			return nil, err
		}
	}
	return ports[:size], nil
}

// freePorts returns count TCP ports that are currently unused.
func freePorts(count int) (ports []int, err error) {
	for range count {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer l.Close() // keep all listeners open so that the ports are distinct
		ports = append(ports, l.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}

// clockTick is the unit of the times in /proc/PID/stat.
const clockTick = 10 * time.Millisecond

func (n *nodes) cpu() (sum time.Duration) {
	for _, p := range n.procs {
		sum += cpuOf(p.cmd.Process.Pid)
	}
	return sum
}

// cpuOf returns the user and system time of a process, or 0 if the process has ended.
func cpuOf(pid int) time.Duration {
	stat, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	// The second field is the command name in parentheses, which may contain spaces. Split only the text after it.
	nameEnd := bytes.LastIndexByte(stat, ')')
	fields := bytes.Fields(stat[nameEnd+1:])
	const utimeIndex, stimeIndex = 11, 12 // fields 14 and 15 in proc(5)
	if len(fields) <= stimeIndex {
		return 0
	}
	user, _ := strconv.Atoi(string(fields[utimeIndex]))
	system, _ := strconv.Atoi(string(fields[stimeIndex]))
	return time.Duration(user+system) * clockTick
}

func (n *nodes) kill(i int) {
	p := n.procs[i]
	if p == nil {
		return
	}
	p.killed = true
	p.cmd.Process.Kill() //nolint:errcheck // it may have ended
	<-p.ended
}

func (n *nodes) end() {
	for i := range n.procs {
		n.kill(i)
	}
}

// explain returns an error about a node that exited unexpectedly, or err if no node did.
func (n *nodes) explain(err error) error {
	for i, p := range n.procs {
		if p == nil || p.killed {
			continue
		}
		select {
		case <-p.ended:
			return fmt.Errorf("node %d ended by itself: %s", i+1, lastLine(p.log.Bytes()))
		default:
		}
	}
	return err
}

func lastLine(text []byte) []byte {
	text = bytes.TrimSpace(text)
	return text[bytes.LastIndexByte(text, '\n')+1:]
}

// await retries ask for up to a minute and returns its first successful result.
func (n *nodes) await(ctx context.Context, ask func(context.Context) (int, error)) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for {
		answer, err := ask(ctx)
		if err == nil {
			return answer, nil
		}
		if ended := n.explain(nil); ended != nil {
			return 0, ended
		}
		select {
		case <-ctx.Done():
			return 0, fmt.Errorf("the nodes were not ready in time: %w", err)
		case <-time.After(100 * time.Millisecond):
		}
	}
}
