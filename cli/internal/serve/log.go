package serve

import (
	"context"
	"io"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/lmittmann/tint"

	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/cli/systemd"
	"tertulia/internal/locale/zone"
)

// newLogger returns a logger of human text. spec is a level, or a list of
// PKG=LEVEL, where PKG is the value of the attribute "pkg" that a package puts
// on its logger; a bare level in the list is that of all other packages.
func newLogger(w io.Writer, spec string) (*slog.Logger, error) {
	h := levelHandler{rest: slog.LevelInfo, byPackage: make(map[string]slog.Level)}
	for part := range strings.SplitSeq(spec, ",") {
		name, word, ok := strings.Cut(strings.TrimSpace(part), "=")
		if !ok {
			name, word = "", name
		}
		var level slog.Level
		if err := level.UnmarshalText([]byte(word)); err != nil {
			return nil, chat.Errorf(chat.CodeInvalid, "The --log level %q is unknown.", word).
				WithHint("Levels are debug, info, warn and error, as in: --log p2p=debug,room=info")
		}
		if name == "" {
			h.rest = level
		} else {
			h.byPackage[name] = level
		}
	}
	h.level = h.rest
	h.next = newLines(w)
	return slog.New(h), nil
}

// newLines returns a human-readable log handler. It is used for both the log and the node's messages on
// stdout.
func newLines(w io.Writer) slog.Handler {
	o := &tint.Options{
		Level:      slog.Level(-1 << 10),
		TimeFormat: time.DateTime,
		NoColor:    !command.IsTerminal(w) || os.Getenv("NO_COLOR") != "",
	}
	f, ok := w.(*os.File)
	journal := ok && systemd.IsJournal(f)
	if journal {
		w = systemd.Journal(w)
	}
	o.ReplaceAttr = func(_ []string, a slog.Attr) slog.Attr {
		switch {
		case journal && a.Key == slog.TimeKey:
			return slog.Attr{} // the systemd journal adds its own timestamp
		case a.Value.Kind() == slog.KindTime:
			return slog.Time(a.Key, zone.Local(a.Value.Time()))
		}
		return a
	}
	return tint.NewTextHandler(w, o)
}

// levelHandler is a handler with a level for each package.
type levelHandler struct {
	next      slog.Handler
	rest      slog.Level
	byPackage map[string]slog.Level // never changed after newLogger
	level     slog.Level            // of the package this logger belongs to
}

func (h levelHandler) Enabled(_ context.Context, level slog.Level) bool { return level >= h.level }

func (h levelHandler) Handle(ctx context.Context, r slog.Record) error { return h.next.Handle(ctx, r) }

func (h levelHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	for _, a := range attrs {
		if a.Key != "pkg" {
			continue
		}
		level, ok := h.byPackage[a.Value.String()]
		if !ok {
			level = h.rest
		}
		h.level = level
	}
	h.next = h.next.WithAttrs(attrs)
	return h
}

func (h levelHandler) WithGroup(name string) slog.Handler {
	h.next = h.next.WithGroup(name)
	return h
}
