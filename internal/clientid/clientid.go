// Package clientid defines the client ids that have a meaning in the protocol (docs/protocol/entries.md#client-ids).
//
// A client id is normally a caller's own idempotency key. Nodes also use it to mark lines that they write by
// themselves, because earlier versions accept any id, but would not show a new kind of line.
//
// An id is only its author's claim. [Parse] checks the part of the claim that needs no state: the kind of the line
// and the form of the id. Readers check the rest against the room.
package clientid

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"tertulia/ordering"
)

// Purpose is the meaning of a client id. Its value is the id's prefix, and the rest of the id is the argument.
type Purpose string

// None is the purpose of an id that is only an idempotency key.
const None Purpose = ""

// namespace begins every other purpose.
const namespace = "tertulia/"

// Purposes of the lines about people.
const (
	Joined  Purpose = "tertulia/joined"         // a person joined from their own device
	Named   Purpose = "tertulia/joined-named"   // like Joined, by a person who chose their name and so is no bot
	Linked  Purpose = "tertulia/joined/device/" // a person's linked device joined
	Came    Purpose = "tertulia/came"           // a person joined through an attach link to somebody else's device
	Phone   Purpose = "tertulia/phone"          // a person joined through the page for phones
	Browser Purpose = "tertulia/phone/browser/" // a phone user confirmed another browser
	Left    Purpose = "tertulia/left"           // a person left, and their device stays
	Renamed Purpose = "tertulia/renamed/"       // a person changed their name; the argument is its version
)

// Purposes of decisions.
const (
	OwnDevice     Purpose = "tertulia/device/" // the author appointed or removed another device of theirs
	MailboxAsked  Purpose = "tertulia/asked/"  // a request for a direct conversation uses the recipient's mailbox
	MailboxKeeper Purpose = "tertulia/keeper/" // a direct conversation starts or stops using the mailbox of a group's keeper
	MailboxMoved  Purpose = "tertulia/moved/"  // a mailbox of the room has new addresses
	Lapsed        Purpose = "tertulia/lapsed/" // a rule ends because the last administrator leaves or steps down
	Repeated      Purpose = "tertulia/again/"  // a successor repeats a removal from the room that it continues
	Merged        Purpose = "tertulia/merged/" // a timer applies only to a message that moves from another room
)

// Purposes of the lines that earlier versions take for profile pictures. Package ordering exports two of the
// prefixes, because it tells these lines from moves.
const (
	Portrait     Purpose = ordering.ClientPortrait    // a profile picture
	RoomProfile  Purpose = ordering.ClientRoomProfile // the room's picture or description
	Newcomer     Purpose = Portrait + "newcomer/"     // the name of a newcomer who is offline
	JoinRequest  Purpose = Newcomer + "request/"      // a request to join, its withdrawal or its refusal
	AbsentDevice Purpose = Portrait + "device/"       // a linked device of the author that has not named its owner yet
	Keeper       Purpose = Portrait + "keeper/"       // the author keeps the group going, or has stopped
	Letter       Purpose = Portrait + "letter/"       // a sealed letter to a linked device of the author
	Mailboxes    Purpose = Portrait + "mailbox/"      // the mailboxes that hold requests for a person
	Offer        Purpose = Portrait + "offer/"        // an offer to continue the room in a successor, or its withdrawal
	Release      Purpose = Portrait + "release/"      // the advance release of a disappearing message or its edit
	Received     Purpose = Portrait + "received/"     // a device's delivery report for disappearing messages
)

// Purposes of the lines about a message. Except for Open, the argument is the id of that message.
const (
	Open    Purpose = "tertulia/open/"    // the move that opens a card; see [OfOpening]
	Close   Purpose = "tertulia/close/"   // the move that closes a card at its deadline
	Result  Purpose = "tertulia/result/"  // a card's result; readers replace its text with their own count
	Outcome Purpose = "tertulia/outcome/" // like Result, in a formal meeting; earlier versions show its text
	Void    Purpose = "tertulia/void/"    // the notice that a closed vote was voided
	Expired Purpose = "tertulia/expired/" // the deletion of a message whose timer has ended
)

// PagePrefix is prepended to the ids that pages choose, so that they have no purpose.
const PagePrefix = "page/"

// rule says which lines can have a purpose.
type rule struct {
	purpose Purpose
	kind    ordering.Kind              // the only kind of line that can have the purpose
	accepts func(argument string) bool // reports whether the rest of the id is well-formed
}

// rules has a rule for every purpose. The first match wins, so a purpose must come before any purpose that is its
// prefix.
var rules = []rule{
	{Linked, ordering.LineJoined, isAny},
	{Named, ordering.LineJoined, isEmpty},
	{Joined, ordering.LineJoined, isAny},
	{Came, ordering.LineJoined, isAny},
	{Browser, ordering.LineJoined, isAny},
	{Phone, ordering.LineJoined, isAny},
	{Left, ordering.LineLeft, isEmpty},
	{Renamed, ordering.LineRenamed, isAny},
	{OwnDevice, ordering.LineDecision, isAny},
	{MailboxAsked, ordering.LineDecision, isAny},
	{MailboxKeeper, ordering.LineDecision, isAny},
	{MailboxMoved, ordering.LineDecision, isAny},
	{Lapsed, ordering.LineDecision, isAny},
	{Repeated, ordering.LineDecision, isAny},
	{Merged, ordering.LineDecision, isAny},
	{RoomProfile, ordering.LinePortrait, isAny},
	{JoinRequest, ordering.LinePortrait, isAny},
	{Newcomer, ordering.LinePortrait, isAny},
	{AbsentDevice, ordering.LinePortrait, isAny},
	{Keeper, ordering.LinePortrait, isAny},
	{Letter, ordering.LinePortrait, isAny},
	{Mailboxes, ordering.LinePortrait, isAny},
	{Offer, ordering.LinePortrait, isAny},
	{Release, ordering.LinePortrait, isDigest},
	{Received, ordering.LinePortrait, isAny},
	{Portrait, ordering.LinePortrait, isAny},
	{Open, ordering.LineMove, isDigest},
	{Close, ordering.LineMove, isEntryID},
	{Result, ordering.LineMessage, isEntryID},
	{Outcome, ordering.LineMessage, isEntryID},
	{Void, ordering.LineMessage, isEntryID},
	{Expired, ordering.LineDeleted, isEntryID},
}

// match returns the argument of id, and reports whether id has the form of the rule.
func (r rule) match(id string) (argument string, ok bool) {
	argument, ok = strings.CutPrefix(id, string(r.purpose))
	return argument, ok && r.accepts(argument)
}

func isAny(string) bool { return true }

func isEmpty(argument string) bool { return argument == "" }

// isDigest reports whether argument is a hash of digestBytes in hexadecimal.
func isDigest(argument string) bool {
	digest, err := hex.DecodeString(argument)
	return err == nil && len(digest) == digestBytes
}

func isEntryID(argument string) bool {
	_, _, err := ordering.ParseEntryID(argument)
	return err == nil
}

// ID returns the client id with this purpose and the given argument.
func (p Purpose) ID(argument string) string { return string(p) + argument }

// Marks reports whether a line with the given kind and client id has this purpose.
func (p Purpose) Marks(kind ordering.Kind, id string) bool {
	purpose, _ := Parse(kind, id)
	return purpose == p
}

// IsPrefixOf reports whether id begins like the ids of this purpose. Earlier versions check no more than that.
func (p Purpose) IsPrefixOf(id string) bool { return strings.HasPrefix(id, string(p)) }

// Parse returns the purpose and the argument of a line's client id. The purpose is None if the id does not suit the
// kind of the line, or if its argument is malformed.
func Parse(kind ordering.Kind, id string) (purpose Purpose, argument string) {
	if !strings.HasPrefix(id, namespace) {
		return None, ""
	}
	for _, r := range rules {
		if argument, ok := r.match(id); ok && r.kind == kind {
			return r.purpose, argument
		}
	}
	return None, ""
}

// IsResult reports whether a line with the given kind and client id posts the result of a card.
func IsResult(kind ordering.Kind, id string) bool {
	purpose, _ := Parse(kind, id)
	return purpose == Result || purpose == Outcome
}

// OfResult returns the ids that the posted result of a card can have.
func OfResult(card string) []string { return []string{Result.ID(card), Outcome.ID(card)} }

// digestBytes is the length of the hash in the id of an opening move.
const digestBytes = 16

// OfOpening returns the id of the move that opens a card, given the client id of the card's message.
func OfOpening(message string) string {
	sum := sha256.Sum256([]byte(message))
	return Open.ID(hex.EncodeToString(sum[:digestBytes]))
}
