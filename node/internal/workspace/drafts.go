// Package workspace merges the drafts and folders of a person's linked devices (docs/protocol/members.md#devices).
//
// A window hands in its current workspace together with the last result that it took over, its base. The difference between
// the two is what the user has changed in that window.
package workspace

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tertulia/chat"
)

// maxSentBytes limits the texts in one message to a linked device, so that they fit into a mailbox's letter.
const maxSentBytes = 4 * chat.MaxDraft

// Drafts holds a person's drafts by room ID. A draft that was sent or deleted stays with an empty text.
type Drafts map[string]Draft

// Draft is one version of a room's unsent text.
type Draft struct {
	Text []byte // not a string, because the escapes of JSON can multiply its size
	// Clock is a version vector. For each device, it has the time of the last edit that this version includes, in Unix milliseconds.
	Clock map[string]int64
}

// includes reports whether d has seen every edit of other.
func (d Draft) includes(other Draft) bool {
	for device, at := range other.Clock {
		if d.Clock[device] < at {
			return false
		}
	}
	return true
}

func (d Draft) editedAt() (at int64) {
	for _, edit := range d.Clock {
		at = max(at, edit)
	}
	return at
}

// Edit records that a window on a device has changed the draft of a room from base to text. It reports whether that changes ds.
func (ds Drafts) Edit(room, base, text, device string, nowMS int64) bool {
	old, isKnown := ds[room]
	current := string(old.Text)
	switch {
	case isKnown && text == base:
		return false
	case isKnown && current != base:
		text = join(current, text)
	}
	if text == current {
		return false
	}
	clock := map[string]int64{}
	maps.Copy(clock, old.Clock)
	clock[device] = max(nowMS, old.editedAt()+1)
	ds[room] = Draft{Text: []byte(text), Clock: clock}
	return true
}

// Merge takes over the drafts of a linked device, and reports whether that changes ds. If both devices have edited a draft
// without knowing of each other, both texts stay.
func (ds Drafts) Merge(theirs Drafts) (changed bool) {
	for room, other := range theirs {
		own := ds[room]
		isSameVersion := maps.Equal(own.Clock, other.Clock)
		switch {
		case isSameVersion && slices.Equal(own.Text, other.Text), !isSameVersion && own.includes(other):
			continue
		case !isSameVersion && other.includes(own):
			ds[room] = other
		default:
			ds[room] = combine(own, other)
		}
		changed = changed || !isSameVersion || !slices.Equal(own.Text, ds[room].Text)
	}
	return changed
}

// combine merges two concurrent versions. The result does not depend on the order of the arguments.
func combine(a, b Draft) Draft {
	if cmp.Or(cmp.Compare(a.editedAt(), b.editedAt()), slices.Compare(a.Text, b.Text)) > 0 {
		a, b = b, a
	}
	clock := map[string]int64{}
	maps.Copy(clock, a.Clock)
	for device, at := range b.Clock {
		clock[device] = max(clock[device], at)
	}
	return Draft{Text: []byte(join(string(a.Text), string(b.Text))), Clock: clock}
}

// join returns a text that has all of both texts. If that would be too long, it returns the newer one.
func join(older, newer string) string {
	switch {
	case strings.HasPrefix(newer, older), strings.HasSuffix(newer, "\n"+older):
		return newer
	case strings.HasPrefix(older, newer), strings.HasSuffix(older, "\n"+newer):
		return older
	case len(older)+len(newer) >= chat.MaxDraft:
		return newer
	}
	return older + "\n" + newer
}

// Newest returns the drafts that fit into one message to a linked device, preferring those that were edited last.
func (ds Drafts) Newest() Drafts {
	rooms := slices.SortedFunc(maps.Keys(ds), func(a, b string) int {
		return cmp.Or(cmp.Compare(ds[b].editedAt(), ds[a].editedAt()), strings.Compare(a, b))
	})
	newest, free := Drafts{}, maxSentBytes
	for _, room := range rooms {
		if d := ds[room]; len(d.Text) <= free {
			newest[room] = d
			free -= len(d.Text)
		}
	}
	return newest
}
