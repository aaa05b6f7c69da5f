package desktop

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"

	"github.com/godbus/dbus/v5"

	"tertulia/desktop/desktoptest"
)

// withGTKSettings gives the test a desktop without a screen, whose settings file has a text.
func withGTKSettings(t *testing.T, text string) {
	t.Helper()
	dir := t.TempDir()
	t.Setenv("XDG_CONFIG_HOME", dir)
	t.Setenv("GTK_THEME", "")
	t.Setenv("DISPLAY", "")
	if err := os.Mkdir(filepath.Join(dir, "gtk-3.0"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "gtk-3.0", "settings.ini"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestADesktopIsDarkOnlyIfItsThemeSaysSo(t *testing.T) {
	for _, c := range []struct {
		announced, file string
		dark            bool
	}{
		{"", "", false},
		{"Greybird", "gtk-theme-name=Adwaita-dark", false},
		{"Greybird-dark", "", true},
		{"Arc-Darker", "", false},
		{"HighContrastInverse", "", true},
		{"", "[Settings]\r\ngtk-theme-name = Mint-Y-Dark\r\n", true},
		{"", "gtk-theme-name=Adwaita\ngtk-application-prefer-dark-theme=1", true},
		{"", "#gtk-theme-name=Adwaita-dark", false},
	} {
		withGTKSettings(t, c.file)
		if got := gtkIsDark(c.announced); got != c.dark {
			t.Errorf("%q, %q: dark = %t", c.announced, c.file, got)
		}
	}
}

func TestXSettingsAreReadInBothByteOrdersAndNeverBeyondTheirEnd(t *testing.T) {
	for _, order := range []binary.AppendByteOrder{binary.LittleEndian, binary.BigEndian} {
		data := desktoptest.XSettings(order, "Greybird")
		if got := xsetting(data, "Net/ThemeName"); got != "Greybird" {
			t.Errorf("%v: the theme is %q", order, got)
		}
		for n := range len(data) {
			if got := xsetting(data[:n], "Net/ThemeName"); got != "" {
				t.Errorf("%v: %d bytes name the theme %q", order, n, got)
			}
		}
	}
}

// darkPortal prefers dark.
type darkPortal struct{}

func (darkPortal) Read(string, string) (dbus.Variant, *dbus.Error) {
	return dbus.MakeVariant(dbus.MakeVariant(uint32(schemeDark))), nil
}

func TestPortalColorSchemeOverridesGTKThemeUnlessUnset(t *testing.T) {
	const path = "/org/freedesktop/portal/desktop"
	withGTKSettings(t, "gtk-theme-name=Greybird")
	address := desktoptest.StartBus(t)
	t.Setenv("DBUS_SESSION_BUS_ADDRESS", address)
	conn, err := dbus.Connect(address)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := conn.Export(darkPortal{}, path, settingsInterface); err != nil {
		t.Fatal(err)
	}
	if _, err := conn.RequestName("org.freedesktop.portal.Desktop", 0); err != nil {
		t.Fatal(err)
	}
	told := make(chan bool, 4)
	go WatchDark(t.Context(), func(dark bool) { told <- dark })
	if !<-told {
		t.Fatal("the theme counts before the portal")
	}
	if err := conn.Emit(path, settingsInterface+".SettingChanged", schemeNamespace, schemeKey, dbus.MakeVariant(uint32(0))); err != nil {
		t.Fatal(err)
	}
	if <-told {
		t.Error("the desktop stays dark")
	}
}
