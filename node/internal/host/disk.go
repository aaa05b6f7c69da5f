package host

import (
	"errors"
	"sync/atomic"
	"time"

	"tertulia/chat"
)

// diskHealth tracks whether writes to the disk succeed.
type diskHealth struct {
	diskState   atomic.Pointer[chat.Error] // the last write error; nil if writes succeed
	recoveredAt atomic.Pointer[time.Time]  // when writes recovered; nil if stable or still failing
}

// DiskSteady is how long a failed disk must work again before it is reported as healthy to peers and rooms.
// Without the delay, a flapping disk would keep changing the leader. Users may write immediately.
const DiskSteady = 3 * time.Second

// SetError records the result of a write. A nil error means that the disk works.
func (h *diskHealth) SetError(err error) {
	if err == nil {
		if now := time.Now(); h.diskState.Swap(nil) != nil {
			h.recoveredAt.Store(&now)
		}
		return
	}
	h.recoveredAt.Store(nil)
	e, ok := errors.AsType[*chat.Error](err)
	if !ok {
		e = &chat.Error{
			Code:    chat.CodeDisk,
			Message: "The disk is not writable",
			Hint:    "Free some space or check the disk, then resend the messages that failed. No restart is needed.",
			Err:     err,
		}
	}
	h.diskState.Store(e)
}

// DiskOK reports whether the disk is working and stable. Heartbeats carry this as disk_ok (B1).
func (h *diskHealth) DiskOK() bool { return h.diskState.Load() == nil && h.recoveredAt.Load() == nil }

// Steady returns true once per recovery, when the disk has worked for DiskSteady.
func (h *diskHealth) Steady(now time.Time) bool {
	since := h.recoveredAt.Load()
	return since != nil && now.Sub(*since) >= DiskSteady && h.recoveredAt.CompareAndSwap(since, nil)
}

// DiskIsRecovering reports whether the disk takes writes again, but Steady has not reported that yet.
func (h *diskHealth) DiskIsRecovering() bool { return h.recoveredAt.Load() != nil }

// DiskError returns the user-facing error for a disk that cannot be written. It is never nil.
func (h *diskHealth) DiskError() error {
	if e := h.diskState.Load(); e != nil {
		return e
	}
	return chat.Errorf(chat.CodeDisk, "The disk is not writable.").WithHint("Try again in a moment.")
}

// DiskFails reports whether the last write has failed.
func (h *diskHealth) DiskFails() bool { return h.diskState.Load() != nil }
