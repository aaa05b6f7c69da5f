// Package ibus talks to an input method through the IBus portal on the session bus. IBus and Fcitx 5 both offer it.
package ibus

import (
	"context"
	"image"
	"log/slog"
	"sync"
	"time"

	"github.com/godbus/dbus/v5"

	"tertulia/internal/inputmethod"
)

const (
	portalName       = "org.freedesktop.portal.IBus"
	portalPath       = "/org/freedesktop/IBus"
	createContext    = "org.freedesktop.IBus.Portal.CreateInputContext"
	contextInterface = "org.freedesktop.IBus.InputContext"
)

// Bits of IBus's capabilities and key states.
const (
	showsPreedit uint32 = 1 << 0
	tracksFocus  uint32 = 1 << 3
	releaseBit   uint32 = 1 << 30
)

// keycodeOffset is the difference between the keycodes of X11 and those of Linux, which IBus expects.
const keycodeOffset = 8

// The window waits for these calls.
const (
	keyTimeout     = 3 * time.Second // an engine may load its dictionary at the first key
	connectTimeout = time.Second
	reconnectPause = 5 * time.Second // between attempts to reach an input method that has failed
)

// Engine is an [inputmethod.Engine]. If the input method fails or is restarted, Engine connects again at a later key.
type Engine struct {
	conn    *dbus.Conn
	signals *signalQueue

	context dbus.BusObject // the input context, which is this program's session at IBus; nil after a failure
	retryAt time.Time      // earliest time for the next attempt to create an input context

	// The values that were last set. Only changes of caret and capability are sent.
	hasFocus   bool
	caret      image.Rectangle
	capability uint32
}

// Connect connects to the input method of the session. onEvent is called on another goroutine when an event has come.
func Connect(onEvent func()) (*Engine, error) {
	e := &Engine{signals: &signalQueue{onEvent: onEvent}}
	conn, err := dbus.SessionBusPrivateNoAutoStartup(dbus.WithSignalHandler(e.signals))
	if err != nil {
		return nil, err
	}
	e.conn = conn
	if err := e.open(); err != nil {
		conn.Close()
		return nil, err
	}
	return e, nil
}

// open authenticates to the session bus, subscribes to the input method's signals, and creates the input context.
func (e *Engine) open() error {
	if err := e.conn.Auth(nil); err != nil {
		return err
	}
	if err := e.conn.Hello(); err != nil {
		return err
	}
	err := e.conn.AddMatchSignal(dbus.WithMatchSender(portalName), dbus.WithMatchInterface(contextInterface))
	if err != nil {
		return err
	}
	return e.createContext()
}

// createContext asks the portal for a new input context, and sends it the capabilities and the state of the focus.
func (e *Engine) createContext() error {
	ctx, cancel := context.WithTimeout(context.Background(), connectTimeout)
	defer cancel()
	var path dbus.ObjectPath
	call := e.conn.Object(portalName, portalPath).CallWithContext(ctx, createContext, dbus.FlagNoAutoStart, "Tertulia")
	if err := call.Store(&path); err != nil {
		return err
	}
	e.signals.listenTo(path)
	e.context = e.conn.Object(portalName, path)
	e.capability = tracksFocus | showsPreedit
	e.caret = image.Rectangle{}
	e.callAsync("SetCapabilities", e.capability)
	e.SetFocus(e.hasFocus)
	return nil
}

// ensureContext reports whether there is an input context. If there is none and a retry is due, it tries to create one.
func (e *Engine) ensureContext() bool {
	if e.context != nil {
		return true
	}
	if !time.Now().After(e.retryAt) {
		return false
	}
	if err := e.createContext(); err != nil {
		e.retryAt = time.Now().Add(reconnectPause)
		return false
	}
	return true
}

// callAsync calls a method of the input context without waiting for a reply. A failed input method is only detected by
// the next call of ProcessKey.
func (e *Engine) callAsync(method string, args ...any) {
	if e.context != nil {
		e.context.Go(contextInterface+"."+method, dbus.FlagNoAutoStart|dbus.FlagNoReplyExpected, nil, args...)
	}
}

// ProcessKey implements [inputmethod.Engine].
func (e *Engine) ProcessKey(k inputmethod.Key) (isUsed bool) {
	if !e.ensureContext() {
		return false
	}
	state := k.Modifiers
	if k.Release {
		state |= releaseBit
	}
	ctx, cancel := context.WithTimeout(context.Background(), keyTimeout)
	defer cancel()
	call := e.context.CallWithContext(ctx, contextInterface+".ProcessKeyEvent", dbus.FlagNoAutoStart,
		k.Symbol, k.Code-keycodeOffset, state)
	if err := call.Store(&isUsed); err != nil {
		slog.Warn("the input method does not answer", "err", err)
		e.callAsync("FocusOut")
		e.context = nil
		e.signals.abandon()
		if ctx.Err() != nil { // after a timeout, reconnecting at once would block the window again at each key
			e.retryAt = time.Now().Add(reconnectPause)
		}
		return false
	}
	// Fcitx sends the events of a key after its reply. They have arrived once it has answered another call.
	e.context.CallWithContext(ctx, "org.freedesktop.DBus.Peer.Ping", dbus.FlagNoAutoStart)
	return isUsed
}

// TakeEvents implements [inputmethod.Engine].
func (e *Engine) TakeEvents() []inputmethod.Event { return e.signals.take() }

// SetField implements [inputmethod.Engine].
func (e *Engine) SetField(caret image.Rectangle, showsComposition bool) {
	capability := tracksFocus
	if showsComposition {
		capability |= showsPreedit
	}
	if capability != e.capability {
		e.capability = capability
		e.callAsync("SetCapabilities", capability)
	}
	if caret != e.caret {
		e.caret = caret
		e.callAsync("SetCursorLocation", int32(caret.Min.X), int32(caret.Min.Y), int32(caret.Dx()), int32(caret.Dy()))
	}
}

// SetFocus implements [inputmethod.Engine].
func (e *Engine) SetFocus(focused bool) {
	e.hasFocus = focused
	if focused {
		e.callAsync("FocusIn")
	} else {
		e.callAsync("FocusOut")
	}
}

// Reset implements [inputmethod.Engine].
func (e *Engine) Reset() { e.callAsync("Reset") }

// signalQueue turns the signals of one input context into events. The connection calls it before it reads the next
// message, so the events of a key are queued before the reply to that key arrives.
type signalQueue struct {
	onEvent func() // called after an event is queued, without holding mu

	mu        sync.Mutex
	path      dbus.ObjectPath // of the input context; signals from other paths are ignored
	events    []inputmethod.Event
	preedit   inputmethod.Composition // the latest unfinished text, even if it is hidden
	isVisible bool                    // the input method wants preedit to be shown
}

func (q *signalQueue) listenTo(path dbus.ObjectPath) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.path = path
}

// abandon stops listening to a context that has failed, and commits its unfinished text.
func (q *signalQueue) abandon() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.isVisible {
		q.events = append(q.events, inputmethod.Commit(q.preedit.Text))
	}
	q.path = ""
	q.isVisible = false
}

func (q *signalQueue) take() []inputmethod.Event {
	q.mu.Lock()
	defer q.mu.Unlock()
	events := q.events
	q.events = nil
	return events
}

// DeliverSignal implements dbus.SignalHandler.
func (q *signalQueue) DeliverSignal(iface, name string, s *dbus.Signal) {
	if q.enqueue(iface, name, s) {
		q.onEvent()
	}
}

// enqueue queues the event for a signal of the input context, and reports whether there was such an event.
func (q *signalQueue) enqueue(iface, name string, s *dbus.Signal) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if iface != contextInterface || s.Path != q.path {
		return false
	}
	event := q.eventOf(name, s.Body)
	if event == nil {
		return false
	}
	q.events = append(q.events, event)
	return true
}

// eventOf returns the event for a signal, or nil if the signal is unknown. It also updates the unfinished text. The
// caller must hold q.mu.
func (q *signalQueue) eventOf(name string, body []any) inputmethod.Event {
	switch name {
	case "CommitText":
		return inputmethod.Commit(textOf(argument[dbus.Variant](body, 0)))
	case "ForwardKeyEvent":
		state := argument[uint32](body, 2)
		return inputmethod.Key{
			Symbol:    argument[uint32](body, 0),
			Code:      argument[uint32](body, 1) + keycodeOffset,
			Modifiers: state &^ releaseBit,
			Release:   state&releaseBit != 0,
		}
	case "UpdatePreeditText":
		text := textOf(argument[dbus.Variant](body, 0))
		characters := []rune(text)
		caret := min(int(argument[uint32](body, 1)), len(characters))
		caretBytes := len(string(characters[:caret])) // IBus counts characters
		q.preedit = inputmethod.Composition{Text: text, Caret: caretBytes}
		q.isVisible = argument[bool](body, 2)
	case "ShowPreeditText":
		q.isVisible = true
	case "HidePreeditText":
		q.isVisible = false
	default:
		return nil
	}
	if !q.isVisible {
		return inputmethod.Composition{}
	}
	return q.preedit
}

// textOf returns the string of an IBusText, whose fields are its type's name, attachments, the string and attributes.
func textOf(v dbus.Variant) string {
	fields, _ := v.Value().([]any)
	return argument[string](fields, 2)
}

// argument returns element i of list, or zero if it is missing or of another type.
func argument[T any](list []any, i int) (value T) {
	if i < len(list) {
		value, _ = list[i].(T)
	}
	return value
}
