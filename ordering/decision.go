package ordering

import "fmt"

// AdminAction is the kind of administrative action in a Decision.
type AdminAction uint8

// The administrative actions. The comments refer to the fields of Decision. Unknown actions are ignored.
const (
	Appoint   AdminAction = 1  // Device becomes an administrator
	Withdraw  AdminAction = 2  // Device is no longer an administrator
	Expel     AdminAction = 3  // Device is removed
	EndInvite AdminAction = 4  // Invite is revoked
	Rename    AdminAction = 5  // the room is renamed to Name
	Reorder   AdminAction = 6  // the room switches to Mode
	Restrict  AdminAction = 7  // Rule is turned on or off
	Delete    AdminAction = 8  // the message Message is deleted
	Mailbox   AdminAction = 10 // Device is added or removed as a mailbox (M1)
	Settle    AdminAction = 11 // Device joins or leaves the designated voters (M3)
)

// Rule is an optional restriction on a room. A new room has none.
type Rule uint8

// The rules. Unknown rules are ignored.
const (
	Class Rule = 1 // only administrators invite, and only their devices vote and are in the view
	Ask   Rule = 2 // an administrator must approve new members
)

// Decision is the body of an entry that performs an administrative action (H6). The creator uses it only for
// Appoint, Withdraw and Restrict, and otherwise writes dedicated entry kinds that older versions understand.
//
// Older versions accept every Decision as a line of unknown kind, and may write entries that depend on it.
// Replicas must therefore accept any body from any member; an unauthorized Decision simply has no effect.
type Decision struct {
	Deed   AdminAction
	By     string    // name of the person who decides
	Device DeviceKey // for Appoint, Withdraw, Expel, Mailbox and Settle
	Name   string    // name of Device's user, of the mailbox, or of the room
	Invite InviteKey // for EndInvite
	Mode   Mode      // for Reorder
	Rule   Rule      // for Restrict
	On     bool      // for Restrict, Mailbox and Settle

	Seconds uint32 // for SetTimer

	Message  EntryID   // for Delete
	Releases []Release // for Delete; signed by the author's device
	Addrs    []string  // for Mailbox: up to MaxMailboxAddrs multiaddrs, without peer id
	Consent  Consent   // for Expel: if signed by Device, no admin rights are needed
}

// Limits of mailboxes.
const (
	MaxMailboxes    = 4 // per room
	MaxSettlers     = 3 // designated voters per room (M3)
	MaxMailboxAddrs = 4
	MaxMailboxAddr  = 100 // bytes; all addresses and two names must fit in a Decision
)

// maxDecision is the maximum size of a Decision in bytes, including any future fields. A longer Decision has
// no effect.
const maxDecision = 1024

// Encode returns the encoding.
func (d Decision) Encode() []byte {
	e := body()
	e.U8(uint8(d.Deed))
	e.Str(d.By)
	switch d.Deed {
	case Appoint, Withdraw, Expel:
		e.Raw(d.Device[:])
		e.Str(d.Name)
		if d.Consent != (Consent{}) {
			e.Raw(d.Consent[:])
		}
	case Mailbox, Settle:
		e.Raw(d.Device[:])
		e.Str(d.Name)
		e.Flag(d.On)
		e.U16(uint16(len(d.Addrs)))
		for _, a := range d.Addrs {
			e.Str(a)
		}
	case EndInvite:
		e.Raw(d.Invite[:])
	case Rename:
		e.Str(d.Name)
	case Reorder:
		e.U8(uint8(d.Mode))
	case Restrict:
		e.U8(uint8(d.Rule))
		e.Flag(d.On)
	case SetTimer:
		e.U32(d.Seconds)
	case Delete:
		e.ID(d.Message)
		if len(d.Releases) > 0 {
			e.releases(d.Releases)
		}
	}
	return e.B
}

// DecodeDecision reads what Encode returns. It ignores fields that a later version has added.
func DecodeDecision(b []byte) (d Decision, err error) {
	if len(b) > maxDecision {
		return d, ErrOversize
	}
	r := openBody(b)
	d.Deed = AdminAction(r.U8())
	d.By = r.Name()
	switch d.Deed {
	case Appoint, Withdraw, Expel:
		d.Device = r.Device()
		d.Name = r.Name()
		if d.Deed == Expel && len(r.B) >= len(d.Consent) {
			r.Fill(d.Consent[:])
		}
	case Mailbox, Settle:
		d.Device = r.Device()
		d.Name = r.Name()
		d.On = r.Flag()
		for range r.Count(0, MaxMailboxAddrs) {
			d.Addrs = append(d.Addrs, r.Str(MaxMailboxAddr))
		}
	case EndInvite:
		d.Invite = InviteKey(r.Hash())
	case Rename:
		d.Name = r.Name()
	case Reorder:
		d.Mode = r.mode()
	case Restrict:
		d.Rule = Rule(r.U8())
		d.On = r.Flag()
		if d.Rule != Class && d.Rule != Ask {
			return d, fmt.Errorf("%w: rule %d", ErrUnknown, d.Rule)
		}
	case SetTimer:
		d.Seconds = r.U32()
		r.Check(d.Seconds == 0 || d.Seconds >= MinTimer && d.Seconds <= MaxTimer)
	case Delete:
		d.Message = r.ID()
		rest := Decoder{B: r.B} // as in older versions, malformed trailing bytes are not an error
		if list := rest.releases(); rest.Err == nil {
			d.Releases = list
		}
	default:
		return d, fmt.Errorf("%w: deed %d", ErrUnknown, d.Deed)
	}
	return d, r.Err
}

// Removes returns the device that an entry removes; false if it removes none.
func (e *Entry) Removes() (DeviceKey, bool) {
	if e.Kind == LineDecision {
		d, err := DecodeDecision(e.Body)
		return d.Device, err == nil && d.Deed == Expel
	}
	r, err := DecodeRemove(e.Body)
	return r.Device, e.Kind == KindRemove && err == nil
}

// Excludes is like Removes, but also covers entries that remove a mailbox.
func (e *Entry) Excludes() (DeviceKey, bool) {
	if e.Kind == LineDecision {
		if d, err := DecodeDecision(e.Body); err == nil && d.Deed == Mailbox {
			return d.Device, !d.On
		}
	}
	return e.Removes()
}

// Includes returns the device that an entry makes a member or a mailbox; false if there is none.
func (e *Entry) Includes() (DeviceKey, bool) {
	if e.Kind == LineDecision {
		d, err := DecodeDecision(e.Body)
		return d.Device, err == nil && d.Deed == Mailbox && d.On
	}
	a, err := DecodeAdmit(e.Body)
	return a.Device, e.Kind == KindAdmit && err == nil
}
