//go:build !windows

package clipboard

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jezek/xgb"
	"github.com/jezek/xgb/xproto"
)

const (
	chunkBytes   = 128 << 10                 // bytes sent per X request
	maxEvents    = 2 * maxBytes / chunkBytes // event buffer for Paste; each chunk causes an event
	replyTimeout = 5 * time.Second           // timeout for each reply from the clipboard owner
)

// atomBytes is the size of an atom, the number by which X11 refers to a name.
const atomBytes = 4

// X11 clipboard formats (selection targets).
const (
	formatTargets = "TARGETS" // the list of the formats that the clipboard owner offers
	formatFiles   = "text/uri-list"
	formatPNG     = "image/png"
	formatJPEG    = "image/jpeg"
)

// Paste returns the file paths on the clipboard or, failing that, the picture. Both are nil if it holds
// neither. Paste must not be called on the GUI goroutine, which may have to serve the request.
func Paste() (paths []string, picture []byte, err error) {
	x, err := connection()
	if err != nil {
		return nil, nil, err
	}
	x.pasting.Lock()
	defer x.pasting.Unlock()
	offered, err := x.offeredFormats()
	if err != nil {
		return nil, nil, err
	}
	for _, format := range []string{formatFiles, formatPNG, formatJPEG} {
		if !offered[x.atoms[format]] {
			continue
		}
		data, err := x.read(format)
		if err != nil {
			return nil, nil, err
		}
		if format != formatFiles {
			return nil, data, nil
		}
		if paths := pathsIn(string(data)); paths != nil {
			return paths, nil, nil
		}
	}
	return nil, nil, nil
}

// offeredFormats returns the set of formats in which the clipboard content is available.
func (x *display) offeredFormats() (map[xproto.Atom]bool, error) {
	list, err := x.read(formatTargets)
	if err != nil {
		return nil, err
	}
	offered := make(map[xproto.Atom]bool)
	for len(list) >= atomBytes {
		offered[xproto.Atom(xgb.Get32(list))] = true
		list = list[atomBytes:]
	}
	return offered, nil
}

// pathsIn returns the local file paths in a list of URIs.
func pathsIn(list string) (paths []string) {
	for line := range strings.Lines(list) {
		u, err := url.Parse(strings.TrimRight(line, "\r\n\x00"))
		if err != nil {
			continue
		}
		isLocal := u.Host == "" || u.Host == "localhost"
		if u.Scheme == "file" && isLocal {
			paths = append(paths, u.Path)
		}
	}
	return paths
}

// CopyPicture offers a PNG to other programs, until something else is copied or this program ends.
func CopyPicture(png []byte) error {
	x, err := connection()
	if err != nil {
		return err
	}
	x.copied.Store(&png)
	return xproto.SetSelectionOwnerChecked(x.conn, x.window, x.atoms["CLIPBOARD"], xproto.TimeCurrentTime).Check()
}

// display is an X11 connection with an invisible window for clipboard transfers.
type display struct {
	conn    *xgb.Conn
	window  xproto.Window
	atoms   map[string]xproto.Atom // by name
	copied  atomic.Pointer[[]byte] // the PNG that this program offers, or nil
	pasting sync.Mutex             // held while reading from the events channel
	events  chan xgb.Event         // passes the clipboard owner's replies from listen to Paste
}

// connection returns the shared X11 connection, which is opened on first use. It is never closed, because a
// clipboard owner that replies to a destroyed window exits with BadWindow, and the owner may be this program.
var connection = sync.OnceValues(openDisplay)

// openDisplay connects to the X server, creates the invisible window, and starts to handle its events.
func openDisplay() (*display, error) {
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConn()
	if err != nil {
		return nil, fmt.Errorf("clipboard: connect: %w", err)
	}
	x := &display{
		conn:   conn,
		atoms:  make(map[string]xproto.Atom),
		events: make(chan xgb.Event, maxEvents),
	}
	for _, name := range []string{"CLIPBOARD", "INCR", formatTargets, formatFiles, formatPNG, formatJPEG} {
		reply, err := xproto.InternAtom(conn, false, uint16(len(name)), name).Reply()
		if err != nil {
			return nil, fmt.Errorf("clipboard: name %s: %w", name, err)
		}
		x.atoms[name] = reply.Atom
	}
	x.window, err = xproto.NewWindowId(conn)
	if err != nil {
		return nil, fmt.Errorf("clipboard: make a window: %w", err)
	}
	root := xproto.Setup(conn).DefaultScreen(conn).Root
	xproto.CreateWindow(conn, 0, x.window, root, 0, 0, 1, 1, 0,
		xproto.WindowClassInputOnly, 0, xproto.CwEventMask, []uint32{xproto.EventMaskPropertyChange})
	go x.listen()
	return x, nil
}

// listen handles X events until the connection ends. It serves other programs' requests for the copied picture, and
// queues the remaining events for Paste.
func (x *display) listen() {
	for {
		event, err := x.conn.WaitForEvent()
		switch e := event.(type) {
		case nil:
			if err == nil { // the connection has ended
				return
			}
		case xproto.SelectionRequestEvent:
			x.serve(e)
		case xproto.SelectionClearEvent: // something else was copied
			x.copied.Store(nil)
		default:
			select {
			case x.events <- e:
			default: // the buffer is full, so no Paste is reading
			}
		}
	}
}

// serve answers another program's request for the clipboard content.
func (x *display) serve(e xproto.SelectionRequestEvent) {
	png := x.copied.Load()
	switch {
	case png != nil && e.Target == x.atoms[formatTargets]:
		formats := make([]byte, 2*atomBytes)
		xgb.Put32(formats, uint32(x.atoms[formatTargets]))
		xgb.Put32(formats[atomBytes:], uint32(x.atoms[formatPNG]))
		xproto.ChangeProperty(x.conn, xproto.PropModeReplace, e.Requestor, e.Property, xproto.AtomAtom, 32, 2, formats)
	case png != nil && e.Target == x.atoms[formatPNG]:
		mode := byte(xproto.PropModeReplace)
		for chunk := range slices.Chunk(*png, chunkBytes) {
			xproto.ChangeProperty(x.conn, mode, e.Requestor, e.Property, e.Target, 8, uint32(len(chunk)), chunk)
			mode = xproto.PropModeAppend
		}
	default:
		e.Property = xproto.AtomNone // refuses the request
	}
	done := xproto.SelectionNotifyEvent{
		Time:      e.Time,
		Requestor: e.Requestor,
		Selection: e.Selection,
		Target:    e.Target,
		Property:  e.Property,
	}
	xproto.SendEvent(x.conn, false, e.Requestor, xproto.EventMaskNoEvent, string(done.Bytes()))
}

// read returns the clipboard content in the named format, or nil if it is unavailable. Large content arrives
// in chunks (ICCCM 2.7.2).
func (x *display) read(name string) ([]byte, error) {
	for len(x.events) > 0 { // discard the events of earlier transfers
		<-x.events
	}
	format := x.atoms[name] // also used as the property that receives the data
	xproto.ConvertSelection(x.conn, x.window, x.atoms["CLIPBOARD"], format, format, xproto.TimeCurrentTime)
	var content []byte
	isChunked := false
	for {
		hasData, err := x.await(format, isChunked)
		if !hasData {
			return nil, err
		}
		// Reading deletes the property, which asks the owner for the next chunk.
		request := xproto.GetProperty(x.conn, true, x.window, format, xproto.GetPropertyTypeAny, 0, maxBytes/4)
		chunk, err := request.Reply()
		if err != nil {
			return nil, fmt.Errorf("clipboard: read %s: %w", name, err)
		}
		if chunk.BytesAfter > 0 || len(content)+len(chunk.Value) > maxBytes {
			return nil, errTooLarge
		}
		if !isChunked && chunk.Type == x.atoms["INCR"] { // the owner announces that chunks follow
			isChunked = true
			continue
		}
		content = append(content, chunk.Value...)
		if !isChunked || len(chunk.Value) == 0 { // an empty chunk ends the transfer
			return content, nil
		}
	}
}

// await waits for the clipboard owner's reply, or for the next chunk if isChunked is set. It reports whether
// there is data to read.
func (x *display) await(format xproto.Atom, isChunked bool) (bool, error) {
	timeout := time.After(replyTimeout)
	for {
		select {
		case event := <-x.events:
			switch e := event.(type) {
			case xproto.SelectionNotifyEvent:
				if !isChunked && e.Target == format {
					return e.Property != xproto.AtomNone, nil
				}
			case xproto.PropertyNotifyEvent:
				isNewChunk := e.Atom == format && e.State == xproto.PropertyNewValue
				if isChunked && isNewChunk {
					return true, nil
				}
			}
		case <-timeout:
			return false, errors.New("clipboard: its owner does not answer")
		}
	}
}
