package node

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"

	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// This file keeps the addresses of members across restarts.

// PeerAddrs persists a member's addresses for the next start, and has them passed on to those who share a room with
// the member, even while the member is off.
func (n handler) PeerAddrs(d ordering.DeviceKey) {
	n.host.Go(func(ctx context.Context) {
		n.share(d)
		n.noteNetworkOf(ctx, d) // d may have become a member since it connected
		if err := n.saveAddrs(ctx, d); err != nil && ctx.Err() == nil {
			n.host.Log.Warn("could not keep a peer's addresses", "peer", n.rooms.NameOf(d), "err", err)
		}
	})
}

// noteNetworkOf records whether a connected member is in another network.
func (n *Node) noteNetworkOf(ctx context.Context, d ordering.DeviceKey) {
	peers := n.host.Net.Peers()
	i := slices.IndexFunc(peers, func(p p2p.Peer) bool { return p.Device == d })
	if i < 0 {
		return
	}
	if err := n.reporter.Elsewhere.Note(ctx, peers[i]); err != nil && ctx.Err() == nil {
		n.host.Log.Warn("could not store in which network a peer is", "peer", n.rooms.NameOf(d), "err", err)
	}
}

// saveAddrs stores a member's addresses, also in their signed form. Other members accept only that form, and a newcomer
// has no other source for the address of a member who is off.
func (n *Node) saveAddrs(ctx context.Context, d ordering.DeviceKey) error {
	addrs, signed := n.host.Net.AddrsOf(d), n.host.Net.SignedAddrs(d)
	key := host.SettingSignedAddrs + p2p.PeerIDOf(d)
	saved, err := n.host.Store.Get(ctx, key)
	if err != nil || len(addrs) == 0 || bytes.Equal(saved, signed) {
		return err
	}
	if err := n.host.Store.SavePeer(ctx, d, n.rooms.NameOf(d), addrs, n.host.Now().UnixMilli()); err != nil {
		return err
	}
	return n.host.Store.Put(ctx, key, signed)
}

// restoreAddrs gives the network the saved addresses. It deletes the signed ones of peers that storage has dropped.
func (n *Node) restoreAddrs(ctx context.Context) error {
	peers, peersErr := n.host.Store.Peers(ctx)
	signed, err := n.host.Store.Settings(ctx, host.SettingSignedAddrs)
	if err := errors.Join(peersErr, err); err != nil {
		return err
	}
	kept := map[string]bool{}
	for _, p := range peers {
		n.host.Net.Remember(p.Device, p.Addrs)
		kept[p2p.PeerIDOf(p.Device)] = true
	}
	for key, envelope := range signed {
		id := strings.TrimPrefix(key, host.SettingSignedAddrs)
		if kept[id] {
			n.host.Net.RestoreSignedAddrs(envelope)
			continue
		}
		deletion := &storage.Write{Put: map[string][]byte{key: nil, host.SettingElsewhere + id: nil}}
		if err := n.host.Store.Commit(ctx, deletion); err != nil {
			n.host.Log.Warn("could not delete a former peer's addresses", "err", err)
		}
	}
	return nil
}
