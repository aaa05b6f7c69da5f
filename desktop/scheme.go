package desktop

import (
	"cmp"
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/godbus/dbus/v5"

	"tertulia/internal/file/bounded"
)

// The colour scheme setting of the XDG desktop portal, and its values. Any other value means no preference.
const (
	settingsInterface = "org.freedesktop.portal.Settings"
	schemeNamespace   = "org.freedesktop.appearance"
	schemeKey         = "color-scheme"
	schemeDark        = 1
	schemeLight       = 2
)

// WatchDark calls report with whether the Linux desktop is in dark mode, initially and after each change, until
// ctx is cancelled. The XDG portal's preference takes priority over the GTK theme name. The default is light.
func WatchDark(ctx context.Context, report func(dark bool)) {
	schemes := make(chan uint32)
	themes := make(chan string)
	go watchPortal(ctx, schemes)
	go watchXSettings(ctx, themes)
	var (
		scheme              uint32
		theme               string
		hasScheme, hasTheme bool // the source has sent its first value
		hasReported         bool
		wasDark             bool // the value that was last reported
	)
	for {
		select {
		case scheme = <-schemes:
			hasScheme = true
		case theme = <-themes:
			hasTheme = true
		case <-ctx.Done():
			return
		}
		var dark bool
		switch {
		case scheme == schemeDark:
			dark = true
		case scheme == schemeLight:
			dark = false
		case hasScheme && hasTheme: // the portal has no preference
			dark = gtkIsDark(theme)
		default: // wait for the other source
			continue
		}
		if hasReported && dark == wasDark {
			continue
		}
		hasReported = true
		wasDark = dark
		report(dark)
	}
}

// sendUnlessDone sends v unless ctx ends first.
func sendUnlessDone[T any](ctx context.Context, to chan<- T, v T) {
	select {
	case to <- v:
	case <-ctx.Done():
	}
}

// watchPortal sends the XDG portal's colour scheme initially and after each change. It sends 0 if there is no
// portal.
func watchPortal(ctx context.Context, schemes chan<- uint32) {
	conn, err := dbus.Connect(busAddress(), dbus.WithContext(ctx))
	if err != nil {
		slog.Debug("no portal tells the colour scheme", "err", err)
		sendUnlessDone(ctx, schemes, 0)
		return
	}
	defer conn.Close()
	const maxSignals = 16
	signals := make(chan *dbus.Signal, maxSignals)
	conn.Signal(signals)
	err = conn.AddMatchSignal(
		dbus.WithMatchInterface(settingsInterface),
		dbus.WithMatchMember("SettingChanged"),
		dbus.WithMatchArg(0, schemeNamespace),
	)
	if err != nil {
		slog.Debug("the colour scheme is not followed", "err", err)
	}
	sendUnlessDone(ctx, schemes, readScheme(ctx, conn))
	for s := range signals { // until the connection ends
		if len(s.Body) != 3 {
			continue
		}
		namespace, key, value := s.Body[0], s.Body[1], s.Body[2]
		if namespace == schemeNamespace && key == schemeKey {
			sendUnlessDone(ctx, schemes, schemeIn(value))
		}
	}
}

// readScheme asks the XDG portal for the current colour scheme. It returns 0 on failure.
func readScheme(ctx context.Context, conn *dbus.Conn) uint32 {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	portal := conn.Object(portalName, portalPath)
	call := portal.CallWithContext(ctx, settingsInterface+".Read", 0, schemeNamespace, schemeKey)
	var value dbus.Variant
	if err := call.Store(&value); err != nil {
		slog.Debug("the portal tells no colour scheme", "err", err)
	}
	return schemeIn(value)
}

// schemeIn extracts the colour scheme from nested D-Bus variants. The portal's Read method wraps it twice.
func schemeIn(v any) uint32 {
	if wrapped, ok := v.(dbus.Variant); ok {
		return schemeIn(wrapped.Value())
	}
	scheme, _ := v.(uint32)
	return scheme
}

// gtkIsDark reports whether GTK uses a dark theme. announced is the theme name from XSETTINGS, or "".
func gtkIsDark(announced string) bool {
	name := cmp.Or(os.Getenv("GTK_THEME"), announced)
	if name == "" {
		settings := gtkSettings()
		if prefer := settings["gtk-application-prefer-dark-theme"]; prefer == "1" || prefer == "true" {
			return true
		}
		name = settings["gtk-theme-name"]
	}
	name = strings.ToLower(name)
	// Themes named "darker" have only a dark window frame, so they count as light.
	withoutDarker := strings.ReplaceAll(name, "darker", "")
	return strings.Contains(withoutDarker, "dark") || strings.HasSuffix(name, "inverse")
}

// gtkSettings reads the user's GTK 3 settings file. The file is not watched, since GTK does not reload it
// either.
func gtkSettings() map[string]string {
	dir, err := os.UserConfigDir()
	if err != nil {
		return nil
	}
	file := filepath.Join(dir, "gtk-3.0", "settings.ini")
	text, _ := bounded.ReadFile(file, bounded.SmallFile) // the file is missing on most desktops
	settings := map[string]string{}
	for line := range strings.Lines(string(text)) {
		key, value, _ := strings.Cut(line, "=")
		settings[strings.TrimSpace(key)] = strings.TrimSpace(value)
	}
	return settings
}
