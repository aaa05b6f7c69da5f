package serve

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"

	"tertulia/chat"
)

// withoutTime returns the lines of a log without date, time and level.
func withoutTime(log string) (lines []string) {
	for line := range strings.Lines(log) {
		lines = append(lines, strings.TrimSpace(strings.SplitN(line, " ", 4)[3]))
	}
	return lines
}

func TestTheLogHasALevelForEachPackage(t *testing.T) {
	var b bytes.Buffer
	log, err := newLogger(&b, "warn,p2p=debug,room=error")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range []*slog.Logger{log, log.With("pkg", "p2p"), log.With("pkg", "room"), log.With("pkg", "p2p").With("pkg", "other")} {
		l.Debug("debug")
		l.Warn("warn")
		l.Error("error")
	}
	got := withoutTime(b.String())
	want := "warn|error|debug pkg=p2p|warn pkg=p2p|error pkg=p2p|error pkg=room|warn pkg=p2p pkg=other|error pkg=p2p pkg=other"
	if strings.Join(got, "|") != want {
		t.Errorf("got  %s\nwant %s", strings.Join(got, "|"), want)
	}
	for _, bad := range []string{"loud", "p2p=", "p2p=debug,,"} {
		if _, err := newLogger(&b, bad); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("--log %q: %v", bad, err)
		}
	}
}
