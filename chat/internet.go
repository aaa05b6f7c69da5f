package chat

import "context"

// Internet is implemented by nodes that can search for members in other networks through the public BitTorrent DHT.
// Only the node's owner may call its methods.
type Internet interface {
	// SetInternet turns the search on or off, at once and for later starts.
	SetInternet(ctx context.Context, on bool) error
	// LinkReach reports from where an invite or a device link code of this node works.
	LinkReach(ctx context.Context, link string) (LinkReach, error)
}

// InternetState is the state of the search for members in other networks. It is "" if the node has no such search, or
// the caller is not its owner.
type InternetState string

// The states of the search.
const (
	InternetUnasked     InternetState = "unasked" // off, and the owner has not chosen yet
	InternetOff         InternetState = "off"
	InternetStarting    InternetState = "starting"
	InternetReady       InternetState = "ready"
	InternetBlocked     InternetState = "blocked"      // no DHT node answers: UDP is blocked, or there is no internet
	InternetRandomPorts InternetState = "random-ports" // the router uses another port for each destination
)

// IsOff reports whether the search could be turned on.
func (s InternetState) IsOff() bool { return s == InternetUnasked || s == InternetOff }

// Announcements says how well the public DHT stores the addresses that a node announces to its absent members and to the
// holders of its invites.
type Announcements struct {
	Needed int `json:"needed"`
	Stored int `json:"stored"` // those that enough of the closest DHT nodes have accepted
	// Fewest is how many of the closest DHT nodes hold the stored announcement that has the fewest holders.
	Fewest int `json:"fewest_nodes"`
}

// LinkReach says from where a link works.
type LinkReach struct {
	Scope    LinkScope
	Internet InternetState // explains a Scope of ScopeNetwork
	// ViaKeeper reports that a keeper in another network is connected, and answers the holders of the invite.
	ViaKeeper bool
}

// LinkScope is the area in which a link works.
type LinkScope string

// The scopes of a link, the widest first.
const (
	ScopeAnywhere LinkScope = "anywhere" // it names a member, mailbox or relay with a public address
	ScopeSearch   LinkScope = "search"   // most other networks, if the guest turns the search on too
	ScopeNetwork  LinkScope = "network"  // only this network
	ScopeComputer LinkScope = "computer" // only this computer
)

// Barrier is what prevents a connection with a computer in another network.
type Barrier string

// The barriers that leave open whether the other computer is running.
const (
	BarrierLocalLink  Barrier = "local-link"  // the link has only local addresses, and neither side searches
	BarrierSearchOff  Barrier = "search-off"  // the search is off here
	BarrierInviterOff Barrier = "inviter-off" // the search was off where the link was made
	BarrierBlocked    Barrier = "udp-blocked" // see InternetBlocked
	BarrierRandomHere Barrier = "random-ports-here"
	BarrierNotFound   Barrier = "not-found" // the search gets no answer from the computers in a link
)

// The barriers to a computer that the search has found online.
const (
	BarrierRandomThere Barrier = "random-ports-there"
	BarrierRouters     Barrier = "routers" // hole punching fails for an unknown reason
)

// CutOff reports whether r cannot be joined, or cannot deliver or confirm messages, because members are not connected.
func (r *Room) CutOff() bool {
	if r.Kind == Direct && r.Waiting.Reason == "" { // an absent partner is not a reason for waiting
		return r.Online <= 1 && len(r.Mailboxes) == 0
	}
	lacksVoters := r.Waiting.Reason == WaitReturn && !r.Waiting.Restored
	return lacksVoters || r.Waiting.Reason == WaitNobody || r.Waiting.SeeksInviter()
}

// SeeksInviter reports whether a room is being joined, and no member has answered yet.
func (w Waiting) SeeksInviter() bool {
	return w.Reason == WaitAdmission || w.Reason == WaitInviters && !w.Removed
}
