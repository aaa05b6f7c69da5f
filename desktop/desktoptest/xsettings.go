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
	const integerType, stringType, colourType = 0, 1, 2
	data := []byte{0, 0, 0, 0, 0, 0, 0, 0} // the byte order, and a serial number
	if order == binary.BigEndian {
		data[0] = 1
	}
	data = order.AppendUint32(data, 4) // the number of settings
	add := func(valueType byte, name string, value []byte) {
		data = append(data, valueType, 0)
		data = order.AppendUint16(data, uint16(len(name)))
		data = appendPadded(data, name)
		data = order.AppendUint32(data, 0) // the setting's serial number
		data = append(data, value...)
	}
	stringValue := func(s string) []byte {
		length := order.AppendUint32(nil, uint32(len(s)))
		return appendPadded(length, s)
	}
	add(integerType, "Xft/DPI", order.AppendUint32(nil, 98304))
	add(colourType, "Test/Colour", make([]byte, 8))
	add(stringType, "Net/IconThemeName", stringValue("elementary-xfce-dark"))
	add(stringType, "Net/ThemeName", stringValue(theme))
	return data
}

// appendPadded appends text to data, and pads the text with zeros to a multiple of four bytes.
func appendPadded(data []byte, text string) []byte {
	padding := make([]byte, xgb.Pad(len(text))-len(text))
	data = append(data, text...)
	return append(data, padding...)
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
	root := xproto.Setup(conn).DefaultScreen(conn).Root
	create := xproto.CreateWindowChecked(conn, 0, owner, root, 0, 0, 1, 1, 0, xproto.WindowClassInputOnly, 0, 0, nil)
	check(create.Check())
	settings := atom("_XSETTINGS_SETTINGS")
	change = func(theme string) {
		data := XSettings(binary.LittleEndian, theme)
		size := uint32(len(data))
		replace := xproto.ChangePropertyChecked(conn, xproto.PropModeReplace, owner, settings, settings, 8, size, data)
		check(replace.Check())
	}
	change(theme)
	check(xproto.SetSelectionOwnerChecked(conn, owner, atom("_XSETTINGS_S0"), xproto.TimeCurrentTime).Check())
	return change
}
