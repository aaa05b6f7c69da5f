package sim

import (
	"fmt"
	"io"
	"strings"
	"time"
)

// Failure describes an invariant violation.
type Failure struct {
	Invariant string // as docs/protocol.md names it, or "panic"
	Detail    string
	At        time.Duration
	Node      int // -1 if not specific to a node
}

func (f *Failure) Error() string {
	who := ""
	if f.Node >= 0 {
		who = fmt.Sprintf(" at n%d", f.Node)
	}
	return fmt.Sprintf("%s broken%s after %s: %s", f.Invariant, who, f.At, f.Detail)
}

// failf records an invariant violation, which stops the simulation. Only the first is kept.
func (w *World) failf(node int, invariant, format string, args ...any) {
	if w.fail != nil {
		return
	}
	f := &Failure{Invariant: invariant, Detail: fmt.Sprintf(format, args...), At: w.now, Node: node}
	if w.rec.violation(f) {
		return
	}
	w.fail = f
	w.note(node, "BROKEN %s: %s", invariant, w.fail.Detail)
}

// Trace is a log of the events in a simulation.
type Trace struct {
	Keep    int // number of most recent lines to keep; 0 keeps all
	line    []string
	dropped int
}

// add appends a line. Old lines are dropped in batches, so up to twice Keep lines are stored.
func (t *Trace) add(s string) {
	if t.Keep > 0 && len(t.line) >= 2*t.Keep {
		t.dropped += len(t.line) - t.Keep
		t.line = append(t.line[:0], t.line[len(t.line)-t.Keep:]...)
	}
	t.line = append(t.line, s)
}

// WriteTo writes the lines.
func (t *Trace) WriteTo(w io.Writer) (int64, error) {
	lines := t.line
	dropped := t.dropped
	if t.Keep > 0 && len(lines) > t.Keep {
		dropped += len(lines) - t.Keep
		lines = lines[len(lines)-t.Keep:]
	}
	var b strings.Builder
	if dropped > 0 {
		fmt.Fprintf(&b, "(%d lines before)\n", dropped)
	}
	for _, s := range lines {
		b.WriteString(s)
		b.WriteByte('\n')
	}
	n, err := io.WriteString(w, b.String())
	return int64(n), err
}

// note adds a line to the trace. Node -1 means no node in particular. On hot paths, check
// tracing first.
func (w *World) note(node int, format string, args ...any) {
	if w.opt.Trace == nil {
		return
	}
	who := "--"
	if node >= 0 {
		who = fmt.Sprintf("n%d", node)
	}
	w.opt.Trace.add(fmt.Sprintf("%9.4f %s %s", w.now.Seconds(), who, fmt.Sprintf(format, args...)))
}

func (w *World) tracing() bool { return w.opt.Trace != nil }
