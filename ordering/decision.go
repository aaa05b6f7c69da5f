package ordering

import "fmt"

// Deed says what an administrator decides.
type Deed uint8

// The deeds. A version of the program that does not know a later one ignores it.
const (
	Appoint   Deed = 1  // Device becomes an administrator
	Withdraw  Deed = 2  // Device is no administrator any more
	Expel     Deed = 3  // Device is removed
	EndInvite Deed = 4  // Invite is ended
	Rename    Deed = 5  // the room gets the name Name
	Reorder   Deed = 6  // the room gets the mode Mode
	Restrict  Deed = 7  // the room gets the rule Rule, or loses it
	Delete    Deed = 8  // the message Message is deleted
	Mailbox   Deed = 10 // Device becomes a mailbox of the room, or is none any more (M1)
	Settle    Deed = 11 // Device settles the order, or does so no longer (M3)
)

// Rule is what a room may ask for beyond the usual. No room begins with one.
type Rule uint8

// The rules. A version of the program that does not know a later one ignores it.
const (
	Class Rule = 1 // only administrators invite, and only their devices vote and are in the view
	Ask   Rule = 2 // an administrator must let newcomers in
)

// Decision is what an administrator decides (H6). The creator writes one only to appoint, to
// withdraw and to restrict: for all else, it has kinds of its own, which earlier versions know.
//
// Earlier versions take a Decision for a line of an unknown kind, and their entries may depend on
// any. So every member may write any body. One without the right to decide has no effect.
type Decision struct {
	Deed   Deed
	By     string    // name of the person who decides
	Device DeviceKey // of Appoint, Withdraw, Expel, Mailbox and Settle
	Name   string    // of the person who writes at Device, of the mailbox, or of the room
	Invite InviteKey // of EndInvite
	Mode   Mode      // of Reorder
	Rule   Rule      // of Restrict
	On     bool      // of Restrict, Mailbox and Settle

	Message  EntryID   // of Delete
	Releases []Release // of Delete, by the device
	Addrs    []string  // of Mailbox: multiaddrs without the peer's id, at most MaxMailboxAddrs
	Consent  Consent   // of Expel: with that of Device, the author need not be an administrator
}

// Limits of mailboxes.
const (
	MaxMailboxes    = 4 // of a room
	MaxSettlers     = 3 // devices that settle the order of a room
	MaxMailboxAddrs = 4
	MaxMailboxAddr  = 100 // bytes; with two names, a Decision has room for all
)

// maxDecision is the most bytes of a Decision, with what later versions add. A longer one has no
// effect.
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
	case Delete:
		if e.ID(d.Message); len(d.Releases) > 0 {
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
	d.Deed = Deed(r.U8())
	d.By = r.Name()
	switch d.Deed {
	case Appoint, Withdraw, Expel:
		d.Device = r.Device()
		d.Name = r.Name()
		if d.Deed == Expel && len(r.B) >= len(d.Consent) {
			r.Fill(d.Consent[:])
		}
	case Mailbox, Settle:
		d.Device, d.Name, d.On = r.Device(), r.Name(), r.Flag()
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
		d.Rule, d.On = Rule(r.U8()), r.Flag()
		if d.Rule != Class && d.Rule != Ask {
			return d, fmt.Errorf("%w: rule %d", ErrUnknown, d.Rule)
		}
	case Delete:
		d.Message = r.ID()
		rest := Decoder{B: r.B} // whatever it is, the decision counts, as in earlier versions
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

// Excludes is Removes, but also for an entry that removes a mailbox.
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
