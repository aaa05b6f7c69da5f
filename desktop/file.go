// Package desktop integrates the program with the desktop environment. It stores the window's settings in
// files, opens files in other programs, and configures autostart. On Linux it uses the D-Bus session bus to
// show notifications and detect the system tray. It does not depend on the UI.
package desktop

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"time"

	"github.com/BurntSushi/toml"
	"github.com/natefinch/atomic"

	"tertulia/chat"
	"tertulia/internal/text/charset"
	"tertulia/storage/datakey"
)

const (
	maxFileBytes  = 4 << 20                // size limit of a file read by Load
	writeInterval = 500 * time.Millisecond // minimum interval between writes of a File
)

// Load decodes the TOML file name over the given defaults. A missing file is not an error. If key is not
// nil, it is used to decrypt the file. The repair callback replaces invalid values and reports whether there
// were any.
//
// If part of the file is invalid, Load renames the file to name.broken and returns the remaining values with
// a user-facing *chat.Error.
func Load[T any](name string, key *datakey.Key, defaults T, repair func(*T) bool) (T, error) {
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return defaults, nil
	}
	if err != nil || !info.Mode().IsRegular() {
		return defaults, errUnreadable(name, err)
	}
	if info.Size() > maxFileBytes {
		return defaults, setAside(name, fmt.Errorf("desktop: %s has more than %d bytes", name, maxFileBytes))
	}
	text, err := os.ReadFile(name)
	if err != nil {
		return defaults, errUnreadable(name, err)
	}
	if key != nil {
		if plain, err := key.Open(text); err == nil { // on failure, assume plaintext from an older version
			text = plain
		}
	}
	v := defaults
	meta, err := toml.NewDecoder(charset.NewReader(bytes.NewReader(text))).Decode(&v)
	if err != nil {
		return defaults, setAside(name, fmt.Errorf("desktop: read %s: %w", name, err))
	}
	wasRepaired := repair(&v)
	if unknown := meta.Undecoded(); len(unknown) > 0 {
		return v, setAside(name, fmt.Errorf("desktop: %s has the unknown key %s", name, unknown[0]))
	}
	if wasRepaired {
		return v, setAside(name, fmt.Errorf("desktop: %s has values that are not allowed", name))
	}
	return v, nil
}

// errUnreadable returns the user-facing error for a file that cannot be read.
func errUnreadable(name string, cause error) error {
	return chat.Errorf(chat.CodeDisk, "%s cannot be read.", name).
		WithCause(cause).
		WithHint("The window starts with its default settings.")
}

// setAside renames an invalid file to name.broken, so that the next write does not destroy it. It returns the
// user-facing error that explains this.
func setAside(name string, cause error) error {
	newName := name + ".broken"
	if err := os.Rename(name, newName); err != nil {
		return errUnreadable(name, errors.Join(cause, err))
	}
	e := chat.Errorf(chat.CodeInvalid, "The contents of %s are invalid.", name)
	if chat.CodeOf(cause) == chat.CodeInvalid { // an encoding error from package charset
		e = chat.Errorf(chat.CodeInvalid, "%s is not UTF-8 or UTF-16 text.", name)
	}
	return e.WithCause(cause).
		WithHint(
			"The file has been renamed to %s. Settings that could not be read have been reset to "+
				"their defaults.", newName)
}

// save atomically writes v as TOML to the file name, readable only by its owner. The file is encrypted unless
// key is nil. After a power cut it has either the old or the new content.
func save(name string, key *datakey.Key, v any) error {
	text, err := toml.Marshal(v)
	if err != nil {
		return fmt.Errorf("desktop: write %s: %w", name, err)
	}
	if key != nil {
		text = key.Seal(text)
	}
	if err := atomic.WriteFile(name, bytes.NewReader(text)); err != nil {
		return fmt.Errorf("desktop: write %s: %w", name, err)
	}
	return nil
}

// File persists a value to a TOML file in the background.
type File[T any] struct {
	Value   T     // the content of the file when it was opened
	Trouble error // a *chat.Error if the file could not be fully loaded

	name    string
	key     *datakey.Key
	pending chan T        // holds the newest value that is not yet written, if any
	stop    chan struct{} // closed by Close
	done    chan struct{} // closed when run has returned
}

// Open reads the file name as Load does. The caller must close it.
func Open[T any](name string, key *datakey.Key, defaults T, repair func(*T) bool) *File[T] {
	f := &File[T]{
		name:    name,
		key:     key,
		pending: make(chan T, 1),
		stop:    make(chan struct{}),
		done:    make(chan struct{}),
	}
	f.Value, f.Trouble = Load(name, key, defaults, repair)
	if f.Trouble != nil {
		slog.Warn("settings not understood", "err", errors.Unwrap(f.Trouble))
	}
	if f.Trouble != nil || key != nil { // rewriting also encrypts a plaintext file
		f.Keep(f.Value)
	}
	go f.run()
	return f
}

// Keep schedules v to be written, replacing any pending value. It never blocks. It must not be called
// concurrently or after Close.
func (f *File[T]) Keep(v T) {
	select {
	case <-f.pending:
	default:
	}
	f.pending <- v
}

// Close writes any pending value and stops the background writer.
func (f *File[T]) Close() {
	close(f.stop)
	<-f.done
}

// run writes pending values, at most one per writeInterval. After Close, it writes the last value without delay.
func (f *File[T]) run() {
	defer close(f.done)
	for {
		select {
		case v := <-f.pending:
			f.write(v)
		case <-f.stop:
			select {
			case v := <-f.pending:
				f.write(v)
			default:
			}
			return
		}
		pause := time.NewTimer(writeInterval)
		select {
		case <-pause.C:
		case <-f.stop:
			pause.Stop()
		}
	}
}

func (f *File[T]) write(v T) {
	if err := save(f.name, f.key, v); err != nil {
		slog.Warn("settings not saved", "file", f.name, "err", err)
	}
}
