package desktop

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
	"sync"

	"github.com/jezek/xgb"
	"github.com/jezek/xgb/xproto"
)

// XFCE, MATE and Cinnamon publish their theme through XSETTINGS: the window that owns a well-known X
// selection holds all settings in one property. See https://specifications.freedesktop.org/xsettings-spec/.

const maxXSettings = 1 << 16 // maximum property length, in 4-byte words

// watchXSettings sends the name of the GTK theme, "" if none is announced, and sends it again after each change.
func watchXSettings(ctx context.Context, themes chan<- string) {
	send := func(name string) { sendUnlessDone(ctx, themes, name) }
	if err := followXSettings(ctx, send); err != nil {
		slog.Debug("no XSETTINGS tell the theme", "err", err)
		send("")
	}
}

// followXSettings calls report with the name of the GTK theme, initially and after each X event that may have changed
// it. It returns nil when ctx or the connection ends, and an error if it cannot start.
func followXSettings(ctx context.Context, report func(theme string)) error {
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConn()
	if err != nil {
		return err
	}
	closeConn := sync.OnceFunc(conn.Close)
	defer closeConn()
	stop := context.AfterFunc(ctx, closeConn)
	defer stop()
	selection, err := internAtom(conn, fmt.Sprint("_XSETTINGS_S", conn.DefaultScreen))
	if err != nil {
		return err
	}
	property, err := internAtom(conn, "_XSETTINGS_SETTINGS")
	if err != nil {
		return err
	}
	// A new selection owner is announced on the root window.
	root := xproto.Setup(conn).DefaultScreen(conn).Root
	selectEvents(conn, root, xproto.EventMaskStructureNotify)
	for {
		report(readAndWatchTheme(conn, selection, property))
		// Errors are ignored, because they come from requests about an owner that has exited.
		event, err := conn.WaitForEvent()
		if event == nil && err == nil { // the connection has ended
			return nil
		}
	}
}

// readAndWatchTheme returns the theme name that the owner of selection publishes in property, or "". It also
// subscribes to the events that report a change of the property or the end of the owner.
func readAndWatchTheme(conn *xgb.Conn, selection, property xproto.Atom) string {
	owner, _ := xproto.GetSelectionOwner(conn, selection).Reply()
	if owner == nil || owner.Owner == xproto.WindowNone {
		return ""
	}
	selectEvents(conn, owner.Owner, xproto.EventMaskStructureNotify|xproto.EventMaskPropertyChange)
	settings, _ := xproto.GetProperty(conn, false, owner.Owner, property, property, 0, maxXSettings).Reply()
	if settings == nil {
		return ""
	}
	return xsetting(settings.Value, "Net/ThemeName")
}

// internAtom returns the number by which the X server refers to name.
func internAtom(conn *xgb.Conn, name string) (xproto.Atom, error) {
	reply, err := xproto.InternAtom(conn, false, uint16(len(name)), name).Reply()
	if err != nil || reply == nil {
		return xproto.AtomNone, fmt.Errorf("name %s: %w", name, err)
	}
	return reply.Atom, nil
}

// selectEvents makes conn receive the events of a window that are in mask.
func selectEvents(conn *xgb.Conn, window xproto.Window, mask uint32) {
	xproto.ChangeWindowAttributes(conn, window, xproto.CwEventMask, []uint32{mask})
}

// xsetting returns the named string setting from XSETTINGS data, or "" if it is missing or data is malformed.
func xsetting(data []byte, name string) string {
	const (
		headerBytes            = 12
		minSettingBytes        = 12
		stringType, colourType = 1, 2 // value types; 0 is an integer
	)
	if len(data) < headerBytes {
		return ""
	}
	var order binary.ByteOrder = binary.LittleEndian
	if data[0] != 0 {
		order = binary.BigEndian
	}
	data = data[headerBytes:]
	// take consumes n bytes and their padding. It returns nil if too few bytes remain.
	take := func(n uint32) []byte {
		if uint64(n) > uint64(len(data)) {
			data = nil
			return nil
		}
		part := data[:n]
		padded := xgb.Pad(int(n))
		data = data[min(len(data), padded):]
		return part
	}
	for len(data) >= minSettingBytes {
		start := take(4)
		valueType := start[0]
		keyLength := order.Uint16(start[2:])
		key := string(take(uint32(keyLength)))
		take(4)          // the serial number
		value := take(4) // an integer, the first half of a colour, or the length of a string
		switch {
		case value == nil || valueType > colourType:
			return ""
		case valueType == colourType:
			take(4)
		case valueType == stringType:
			text := take(order.Uint32(value))
			if key == name {
				return string(text)
			}
		}
	}
	return ""
}
