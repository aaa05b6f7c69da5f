package ui

import "time"

// idleAfter is how long after the last keyboard or pointer input the window counts as unattended.
const idleAfter = time.Minute

// attention tracks whether somebody is at the window. The focus does not show that, because an unattended window keeps it.
// No timer runs while the window is idle.
type attention struct {
	OnChange func() // called when isIdle has changed

	later     func(time.Duration, func())
	timeout   time.Duration // see idleAfter
	isWatched bool          // input is reported; otherwise the timeout does not apply
	isIdle    bool
	lastInput time.Time
	hasTimer  bool
}

// noteInput records that the user has just done something.
func (a *attention) noteInput() {
	a.lastInput = time.Now()
	if a.isWatched && !a.hasTimer {
		a.hasTimer = true
		a.later(a.timeout, a.expire)
	}
	if a.isIdle {
		a.isIdle = false
		a.OnChange()
	}
}

// expire makes the window idle, or waits for the rest of the timeout if there was input meanwhile.
func (a *attention) expire() {
	if left := a.timeout - time.Since(a.lastInput); left > 0 {
		a.later(left, a.expire)
		return
	}
	a.hasTimer, a.isIdle = false, true
	a.OnChange()
}

// watchInput calls Config.WatchInput once.
func (w *Window) watchInput() {
	watch := w.config.WatchInput
	if watch == nil || w.unopened {
		return
	}
	w.config.WatchInput = nil
	a := &w.attention
	a.isWatched = watch(w.win, a.noteInput)
	if !a.isIdle || !a.isWatched { // without reports of input, an idle window would stay idle forever
		a.noteInput()
	}
}
