package ordering

import "fmt"

// Reason says why an entry was refused.
type Reason string

// The reasons.
const (
	Duplicate          Reason = "duplicate"
	Fork               Reason = "fork"                 // too many branches of a chain, or a message contradicts a committed record
	BadSignature       Reason = "bad-signature"        // the author's signature is invalid
	BadClientSignature Reason = "bad-client-signature" // the client's stamp is invalid (L2)
	BadChain           Reason = "bad-chain"            // the entries of a run are not consecutive
	WrongTime          Reason = "wrong-ts"             // not 1 + the highest ts of the previous entry and the links
	WrongRoom          Reason = "wrong-room"
	Malformed          Reason = "malformed"
	Oversize           Reason = "oversize"
	NotMember          Reason = "not-member"  // the author is not a member in the entry's causal past
	NotAllowed         Reason = "not-allowed" // the author lacks the permission
	TooMany            Reason = "too-many"    // a limit is reached
	BadKind            Reason = "bad-kind"
	NoBody             Reason = "no-body" // the entry came without its body
)

// Refusal is the error for a refused entry.
type Refusal struct {
	Reason Reason
	ID     EntryID
}

// Refuse returns a Refusal.
func Refuse(r Reason, id EntryID) *Refusal { return &Refusal{r, id} }

func (r *Refusal) Error() string {
	return fmt.Sprintf("ordering: entry %s refused: %s", r.ID, r.Reason)
}
