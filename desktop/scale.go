package desktop

import (
	"io"
	"os"
	"strconv"
	"strings"

	"github.com/jezek/xgb"
	"github.com/jezek/xgb/xproto"
)

const (
	baseDPI  = 96 // DPI at 100% scaling
	maxScale = 4
)

// Scale returns the display scale factor of an X11 desktop, from 1 to 4.
func Scale() float64 { return scaleOf(xResources(), os.Getenv("GDK_SCALE")) }

// scaleOf returns the larger of the scale factors set by the X resource Xft.dpi and by GDK_SCALE.
func scaleOf(resources, gdk string) float64 {
	gdkScale, _ := strconv.Atoi(gdk)
	scale := float64(max(gdkScale, 1))
	for line := range strings.Lines(resources) {
		value, ok := strings.CutPrefix(line, "Xft.dpi:")
		if !ok {
			continue
		}
		dpi, _ := strconv.ParseFloat(strings.TrimSpace(value), 64)
		if dpi/baseDPI > scale { // unlike max, this ignores NaN
			scale = dpi / baseDPI
		}
	}
	return min(scale, maxScale)
}

// xResources returns the X server's resource database, with a "name: value" pair on each line, or "" on failure.
func xResources() string {
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConn()
	if err != nil {
		return ""
	}
	defer conn.Close()
	root := xproto.Setup(conn).Roots[0].Root
	request := xproto.GetProperty(conn, false, root, xproto.AtomResourceManager, xproto.AtomString, 0, maxXSettings)
	property, _ := request.Reply()
	if property == nil {
		return ""
	}
	return string(property.Value)
}
