package replica

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"maps"

	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/storage"
)

// Two linked devices may not meet for weeks. Each can write a letter to the other as a hidden line of a room that they
// share, so that the members carry it. The text of the line is the sealed letter, in base64.

// letterInbox collects the letters that linked devices have written into a room. It stores them as settings, which
// package devices reads and deletes.
type letterInbox struct {
	unsaved map[string][]byte // settings that the next commit stores
}

// take keeps the letter in e, if e has one and this device is linked. The author may be a device of the person that this one
// has yet to hear of.
func (in *letterInbox) take(e *ordering.Entry, p *ordering.Payload, linked *people.Linked) {
	sender := e.Origin.Device
	if p == nil || !clientid.Letter.Marks(e.Kind, e.Client.ID) || len(linked.Book()) == 0 {
		return
	}
	sealed, err := base64.StdEncoding.DecodeString(p.Text)
	if err != nil || len(sealed) == 0 {
		return
	}
	if in.unsaved == nil {
		in.unsaved = make(map[string][]byte)
	}
	hash := e.Ref().Hash
	in.unsaved[host.SettingCarriedLetter+hex.EncodeToString(sender[:])+"/"+hex.EncodeToString(hash[:])] = sealed
}

// save adds the new letters to a commit.
func (in *letterInbox) save(w *storage.Write) {
	if len(in.unsaved) == 0 {
		return
	}
	maps.Copy(in.unsaved, w.Put)
	w.Put = in.unsaved
	in.unsaved = nil
}

// LetterEntry returns the line that carries a sealed letter to a linked device.
func (r *Room) LetterEntry(sealed []byte) *PendingEntry {
	p := ordering.Payload{Name: r.Host.NodeID, Text: base64.StdEncoding.EncodeToString(sealed)}
	return r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.Letter.ID(rand.Text()), p)
}
