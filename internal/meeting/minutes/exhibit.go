package minutes

import (
	"tertulia/internal/clientid"
	"tertulia/ordering"
)

// Role is the purpose of an [Exhibit] in the evidence.
type Role string

// The roles, in the order in which they appear in the evidence.
const (
	Opening     Role = "opening"   // the move that opens the minutes card
	Place       Role = "place"     // an entry in the range that the minutes cover
	Appointment Role = "office"    // the room's first entry, or one that appoints an administrator
	Deletion    Role = "deletion"  // deletes the message at Index, or is that message with its Release
	Signature   Role = "signature" // a move that signs the minutes
)

// Exhibit is one signed entry in the evidence. Only room members can check Admin, Gone, Unread and About, so
// those fields are included in the signed digest.
type Exhibit struct {
	Role  Role   `json:"role"`
	Index uint64 `json:"message,omitempty"` // index in the final order

	Admin  bool   `json:"admin,omitempty"`  // see card.Played.Admin; makes an opened card official
	Gone   bool   `json:"gone,omitempty"`   // the message was deleted within the covered range
	Unread bool   `json:"unread,omitempty"` // unreadable, or a move on a card deleted while open
	About  uint64 `json:"about,omitempty"`  // for an edit, index of the edited message if it is in the range

	// Outdated marks an edit that follows the message's latest edit in the final order. It counts from version 6 on.
	Outdated bool `json:"outdated,omitempty"`

	Hash    []byte `json:"entry"`
	Payload []byte `json:"payload,omitempty"` // decrypted payload, or the body of an unencrypted entry
	Release []byte `json:"release,omitempty"`
	Run     []byte `json:"run,omitempty"` // signed run without bodies; set on the run's first exhibit

	Entry *ordering.Entry `json:"-"`
	line  int             // line number in the page
}

// IsMove reports whether the entry is a move on a card.
func (x *Exhibit) IsMove() bool {
	return x.Entry.Client != nil && x.Entry.Kind.IsMove(x.Entry.Client.ID)
}

// Is reports whether the entry has kind k and is signed by a person.
func (x *Exhibit) Is(k ordering.Kind) bool { return x.Entry.Client != nil && x.Entry.Kind == k }

// IsMessage reports whether minutes record the entry as a message. It must not use [ordering.Kind.Said]:
// every release has to render the same page from the same entries, so another kind needs a new [Version].
func (x *Exhibit) IsMessage() bool { return x.Is(ordering.LineMessage) }

// IsPostedResult reports whether the entry is a posted result that minutes of the given version leave out. Minutes
// count the votes themselves, so they need neither that text nor its edits.
func (x *Exhibit) IsPostedResult(version int) bool {
	if version < 2 || !x.IsMessage() {
		return false
	}
	if version >= 4 && clientid.Outcome.Marks(x.Entry.Kind, x.Entry.Client.ID) {
		return true
	}
	return clientid.Result.IsPrefixOf(x.Entry.Client.ID) // released formats do not check the argument
}
