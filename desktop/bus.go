package desktop

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/godbus/dbus/v5"
)

const (
	maxNotes    = 32              // capacity of the notification queue
	callTimeout = 2 * time.Second // timeout of a call on the session bus
)

// AppID identifies the program to the desktop. It is also the base name of the .desktop file.
const AppID = "io.tertulia.Tertulia"

// Names on the session bus.
const (
	notifyName  = "org.freedesktop.Notifications"
	notifyPath  = "/org/freedesktop/Notifications"
	watcherName = "org.kde.StatusNotifierWatcher" // has an owner while there is a system tray
	busName     = "org.freedesktop.DBus"
)

// Note is a desktop notification about a room. It replaces the room's previous notification.
type Note struct {
	Room  string // room ID
	Title string
	Text  string // if empty, the previous notification is just removed
	Open  string // label of the action that opens the room
}

// Bus is a connection to the D-Bus session bus of a Linux desktop. It shows notifications directly, because
// the GUI toolkit's notifications cannot be replaced, removed or clicked.
type Bus struct {
	// OnOpen is called with the room of a notification that was clicked.
	OnOpen func(room string)
	// OnTray is called when a system tray appears or disappears.
	OnTray func(bool)

	conn  *dbus.Conn
	notes chan Note
	tray  atomic.Bool

	ids map[string]uint32 // IDs of visible notifications, by room; used only by Run
}

// Connect connects to the session bus. It returns nil, nil if there is no bus. The caller must set any
// callbacks before calling Run.
func Connect() (*Bus, error) {
	address := busAddress()
	if address == "" {
		return nil, nil
	}
	conn, err := dbus.Connect(address)
	if err != nil {
		return nil, fmt.Errorf("desktop: join the session bus: %w", err)
	}
	b := &Bus{
		OnOpen: func(string) {},
		OnTray: func(bool) {},
		conn:   conn,
		notes:  make(chan Note, maxNotes),
		ids:    map[string]uint32{},
	}
	if err := b.watch(); err != nil {
		conn.Close()
		return nil, fmt.Errorf("desktop: watch the session bus: %w", err)
	}
	return b, nil
}

// HasKeyring reports whether the system may have a keyring. On Linux the keyring requires a session bus.
func HasKeyring() bool {
	return runtime.GOOS == "windows" || runtime.GOOS == "darwin" || busAddress() != ""
}

// busAddress returns the address of the session bus, or "" if there is none. Unlike the dbus library, it
// never launches a bus.
func busAddress() string {
	if address := os.Getenv("DBUS_SESSION_BUS_ADDRESS"); address != "" {
		return address
	}
	dir := os.Getenv("XDG_RUNTIME_DIR")
	if dir == "" {
		return ""
	}
	path := filepath.Join(dir, "bus")
	if info, err := os.Stat(path); err != nil || info.Mode()&os.ModeSocket == 0 {
		return ""
	}
	return "unix:path=" + path
}

// watch subscribes to the signals that Run handles, and asks whether there is a tray.
func (b *Bus) watch() error {
	ctx, cancel := context.WithTimeout(context.Background(), callTimeout)
	defer cancel()
	matches := [][]dbus.MatchOption{
		{dbus.WithMatchInterface(notifyName), dbus.WithMatchObjectPath(notifyPath)},
		{dbus.WithMatchInterface(busName), dbus.WithMatchMember("NameOwnerChanged"), dbus.WithMatchArg(0, watcherName)},
	}
	for _, match := range matches {
		if err := b.conn.AddMatchSignalContext(ctx, match...); err != nil {
			return err
		}
	}
	var hasTray bool
	call := b.conn.BusObject().CallWithContext(ctx, busName+".NameHasOwner", 0, watcherName)
	if err := call.Store(&hasTray); err != nil {
		return err
	}
	b.tray.Store(hasTray)
	return nil
}

// HasTray reports whether the desktop has a system tray to which the window can be minimized.
func (b *Bus) HasTray() bool { return b.tray.Load() }

// Notify queues n for display. It never blocks, and drops n if the queue is full.
func (b *Bus) Notify(n Note) {
	select {
	case b.notes <- n:
	default:
	}
}

// Run shows notifications and handles signals until ctx ends, then returns nil.
func (b *Bus) Run(ctx context.Context) error {
	defer b.conn.Close()
	signals := make(chan *dbus.Signal, maxNotes)
	b.conn.Signal(signals)
	for {
		select {
		case <-ctx.Done():
			return nil
		case n := <-b.notes:
			if err := b.show(ctx, n); err != nil && ctx.Err() == nil {
				slog.Warn("notification not shown", "err", err)
			}
		case s, ok := <-signals:
			if !ok { // the connection has ended
				<-ctx.Done()
				return nil
			}
			b.handle(s)
		}
	}
}

// show displays n in place of the room's previous notification. If n has no text, show only closes the previous one.
func (b *Bus) show(ctx context.Context, n Note) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	object := b.conn.Object(notifyName, notifyPath)
	id := b.ids[n.Room]
	if n.Text == "" {
		if id == 0 {
			return nil
		}
		delete(b.ids, n.Room)
		return object.CallWithContext(ctx, notifyName+".CloseNotification", 0, id).Err
	}
	text := n.Text
	if b.supportsMarkup(ctx) {
		text = markupEscaper.Replace(text)
	}
	hints := map[string]dbus.Variant{
		"desktop-entry": dbus.MakeVariant(AppID),
		"category":      dbus.MakeVariant("im.received"),
	}
	const defaultExpiry = int32(-1)        // the notification server decides when the notification expires
	actions := []string{"default", n.Open} // the key of the action for a click, and its label
	call := object.CallWithContext(ctx, notifyName+".Notify", 0,
		"Tertulia", id, AppID, n.Title, text, actions, hints, defaultExpiry)
	if err := call.Store(&id); err != nil {
		return err
	}
	b.ids[n.Room] = id
	return nil
}

// markupEscaper escapes text for notification markup. Quotation marks are not escaped, because GNOME would display
// "&#39;" literally.
var markupEscaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

// supportsMarkup reports whether the notification server may interpret the body as markup. The result is not
// cached, because the server can be replaced. Titles are never markup.
func (b *Bus) supportsMarkup(ctx context.Context) bool {
	var capabilities []string
	server := b.conn.Object(notifyName, notifyPath)
	err := server.CallWithContext(ctx, notifyName+".GetCapabilities", 0).Store(&capabilities)
	return err != nil || slices.Contains(capabilities, "body-markup")
}

// handle processes a D-Bus signal. It ignores signals about other programs' notifications.
func (b *Bus) handle(s *dbus.Signal) {
	switch s.Name {
	case busName + ".NameOwnerChanged":
		b.onNameOwnerChanged(s)
	case notifyName + ".ActionInvoked":
		b.onActionInvoked(s)
	case notifyName + ".NotificationClosed":
		b.onNotificationClosed(s)
	}
}

// onNameOwnerChanged records that the system tray has appeared or disappeared.
func (b *Bus) onNameOwnerChanged(s *dbus.Signal) {
	var name, oldOwner, newOwner string
	err := dbus.Store(s.Body, &name, &oldOwner, &newOwner)
	if err != nil || name != watcherName {
		return
	}
	hasTray := newOwner != ""
	b.tray.Store(hasTray)
	b.OnTray(hasTray)
}

// onActionInvoked opens the room of a notification that was clicked.
func (b *Bus) onActionInvoked(s *dbus.Signal) {
	var id uint32
	var action string
	err := dbus.Store(s.Body, &id, &action)
	if err != nil || action != "default" {
		return
	}
	if room, ok := b.roomOf(id); ok {
		b.OnOpen(room)
	}
}

// onNotificationClosed forgets a notification that is no longer visible.
func (b *Bus) onNotificationClosed(s *dbus.Signal) {
	var id, reason uint32
	if err := dbus.Store(s.Body, &id, &reason); err != nil {
		return
	}
	if room, ok := b.roomOf(id); ok {
		delete(b.ids, room)
	}
}

// roomOf returns the room of a notification. It returns false if the notification belongs to another program.
func (b *Bus) roomOf(id uint32) (string, bool) {
	for room, i := range b.ids {
		if i == id {
			return room, true
		}
	}
	return "", false
}
