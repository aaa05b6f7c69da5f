package chat

import (
	"context"
	"crypto/ed25519"
	"time"
)

// Phones has the calls that open conversations to phones, and to any other browser. A node has them beside
// those of [Node], and so has its client. Guests without an owner's link are refused.
type Phones interface {
	// OpenPhones returns an address once the node listens there. Without Expires, that is the newest valid
	// address for the same purpose, if there is one that has not admitted MaxPhonePeople yet: a printed code stays the same.
	OpenPhones(ctx context.Context, o PhoneOptions) (PhoneAddress, error)
	// PhoneAddresses lists the valid addresses of this node, oldest first. Changes.Node tells when they, or
	// their people, have changed.
	PhoneAddresses(ctx context.Context) ([]PhoneAddress, error)
	// RevokePhones ends an address, and the pages that came by it.
	RevokePhones(ctx context.Context, id string) error
	// OfferInstallers has the page offer the installers in a folder of the node's computer; "" ends that.
	// It returns their names. Only a client on that computer may call it.
	OfferInstallers(ctx context.Context, folder string) ([]string, error)
}

// MaxPhonePeople is how many people can come by one address.
const MaxPhonePeople = 1024

// PhoneOptions say what an address opens: one Room, or with Mine all conversations as the node's own person.
type PhoneOptions struct {
	Room    string
	Mine    bool
	Local   bool          // with Mine: for a browser on the node's computer. Each call lets one browser in.
	Expires time.Duration // 0: InviteLife for a room, and never for Mine; NeverExpires

	// Projector, with Room, opens a view for a wall: the code to join and the open cards. It joins nobody, can write
	// nothing, and is sent no messages.
	Projector bool
}

// PhoneAddress is an address at which a node serves its page.
type PhoneAddress struct {
	ID         string   // 12 hex digits
	URL        string   // its fragment is a [PhoneCode]; "" while the computer has no network
	Others     []string // the same on the computer's other networks
	Room       string   // name; "" with Mine
	RoomID     string
	Mine       bool
	Local      bool
	Expires    time.Time // zero: never
	People     []Visitor // who came by it, the first one first
	Installers string    // the folder of OfferInstallers, or ""
	Projector  bool      // it opens the view for a wall, and has no People
	Full       bool      // it admits no more people; those who came by it can still return
}

// Visitor is a person who came by a [PhoneAddress]. With Mine, it is one browser of the node's own person.
type Visitor struct {
	Person
	Came    time.Time
	Online  bool // the page is open now, and can be reached
	Waiting bool // an administrator has not let the person in yet
}

// PhoneCodeKey is how many characters at the beginning of a PhoneCode name the node's key.
const PhoneCodeKey = 16

// PhoneCode is the fragment of an address, in lower-case base32 without padding. It begins with the first 80 bits
// of the SHA-256 of the node's public X25519 key. The rest is the secret: 16 characters for a room, and 26 for Mine.
type PhoneCode string

// Pass is what a page shows to come in.
type Pass struct {
	Secret string                 // of a PhoneCode of this node, or of another member that serves the same room
	Seed   [ed25519.SeedSize]byte // of the person's key. With Mine it only tells one browser from another.
	Name   string                 // another one than before renames the person; "" keeps it
	Local  bool                   // the page runs on the node's computer
}

// Door tells a page what its secret opens.
type Door struct {
	Room   string // name; "" with Mine
	RoomID string
	Host   string // as Member.Title of this node
	Mine   bool
	Name   string // with Mine: the name of the node's person, "" if it has none yet

	Projector bool // its Visit has no Person, and a Guest without a key
}

// Visit is the time for which a page is in.
type Visit struct {
	Door
	Person Person // the same for each visit of one person; with Mine, its ID tells the browsers apart
	Guest  *Guest // as whom the page calls the node; nil with Mine
	// Ended ends with the context of the call, or when the address or the person's right does. Then its cause
	// is an [Error]: CodeExpired for the address, and CodeForbidden for a removal.
	Ended context.Context
	// Presence takes the reports on whether the page can be reached. It is nil for a projector.
	Presence Presence
}

// Presence records whether the page of a [Visit] can be reached.
type Presence interface {
	// SetAway shows the person as away, or as present again, without ending the visit. A person with several pages
	// is away when all of them are.
	SetAway(away bool)
}

// PageServer is another member that serves a room to phones.
type PageServer struct {
	Origin string // as in "http://192.168.1.7:23456"
	Key    string // as the beginning of a PhoneCode
	Host   string // as Member.Title
}

// Installer is a file that installs Tertulia.
type Installer struct {
	Name string
	Path string
	Size int64
}
