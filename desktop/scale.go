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
	plainDPI = 96 // DPI at 100% scaling
	maxScale = 4
)

// Scale returns the display scale factor of an X11 desktop, from 1 to 4.
func Scale() float64 { return scaleOf(xResources(), os.Getenv("GDK_SCALE")) }

// scaleOf returns the larger of the scale factors set by the X resource Xft.dpi and by GDK_SCALE.
func scaleOf(resources, gdk string) float64 {
	whole, _ := strconv.Atoi(gdk)
	scale := float64(max(whole, 1))
	for line := range strings.Lines(resources) {
		if value, ok := strings.CutPrefix(line, "Xft.dpi:"); ok {
			if dpi, _ := strconv.ParseFloat(strings.TrimSpace(value), 64); dpi/plainDPI > scale {
				scale = dpi / plainDPI
			}
		}
	}
	return min(scale, maxScale)
}

func xResources() string {
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConn()
	if err != nil {
		return ""
	}
	defer conn.Close()
	all, _ := xproto.GetProperty(conn, false, xproto.Setup(conn).Roots[0].Root, xproto.AtomResourceManager, xproto.AtomString, 0, maxXSettings).Reply()
	if all == nil {
		return ""
	}
	return string(all.Value)
}
