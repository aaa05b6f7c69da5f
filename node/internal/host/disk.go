package host

import (
	"errors"
	"sync/atomic"
	"time"

	"tertulia/chat"
)

// diskHealth says whether the disk takes writes.
type diskHealth struct {
	diskState atomic.Pointer[chat.Error] // nil: it does
	mended    atomic.Pointer[time.Time]  // since when it does again; nil: it is steady, or takes none
}

// DiskSteady is how long a disk that failed must have taken writes before peers and
// rooms are told so: one at the edge would else change who leads with every try. People
// may write at once.
const DiskSteady = 3 * time.Second

// SetError notes why the disk takes no writes; nil means that it does.
func (h *diskHealth) SetError(err error) {
	if err == nil {
		if now := time.Now(); h.diskState.Swap(nil) != nil {
			h.mended.Store(&now)
		}
		return
	}
	h.mended.Store(nil)
	e, ok := errors.AsType[*chat.Error](err)
	if !ok {
		e = &chat.Error{Code: chat.CodeDisk, Message: "The disk takes no writes", Hint: "Free some space or check the disk, then send again what was refused. No restart is needed.", Err: err}
	}
	h.diskState.Store(e)
}

// DiskOK is disk_ok of B1.
func (h *diskHealth) DiskOK() bool { return h.diskState.Load() == nil && h.mended.Load() == nil }

// Steady reports, once, that the disk has become steady.
func (h *diskHealth) Steady(now time.Time) bool {
	since := h.mended.Load()
	return since != nil && now.Sub(*since) >= DiskSteady && h.mended.CompareAndSwap(since, nil)
}

// DiskError says why nothing can be written now.
func (h *diskHealth) DiskError() error {
	if e := h.diskState.Load(); e != nil {
		return e
	}
	return chat.Errorf(chat.CodeDisk, "The disk takes no writes.").WithHint("Try again in a moment.")
}

// DiskFails reports whether the last write has failed.
func (h *diskHealth) DiskFails() bool { return h.diskState.Load() != nil }
