package desktoptest

import (
	"encoding/binary"
	"io"
	"testing"

	"github.com/jezek/xgb"
	"github.com/jezek/xgb/xproto"
)

// XSettings returns XSETTINGS data with the given theme name, preceded by unrelated integer, colour and
// string settings.
func XSettings(order binary.AppendByteOrder, theme string) []byte {
	data := []byte{7: 0} // the byte order, and a serial number
	if order == binary.BigEndian {
		data[0] = 1
	}
	data = order.AppendUint32(data, 4)
	padded := func(text string) []byte { return append([]byte(text), make([]byte, -len(text)&3)...) }
	add := func(kind byte, name string, value []byte) {
		data = append(order.AppendUint16(append(data, kind, 0), uint16(len(name))), padded(name)...)
		data = append(order.AppendUint32(data, 0), value...)
	}
	text := func(s string) []byte { return append(order.AppendUint32(nil, uint32(len(s))), padded(s)...) }
	add(0, "Xft/DPI", order.AppendUint32(nil, 98304))
	add(2, "Test/Colour", make([]byte, 8))
	add(1, "Net/IconThemeName", text("elementary-xfce-dark"))
	add(1, "Net/ThemeName", text(theme))
	return data
}

// StartXSettings publishes a theme on an X server, as XFCE does, until the test ends. The returned function
// changes the theme.
func StartXSettings(t testing.TB, display, theme string) (change func(theme string)) {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConnDisplay(display)
	check(err)
	t.Cleanup(conn.Close)
	atom := func(name string) xproto.Atom {
		reply, err := xproto.InternAtom(conn, false, uint16(len(name)), name).Reply()
		check(err)
		return reply.Atom
	}
	owner, err := xproto.NewWindowId(conn)
	check(err)
	check(xproto.CreateWindowChecked(conn, 0, owner, xproto.Setup(conn).DefaultScreen(conn).Root, 0, 0, 1, 1, 0, xproto.WindowClassInputOnly, 0, 0, nil).Check())
	settings := atom("_XSETTINGS_SETTINGS")
	change = func(theme string) {
		data := XSettings(binary.LittleEndian, theme)
		check(xproto.ChangePropertyChecked(conn, xproto.PropModeReplace, owner, settings, settings, 8, uint32(len(data)), data).Check())
	}
	change(theme)
	check(xproto.SetSelectionOwnerChecked(conn, owner, atom("_XSETTINGS_S0"), xproto.TimeCurrentTime).Check())
	return change
}
