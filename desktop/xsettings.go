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
	if err := followXSettings(ctx, func(name string) { offer(ctx, themes, name) }); err != nil {
		slog.Debug("no XSETTINGS tell the theme", "err", err)
		offer(ctx, themes, "")
	}
}

func followXSettings(ctx context.Context, tell func(theme string)) error {
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConn()
	if err != nil {
		return err
	}
	hangUp := sync.OnceFunc(conn.Close)
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()
	var atoms [2]xproto.Atom
	for i, name := range []string{fmt.Sprint("_XSETTINGS_S", conn.DefaultScreen), "_XSETTINGS_SETTINGS"} {
		reply, err := xproto.InternAtom(conn, false, uint16(len(name)), name).Reply()
		if err != nil || reply == nil {
			return fmt.Errorf("name %s: %w", name, err)
		}
		atoms[i] = reply.Atom
	}
	listen := func(w xproto.Window, events uint32) {
		xproto.ChangeWindowAttributes(conn, w, xproto.CwEventMask, []uint32{events})
	}
	// A new selection owner is announced on the root window.
	listen(xproto.Setup(conn).DefaultScreen(conn).Root, xproto.EventMaskStructureNotify)
	for {
		theme := ""
		if owner, _ := xproto.GetSelectionOwner(conn, atoms[0]).Reply(); owner != nil && owner.Owner != xproto.WindowNone {
			listen(owner.Owner, xproto.EventMaskStructureNotify|xproto.EventMaskPropertyChange)
			if all, _ := xproto.GetProperty(conn, false, owner.Owner, atoms[1], atoms[1], 0, maxXSettings).Reply(); all != nil {
				theme = xsetting(all.Value, "Net/ThemeName")
			}
		}
		tell(theme)
		if event, err := conn.WaitForEvent(); event == nil && err == nil { // ignore errors, which come from an owner that has exited
			return nil
		}
	}
}

// xsetting returns the named string setting from XSETTINGS data, or "" if it is missing or data is malformed.
func xsetting(data []byte, name string) string {
	const (
		head         = 12   // header size in bytes, and minimum size of a setting
		text, colour = 1, 2 // value types; 0 is an integer
	)
	if len(data) < head {
		return ""
	}
	var order binary.ByteOrder = binary.LittleEndian
	if data[0] != 0 {
		order = binary.BigEndian
	}
	data = data[head:]
	// take consumes n bytes and their padding. It returns nil if too few bytes remain.
	take := func(n uint32) []byte {
		if uint64(n) > uint64(len(data)) {
			data = nil
			return nil
		}
		part := data[:n]
		data = data[min(len(data), (int(n)+3)&^3):]
		return part
	}
	for len(data) >= head {
		kind := take(4)
		key := string(take(uint32(order.Uint16(kind[2:]))))
		take(4) // the serial number
		value := take(4)
		switch {
		case value == nil || kind[0] > colour:
			return ""
		case kind[0] == colour:
			take(4)
		case kind[0] == text:
			value = take(order.Uint32(value))
			if key == name {
				return string(value)
			}
		}
	}
	return ""
}
