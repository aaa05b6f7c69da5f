package host

import (
	"context"
	"strconv"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
)

// internetChoice is the user's decision whether the node may use the public DHT.
type internetChoice struct {
	changing longlock.Mutex       // keeps the stored answer and the network in step
	answer   atomic.Pointer[bool] // nil until the user has decided
}

// LoadInternetChoice reads the saved decision. If forced is set, the node uses the public DHT in this run, whatever
// was saved.
func (h *Host) LoadInternetChoice(ctx context.Context, forced bool) error {
	saved, err := h.Store.Get(ctx, SettingInternet)
	if err != nil {
		return err
	}
	if forced || len(saved) > 0 {
		on := forced || string(saved) == strconv.FormatBool(true)
		h.internet.answer.Store(&on)
	}
	return nil
}

// InternetChoice reports whether the node may use the public DHT, and whether the user has decided that yet.
func (h *Host) InternetChoice() (on, answered bool) {
	answer := h.internet.answer.Load()
	if answer == nil {
		return false, false
	}
	return *answer, true
}

// ChooseInternet saves the user's decision and applies it at once.
func (h *Host) ChooseInternet(ctx context.Context, on bool) error {
	h.internet.changing.Lock()
	defer h.internet.changing.Unlock()
	if err := h.Store.Put(ctx, SettingInternet, []byte(strconv.FormatBool(on))); err != nil {
		return err
	}
	h.internet.answer.Store(&on)
	h.Net.UseInternet(on)
	h.Notify(chat.Changes{Node: true})
	return nil
}
