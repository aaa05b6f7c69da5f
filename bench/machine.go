package main

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// machine describes the computer that ran the benchmark.
type machine struct {
	Processor string  `json:"processor"`
	Cores     int     `json:"cores"`
	Kernel    string  `json:"kernel"`
	Sync      float64 `json:"sync_ms"` // time to append 256 bytes to a file and sync it
}

func (m machine) String() string {
	return fmt.Sprintf("%s, %d cores, Linux %s; a sync of the disk takes %.2f ms",
		m.Processor, m.Cores, m.Kernel, m.Sync)
}

// thisMachine describes this computer and the disk that dir is on.
func thisMachine(dir string) (machine, error) {
	m := machine{Processor: runtime.GOARCH, Cores: runtime.NumCPU()}
	info, err := os.ReadFile("/proc/cpuinfo")
	if err != nil {
		return m, err
	}
	for line := range strings.Lines(string(info)) {
		name, value, _ := strings.Cut(line, ":")
		if strings.TrimSpace(name) == "model name" { // missing on some architectures
			m.Processor = strings.TrimSpace(value)
			break
		}
	}
	kernel, err := os.ReadFile("/proc/sys/kernel/osrelease")
	if err != nil {
		return m, err
	}
	m.Kernel = strings.TrimSpace(string(kernel))
	m.Sync, err = syncTime(dir)
	return m, err
}

// syncTime returns the median time to append to a file in dir and sync it, in milliseconds.
func syncTime(dir string) (float64, error) {
	f, err := os.Create(filepath.Join(dir, "sync"))
	if err != nil {
		return 0, err
	}
	defer os.Remove(f.Name())
	defer f.Close()
	took := make([]float64, 200)
	for i := range took {
		start := time.Now()
		if _, err := f.WriteString(text); err != nil {
			return 0, err
		}
		if err := f.Sync(); err != nil {
			return 0, err
		}
		took[i] = milliseconds(time.Since(start))
	}
	slices.Sort(took)
	return took[len(took)/2], nil
}
