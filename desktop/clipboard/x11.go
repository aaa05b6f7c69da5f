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
	partBytes  = 128 << 10                // bytes sent per X request
	maxAnswers = 2 * maxBytes / partBytes // event buffer for Paste; each chunk causes an event
	patience   = 5 * time.Second          // timeout for each reply from the clipboard owner
)

// X11 clipboard formats (selection targets).
const (
	formForms = "TARGETS"
	formFiles = "text/uri-list"
	formPNG   = "image/png"
	formJPEG  = "image/jpeg"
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
	forms, err := x.read(formForms)
	offered := make(map[xproto.Atom]bool)
	for ; len(forms) >= 4; forms = forms[4:] {
		offered[xproto.Atom(xgb.Get32(forms))] = true
	}
	for _, form := range []string{formFiles, formPNG, formJPEG} {
		if !offered[x.atoms[form]] {
			continue
		}
		data, err := x.read(form)
		if err != nil || form != formFiles {
			return nil, data, err
		}
		if paths := pathsIn(string(data)); paths != nil {
			return paths, nil, nil
		}
	}
	return nil, nil, err
}

// pathsIn returns the local file paths in a list of URIs.
func pathsIn(list string) (paths []string) {
	for line := range strings.Lines(list) {
		if u, err := url.Parse(strings.TrimRight(line, "\r\n\x00")); err == nil && u.Scheme == "file" && (u.Host == "" || u.Host == "localhost") {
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
	atoms   map[string]xproto.Atom
	copied  atomic.Pointer[[]byte]
	pasting sync.Mutex // held while reading from the answers channel
	answers chan xgb.Event
}

// connection returns the shared X11 connection, which is opened on first use. It is never closed, because a
// clipboard owner that replies to a destroyed window exits with BadWindow, and the owner may be this program.
var connection = sync.OnceValues(func() (*display, error) {
	xgb.Logger.SetOutput(io.Discard)
	conn, err := xgb.NewConn()
	if err != nil {
		return nil, fmt.Errorf("clipboard: connect: %w", err)
	}
	x := &display{conn: conn, atoms: make(map[string]xproto.Atom), answers: make(chan xgb.Event, maxAnswers)}
	for _, name := range []string{"CLIPBOARD", "INCR", formForms, formFiles, formPNG, formJPEG} {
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
	xproto.CreateWindow(conn, 0, x.window, xproto.Setup(conn).DefaultScreen(conn).Root, 0, 0, 1, 1, 0,
		xproto.WindowClassInputOnly, 0, xproto.CwEventMask, []uint32{xproto.EventMaskPropertyChange})
	go x.listen()
	return x, nil
})

func (x *display) listen() {
	for {
		switch e, err := x.conn.WaitForEvent(); e := e.(type) {
		case nil:
			if err == nil { // the connection has ended
				return
			}
		case xproto.SelectionRequestEvent:
			x.serve(e)
		case xproto.SelectionClearEvent:
			x.copied.Store(nil)
		default:
			select {
			case x.answers <- e:
			default: // the buffer is full, so no Paste is reading
			}
		}
	}
}

// serve answers another program's request for the clipboard content.
func (x *display) serve(e xproto.SelectionRequestEvent) {
	switch png := x.copied.Load(); {
	case png != nil && e.Target == x.atoms[formForms]:
		forms := make([]byte, 8)
		xgb.Put32(forms, uint32(x.atoms[formForms]))
		xgb.Put32(forms[4:], uint32(x.atoms[formPNG]))
		xproto.ChangeProperty(x.conn, xproto.PropModeReplace, e.Requestor, e.Property, xproto.AtomAtom, 32, 2, forms)
	case png != nil && e.Target == x.atoms[formPNG]:
		mode := byte(xproto.PropModeReplace)
		for part := range slices.Chunk(*png, partBytes) {
			xproto.ChangeProperty(x.conn, mode, e.Requestor, e.Property, e.Target, 8, uint32(len(part)), part)
			mode = xproto.PropModeAppend
		}
	default:
		e.Property = xproto.AtomNone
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
func (x *display) read(name string) (all []byte, err error) {
	for len(x.answers) > 0 {
		<-x.answers
	}
	form := x.atoms[name] // also used as the property that receives the data
	xproto.ConvertSelection(x.conn, x.window, x.atoms["CLIPBOARD"], form, form, xproto.TimeCurrentTime)
	for inParts := false; ; inParts = true {
		if has, err := x.await(form, inParts); !has {
			return nil, err
		}
		part, err := xproto.GetProperty(x.conn, true, x.window, form, xproto.GetPropertyTypeAny, 0, maxBytes/4).Reply()
		switch {
		case err != nil:
			return nil, fmt.Errorf("clipboard: read %s: %w", name, err)
		case part.BytesAfter > 0 || len(all)+len(part.Value) > maxBytes:
			return nil, errTooLarge
		case !inParts && part.Type == x.atoms["INCR"]:
			continue
		}
		all = append(all, part.Value...)
		if !inParts || len(part.Value) == 0 {
			return all, nil
		}
	}
}

// await waits for the clipboard owner's reply, or for the next chunk if inParts is set. It reports whether
// there is data to read.
func (x *display) await(form xproto.Atom, inParts bool) (bool, error) {
	for late := time.After(patience); ; {
		select {
		case e := <-x.answers:
			if answer, ok := e.(xproto.SelectionNotifyEvent); ok && !inParts && answer.Target == form {
				return answer.Property != xproto.AtomNone, nil
			}
			if change, ok := e.(xproto.PropertyNotifyEvent); ok && inParts && change.Atom == form && change.State == xproto.PropertyNewValue {
				return true, nil
			}
		case <-late:
			return false, errors.New("clipboard: its owner does not answer")
		}
	}
}
