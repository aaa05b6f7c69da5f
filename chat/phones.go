package chat

import (
	"context"
	"crypto/ed25519"
	"net"
	"time"
)

// Phones manages the web page through which phones and other browsers access conversations. Nodes and their
// clients implement it in addition to [Node]. Guests need owner rights.
type Phones interface {
	// OpenPhones returns an address for the page once the node is listening on it. If o.Expires is zero, it
	// reuses the newest valid address with the same purpose that has not reached MaxPhonePeople, so that a
	// printed code stays the same.
	OpenPhones(ctx context.Context, o PhoneOptions) (PhoneAddress, error)
	// PhoneAddresses lists this node's valid addresses, oldest first. Changes.Node signals changes to them or
	// their visitors.
	PhoneAddresses(ctx context.Context) ([]PhoneAddress, error)
	// RevokePhones invalidates an address and disconnects the pages opened with it.
	RevokePhones(ctx context.Context, id string) error
	// OfferInstallers makes the installers in folder downloadable from the page and returns their names. An
	// empty folder argument turns this off. Only clients on the node's computer may call it.
	OfferInstallers(ctx context.Context, folder string) ([]string, error)
}

// MaxPhonePeople limits how many people can join through one address.
const MaxPhonePeople = 1024

// PhoneOptions specifies what an address gives access to: one Room or, with Mine, all conversations as the
// node's own user.
type PhoneOptions struct {
	Room    string
	Mine    bool
	Local   bool          // with Mine: admit one browser on the node's own computer
	Expires time.Duration // may be NeverExpires; 0 means InviteLife, or never for Mine

	// Projector, with Room, opens a read-only display of the join code and the open cards. It does not join
	// the room and receives no messages.
	Projector bool
}

// LastingPhones lets the addresses for phones last. A [Node] may implement it.
type LastingPhones interface {
	// KeepPhones removes the expiry of the room's addresses, so that the people who use them stay. It returns the
	// newest address, and creates one if there is none.
	KeepPhones(ctx context.Context, room string) (PhoneAddress, error)
}

// PhoneAddress is an address at which a node serves its page.
type PhoneAddress struct {
	ID         string   // 12 hex digits
	URL        string   // its fragment is a [PhoneCode]; "" while the computer has no network
	Others     []string // equivalent URLs on the computer's other networks
	Room       string   // name; "" with Mine
	RoomID     string
	Mine       bool
	Local      bool
	Expires    time.Time // zero: never
	People     []Visitor // who joined through this address, oldest first
	Installers string    // the folder of OfferInstallers, or ""
	Projector  bool      // see PhoneOptions.Projector; People is empty
	Anywhere   string    // the equivalent URL at a mailbox of the room that has a web address, or ""
	Full       bool      // admits no new people; existing visitors can still return

	AnywhereDown bool // the mailbox of Anywhere does not forward to this node now
}

// Visitor is a person who joined through a [PhoneAddress]. With Mine, it is one browser of the node's own
// user. Person.Here and Person.Elsewhere report a page that is open through another address or member.
type Visitor struct {
	Person
	Came    time.Time
	Online  bool // the page is open now, and can be reached
	Waiting bool // an administrator has not let the person in yet
}

// PhoneCodeKey is the length of the PhoneCode prefix that identifies the node's key.
const PhoneCodeKey = 16

// PhoneCode is the fragment of an address, in lower-case base32 without padding. It begins with the first 80 bits
// of the SHA-256 of the node's public X25519 key. The rest is the secret: 16 characters for a room, and 26 for Mine.
type PhoneCode string

// Pass holds the credentials that a browser presents to log in.
type Pass struct {
	Secret string                 // from a PhoneCode of this node or another member serving the room
	Seed   [ed25519.SeedSize]byte // seed of the person's key; on the owner's own page, only identifies the browser
	Name   string                 // a new value renames the person; "" keeps the name
	Local  bool                   // the page runs on the node's computer

	Proof [ed25519.SeedSize]byte // from PhoneIdentity; needed once an administrator has signed the person out
}

// Door describes what a PhoneCode's secret gives access to.
type Door struct {
	Room   string // name; "" with Mine
	RoomID string
	Host   string // this node's Member.Title
	Mine   bool
	Name   string // with Mine: the name of the node's user, if set

	// Continues has the IDs of Room.Continues, separated by spaces. A browser that has a person in one of those rooms keeps
	// that person.
	Continues string

	Local     bool // with Mine: only a browser on the node's own computer can enter
	Projector bool // if set, the Visit has no Person and its Guest has no key
}

// Visit is the session of a logged-in browser.
type Visit struct {
	Door
	Person Person // stable across visits; with Mine, the ID identifies the browser
	Guest  *Guest // identity for the page's calls to the node; nil with Mine
	// Ended is canceled when the caller's context ends or access is lost. In the latter case its cause is an
	// [Error]: CodeExpired if the address became invalid, or CodeForbidden if the person was removed.
	Ended context.Context
	// Presence receives updates on whether the page is reachable. It is nil for a projector.
	Presence Presence
	// Expires is when the code that the page has used ends. It is zero if the code does not end, or is another member's.
	Expires time.Time
	// SignOut identifies the person's latest sign-out before this visit, and is 0 if there was none.
	SignOut uint64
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
	Key    string // key hash, as in the prefix of a PhoneCode
	Host   string // as Member.Title

	// Mailbox reports that Origin is a mailbox, which forwards to the member. Such an entry can also name this node.
	Mailbox bool
}

// PageTunnel is a connection through which a mailbox forwards the requests of web pages of one room to a
// member. The receiver closes Conn.
type PageTunnel struct {
	Conn   net.Conn
	Origin string // at the member: the mailbox's web address
	Key    string // at the mailbox: the member's key hash, as in the prefix of a PhoneCode
	Room   string // at the mailbox: the room's id
	Link   string // at the mailbox: the id of the mailbox link that added the room, or ""
}

// Installer is a file that installs Tertulia.
type Installer struct {
	Name string
	Path string
	Size int64
}

// SharedPush describes a room whose members stand in for each other's notifications, under [RulePhones].
type SharedPush struct {
	Members []MemberPush
	// ConnectedFor is the time since a member or a mailbox last came online. Messages that were written before that
	// are history that this node catches up on.
	ConnectedFor time.Duration
}

// MemberPush has the push subscriptions of another member.
type MemberPush struct {
	PeerID string
	Data   []byte // in the format of the web server
	IsDue  bool   // the member is offline, and this node is the one that stands in

	// HeardAt is the last sign of life of the member or, if it is offline, of its stand-in. It is zero if that device is
	// not connected to this node.
	HeardAt time.Time
}
