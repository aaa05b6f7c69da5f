package invites

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/p2p"
)

// The limits of the invites of other members for which this node announces itself, newest first.
const (
	maxForeignInvites = 2
	maxKeptInvites    = 8 // at a keeper of the room
)

// addInternet adds to a link what its holder needs in the public DHT. The ticket is added even if this node does not use the DHT,
// because other members may, now or later.
func (r Manager) addInternet(l *invite.Link) {
	l.Internet, _ = r.Host.InternetChoice()
	if l.Internet {
		l.DHTNodes = r.Host.Net.DHTNodes(invite.MaxDHTNodes)
	}
	secret, _ := r.GroupSecret(r.Host.Ctx) // without a ticket, the link still leads to this node
	l.Ticket = secret.Ticket(l.PublicKey())
}

// ownAddrs returns this node's addresses for a link. A user who has chosen the port may have forwarded it by hand, which the node
// cannot detect. The link then also has that TCP port at the public IP address, for guests whose networks block UDP.
func (r Manager) ownAddrs() []string {
	addrs := host.InviteAddrs(append(r.awaitedRelayAddrs(), r.Host.Net.Addrs()...))
	ip := r.Host.Net.PublicIP()
	if r.Host.ChosenPort == 0 || !ip.Is4() {
		return addrs
	}
	if forwarded := fmt.Sprintf("/ip4/%s/tcp/%d", ip, r.Host.ChosenPort); !slices.Contains(addrs, forwarded) {
		addrs = append(addrs, forwarded)
	}
	return addrs
}

// awaitedRelayAddrs returns this node's full addresses at its configured public relays, if strangers cannot dial the node now.
// A link with these addresses starts to work when a relay answers again.
func (r Manager) awaitedRelayAddrs() (addrs []string) {
	if r.Host.Net.OpenToInternet() {
		return nil
	}
	for _, relay := range r.Host.Relays {
		if p2p.ReachOf(relay) == p2p.ReachWorld {
			addrs = append(addrs, relay+"/p2p-circuit/p2p/"+r.Host.PeerID())
		}
	}
	return addrs
}

// Hosted has the channels in which a node waits for the holders of a room's invites, newest first.
type Hosted struct {
	Own     []p2p.Channel
	Foreign []p2p.Channel // for invites of other members, whose links may name this node
	Shared  []p2p.Channel // for the same invites, in case their links do not name this node
	// Incomplete means that an own invite's secret is missing, and may arrive without a new entry.
	Incomplete bool
	// Awaited has the admitted guests that have yet to arrive. They may do so without a new entry.
	Awaited []ordering.DeviceKey
}

// HostChannels returns the channels for the room's valid invites, and for the used-up invites whose guests have yet to arrive.
func (r Manager) HostChannels(ctx context.Context, group replica.GroupSecret) (hosted Hosted, err error) {
	_, secrets, err := r.Invites(ctx)
	if err != nil {
		return Hosted{}, err
	}
	guests, err := r.awaitedGuests(ctx)
	if err != nil {
		return Hosted{}, err
	}
	for _, g := range guests {
		hosted.Awaited = append(hosted.Awaited, g.Device)
	}
	answered, err := r.answeredInvites(ctx, guests)
	if err != nil {
		return Hosted{}, err
	}
	// If newcomers need an approval, a link must not reveal the addresses of more members than it names. An administrator who
	// keeps the group going has chosen to answer, and can approve.
	keepsAsAdmin := r.View().IsKeptHere() && r.View().Room.Admin
	mayBeFound := !r.Host.Mailbox && (keepsAsAdmin || !slices.Contains(r.View().Rules, chat.RuleAsk))
	foreignLimit := maxForeignInvites
	if r.View().IsKeptHere() {
		foreignLimit = maxKeptInvites
	}
	for _, i := range slices.Backward(answered) {
		secret, known := secrets[i.Key]
		channel := p2p.Channel{Role: p2p.AsHost, Secret: secret, Room: r.ID, ExpiresMS: i.ExpiresMS}
		switch {
		case known:
			hosted.Own = append(hosted.Own, channel)
		case i.By == r.Host.Device:
			hosted.Incomplete = hosted.Incomplete || !i.IsUsedUp()
		case group.IsKnown() && len(hosted.Foreign) < foreignLimit:
			tickets, err := r.answeredTickets(ctx, group, i.Key)
			if err != nil {
				return Hosted{}, err
			}
			for _, ticket := range tickets[:min(len(tickets), foreignLimit-len(hosted.Foreign))] {
				channel.Secret = sha256.Sum256([]byte(ticket))
				hosted.Foreign = append(hosted.Foreign, channel)
				if mayBeFound {
					shared := p2p.Channel{Role: p2p.InGroup, Secret: channel.Secret, ExpiresMS: i.ExpiresMS}
					hosted.Shared = append(hosted.Shared, shared)
				}
			}
		}
	}
	return hosted, nil
}

// awaitedGuests returns the members that have neither written an entry nor been connected since their admission. It leaves out
// linked devices, which have channels of their own.
func (r Manager) awaitedGuests(ctx context.Context) ([]dag.Guest, error) {
	v := r.View()
	guests, err := replica.Inspect(ctx, r.Room, func(c *core.Core) []dag.Guest { return c.Graph().SilentGuests() })
	return slices.DeleteFunc(guests, func(g dag.Guest) bool {
		hasArrived := v.IsOnline(g.Device) || v.Seen[g.Device].After(time.UnixMilli(g.AdmittedMS))
		return hasArrived || v.FirstOf(g.Device) != g.Device
	}), err
}

// answeredInvites returns the invites whose holders may be looking for a member, oldest first. A guest that was admitted while it
// was off has only its link to search with, so the list includes the used-up invites of the awaited guests. Their ExpiresMS is at
// most [replica.RequestGrace] after the admission.
func (r Manager) answeredInvites(ctx context.Context, awaited []dag.Guest) (answered []dag.Invite, err error) {
	awaitedUntil := make(map[ordering.InviteKey]int64)
	for _, g := range awaited {
		awaitedUntil[g.Invite] = max(awaitedUntil[g.Invite], g.AdmittedMS+replica.RequestGrace.Milliseconds())
	}
	unrevoked, err := replica.Inspect(ctx, r.Room, func(c *core.Core) []dag.Invite { return c.Graph().UnrevokedInvites() })
	for _, i := range unrevoked {
		if i.IsUsedUp() {
			until, isAwaited := awaitedUntil[i.Key]
			if !isAwaited {
				continue
			}
			i.ExpiresMS = min(cmp.Or(i.ExpiresMS, until), until)
		}
		if i.ExpiresMS == 0 || r.Host.Now().UnixMilli() < i.ExpiresMS {
			answered = append(answered, i)
		}
	}
	return answered, err
}

// answeredTickets returns the tickets of another member's invite for which this node announces itself. Only a keeper answers the
// tickets from before a departure, because the member who has left can derive them, and so learn this node's address.
func (r Manager) answeredTickets(ctx context.Context, group replica.GroupSecret, key ordering.InviteKey) ([]string, error) {
	current := []string{group.Ticket(key)}
	if !r.View().IsKeptHere() {
		return current, nil
	}
	earlier, err := r.EarlierTickets(ctx, key)
	return append(earlier, current...), err
}

// GuestChannels returns the channels in which the holder of a link looks for members.
func GuestChannels(l invite.Link) (channels []p2p.Channel) {
	for i, peer := range l.Peers {
		channel := p2p.Channel{Role: p2p.AsGuest, Device: peer.Device, Secret: l.Secret}
		if i > 0 {
			if l.Ticket == "" {
				break
			}
			channel.Secret = sha256.Sum256([]byte(l.Ticket))
		}
		channels = append(channels, channel)
	}
	if l.Ticket != "" {
		channels = append(channels, p2p.Channel{Role: p2p.AsReader, Secret: sha256.Sum256([]byte(l.Ticket))})
	}
	return channels
}
