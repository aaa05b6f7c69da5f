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
	plainDPI = 96 // of a desktop that enlarges nothing
	maxScale = 4
)

// Scale returns by how much an X11 desktop enlarges its programs, from 1 to 4.
func Scale() float64 { return scaleOf(xResources(), os.Getenv("GDK_SCALE")) }

// scaleOf takes the larger of what the X resources and GDK_SCALE ask for.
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
