// Compare-jami runs the same benchmark against Tertulia and Jami, and prints a table:
//
//	compare-jami [-program FILE] [-jamid FILE] [-out DIR]
//
// All members run in a network namespace that has no route to the outside.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

// maxRun is the timeout for the whole benchmark.
const maxRun = 9 * time.Minute

func main() {
	program := flag.String("program", "bin/tertulia-headless", "the `file` of Tertulia")
	jamid := flag.String("jamid", "/usr/libexec/jamid", "the `file` of Jami's daemon")
	out := flag.String("out", "build/compare-jami",
		"the `directory` for the members' data and logs, which stay after a failure")
	flag.Parse()
	if err := run(*program, *jamid, *out); err != nil {
		fmt.Fprintln(os.Stderr, "compare-jami:", err)
		os.Exit(1)
	}
}

func run(program, jamid, out string) error {
	for _, file := range []string{program, jamid, "dbus-daemon", "ip", "unshare"} {
		if _, err := exec.LookPath(file); err != nil {
			return fmt.Errorf("%w; bench/README.md says what to install", err)
		}
	}
	if err := isolate(); err != nil {
		return fmt.Errorf("make a private network: %w", err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	ctx, cancel := context.WithTimeout(ctx, maxRun)
	defer cancel()
	dir, err := filepath.Abs(filepath.Join(out, time.Now().Format("20060102-150405.000")))
	if err != nil {
		return err
	}
	ours, err := measure(ctx, &tertulia{file: program}, filepath.Join(dir, "tertulia"))
	if err != nil {
		return err
	}
	theirs, err := measure(ctx, &jami{file: jamid}, filepath.Join(dir, "jami"))
	if err != nil {
		return err
	}
	fmt.Println("| | Tertulia | Jami | Jami ÷ Tertulia |\n|---|--:|--:|--:|")
	for i, s := range steps {
		fmt.Printf("| %s | %.2f | %.2f | %.2f |\n", s.name, ours[i], theirs[i], theirs[i]/ours[i])
	}
	return os.RemoveAll(dir)
}
