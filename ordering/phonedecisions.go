package ordering

// This file defines two decisions of an administrator about phone users (docs/protocol/phones.md#sign-out and #shared-phones).
// They affect neither the graph nor the order.

// Action codes that DecodeDecision rejects, as older versions do.
const (
	SignOutAction      = 13
	PhoneSharingAction = 14
)

// SignOut is the body of a LineDecision that signs out all browsers of a phone user.
type SignOut struct {
	By     string // name of the person who decides
	Person PersonKey
	Name   string
}

// Encode returns the encoding.
func (s SignOut) Encode() []byte {
	e := body()
	e.U8(SignOutAction)
	e.Str(s.By)
	e.Raw(s.Person[:])
	e.Str(s.Name)
	return e.B
}

// SignOut decodes e's body and reports whether it is a SignOut. It ignores unknown trailing fields.
func (e *Entry) SignOut() (s SignOut, ok bool) {
	if e.Kind != LineDecision || len(e.Body) > maxDecision {
		return s, false
	}
	r := openBody(e.Body)
	r.Check(r.U8() == SignOutAction)
	s.By = r.Name()
	s.Person = PersonKey(r.Hash())
	s.Name = r.Name()
	return s, r.Err == nil
}

// PhoneSharing is the body of a LineDecision that says whether every member's computer serves the room's phones.
type PhoneSharing struct {
	By string // name of the person who decides
	On bool
}

// Encode returns the encoding.
func (s PhoneSharing) Encode() []byte {
	e := body()
	e.U8(PhoneSharingAction)
	e.Str(s.By)
	e.Flag(s.On)
	return e.B
}

// PhoneSharing decodes e's body and reports whether it is a PhoneSharing. It ignores unknown trailing fields.
func (e *Entry) PhoneSharing() (s PhoneSharing, ok bool) {
	if e.Kind != LineDecision || len(e.Body) > maxDecision {
		return s, false
	}
	r := openBody(e.Body)
	r.Check(r.U8() == PhoneSharingAction)
	s.By = r.Name()
	s.On = r.Flag()
	return s, r.Err == nil
}
