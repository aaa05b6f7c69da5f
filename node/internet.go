package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/internet"
	"tertulia/p2p"
)

// checkInternetSeeds returns an error unless every seed has the form HOST:PORT.
func checkInternetSeeds(seeds []string) error {
	for _, seed := range seeds {
		if err := p2p.CheckInternetSeed(seed); err != nil {
			return chat.Errorf(chat.CodeInvalid, "%q is not the address of a DHT node.", seed).WithCause(err).
				WithHint("Use this format: --internet-seed dht.example.org:6881.")
		}
	}
	return nil
}

// startInternet passes the user's decision about the public DHT to the network, and keeps telling the network whom to
// meet there. The rooms must be running.
func (n *Node) startInternet(ctx context.Context) error {
	if err := internet.RestoreNodes(ctx, n.host); err != nil {
		return err
	}
	on, _ := n.host.InternetChoice()
	n.host.Net.UseInternet(on)
	n.host.Go(n.newPlanner().Run)
	return nil
}

func (n *Node) newPlanner() *internet.Planner {
	return &internet.Planner{Host: n.host, Rooms: n.rooms, Personal: n.personalChannels, Shared: n.mailbox.GroupSecret}
}

// personalChannels returns the channels for the user's other devices and mailboxes, and for the users of a keeper's mailbox.
func (n *Node) personalChannels() []p2p.Channel {
	channels := n.devices.Channels()
	for _, mailbox := range n.personal.Peers() {
		channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: mailbox.Device})
	}
	if n.cfg.users != nil {
		for _, d := range n.cfg.users() {
			channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d})
		}
	}
	return channels
}
