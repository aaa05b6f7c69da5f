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

// WatchDark calls tell with whether the Linux desktop is in dark mode, initially and after each change, until
// ctx is cancelled. The XDG portal's preference takes priority over the GTK theme name. The default is light.
func WatchDark(ctx context.Context, tell func(dark bool)) {
	schemes, themes := make(chan uint32), make(chan string)
	go watchPortal(ctx, schemes)
	go watchXSettings(ctx, themes)
	var (
		scheme                            uint32
		theme                             string
		heardScheme, heardTheme, told, is bool
	)
	for {
		select {
		case scheme = <-schemes:
			heardScheme = true
		case theme = <-themes:
			heardTheme = true
		case <-ctx.Done():
			return
		}
		decided := scheme == schemeDark || scheme == schemeLight
		if !decided && !(heardScheme && heardTheme) {
			continue
		}
		if dark := scheme == schemeDark || !decided && gtkIsDark(theme); !told || dark != is {
			told, is = true, dark
			tell(dark)
		}
	}
}

// offer sends v unless ctx ends first.
func offer[T any](ctx context.Context, to chan<- T, v T) {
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
		offer(ctx, schemes, 0)
		return
	}
	defer conn.Close()
	const maxSignals = 16
	signals := make(chan *dbus.Signal, maxSignals)
	conn.Signal(signals)
	if err := conn.AddMatchSignal(dbus.WithMatchInterface(settingsInterface), dbus.WithMatchMember("SettingChanged"), dbus.WithMatchArg(0, schemeNamespace)); err != nil {
		slog.Debug("the colour scheme is not followed", "err", err)
	}
	var value dbus.Variant
	portal := conn.Object("org.freedesktop.portal.Desktop", "/org/freedesktop/portal/desktop")
	wait, cancel := context.WithTimeout(ctx, callWait)
	defer cancel()
	if err := portal.CallWithContext(wait, settingsInterface+".Read", 0, schemeNamespace, schemeKey).Store(&value); err != nil {
		slog.Debug("the portal tells no colour scheme", "err", err)
	}
	offer(ctx, schemes, schemeIn(value))
	for s := range signals { // until the connection ends
		if len(s.Body) == 3 && s.Body[0] == schemeNamespace && s.Body[1] == schemeKey {
			offer(ctx, schemes, schemeIn(s.Body[2]))
		}
	}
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
	return strings.Contains(strings.ReplaceAll(name, "darker", ""), "dark") || strings.HasSuffix(name, "inverse")
}

// gtkSettings reads the user's GTK 3 settings file. The file is not watched, since GTK does not reload it
// either.
func gtkSettings() map[string]string {
	dir, err := os.UserConfigDir()
	if err != nil {
		return nil
	}
	text, _ := bounded.ReadFile(filepath.Join(dir, "gtk-3.0", "settings.ini"), bounded.SmallFile) // the file is missing on most desktops
	settings := map[string]string{}
	for line := range strings.Lines(string(text)) {
		key, value, _ := strings.Cut(line, "=")
		settings[strings.TrimSpace(key)] = strings.TrimSpace(value)
	}
	return settings
}
