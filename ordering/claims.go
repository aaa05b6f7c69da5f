package ordering

// This file defines the messages with which a phone user continues in another browser (docs/protocol/phones.md#claims).
// They affect neither the graph nor the order.

// Confirm is the action code of a Merge that retires no person. DecodeDecision rejects it, as older versions do.
const Confirm = 10

// Merge is the body of a LineDecision which says that the key Person belongs to the person Into. If Person has joined
// the room, the encoding begins like a [Dismissal] of Person, so that older versions stop counting that person.
type Merge struct {
	Dismissal // Name is "" if Person is a new browser, which has not joined
	Into      PersonKey
	IntoName  string
}

// Encode returns the encoding.
func (m Merge) Encode() []byte {
	e := Encoder{B: m.Dismissal.Encode()}
	if m.Name == "" {
		e = *body()
		e.U8(Confirm)
		e.Str(m.By)
		e.Raw(m.Person[:])
	}
	e.Raw(m.Into[:])
	e.Str(m.IntoName)
	return e.B
}

// Merge decodes e's body and reports whether it is a Merge. It ignores unknown trailing fields.
func (e *Entry) Merge() (m Merge, ok bool) {
	if e.Kind != LineDecision || len(e.Body) > maxDecision {
		return m, false
	}
	r := openBody(e.Body)
	action := r.U8()
	r.Check(action == Dismiss || action == Confirm)
	m.By, m.Person = r.Name(), PersonKey(r.Hash())
	if action == Dismiss {
		m.Name = r.Name()
	}
	m.Into, m.IntoName = PersonKey(r.Hash()), r.Name()
	return m, r.Err == nil && m.Into != m.Person
}

// Limits of the claims in a Notice.
const (
	MaxClaims       = 64
	MaxClaimAnswers = 128
	MaxSealedKey    = 512 // bytes

	maxClaimAnswer = 2*PersonSize + 4 + MaxSealedKey // bytes
)

// Claim is the request of a browser for the key of a phone user.
type Claim struct {
	Browser PersonKey // the key that the browser has now
	Person  PersonKey
}

// ClaimAnswer is a device's response to a Claim.
type ClaimAnswer struct {
	Claim
	// SealedKey is the person's key and read mark, encrypted for Browser. It is empty if an administrator refuses.
	SealedKey []byte
}

func (s *Serving) encodeClaims(e *Encoder) {
	e.U32(uint32(len(s.Claims)))
	for _, c := range s.Claims {
		e.Raw(c.Browser[:])
		e.Raw(c.Person[:])
	}
	// The answers come last, and the oldest are left out if the notice would be too long.
	answers := s.ClaimAnswers[max(0, len(s.ClaimAnswers)-max(0, MaxNotice-len(e.B)-4)/maxClaimAnswer):]
	e.U32(uint32(len(answers)))
	for _, a := range answers {
		e.Raw(a.Browser[:])
		e.Raw(a.Person[:])
		e.Bytes(a.SealedKey)
	}
}

// decodeClaims reads the optional lists that encodeClaims writes. Unreadable lists count as absent.
func (s *Serving) decodeClaims(d *Decoder) {
	claim := func() Claim { return Claim{PersonKey(d.Hash()), PersonKey(d.Hash())} }
	for range d.Items(MaxClaims, 2*PersonSize) {
		s.Claims = append(s.Claims, claim())
	}
	for range d.Items(MaxClaimAnswers, 2*PersonSize+4) {
		s.ClaimAnswers = append(s.ClaimAnswers, ClaimAnswer{claim(), d.Bytes(MaxSealedKey)})
	}
	if d.Err != nil {
		s.Claims, s.ClaimAnswers = nil, nil
	}
}
