package devices

import (
	"context"
	"crypto/sha256"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

const (
	internetLinkTimeout = 45 * time.Second // for finding the other device through the public DHT, and asking it
	linkRetryDelay      = 3 * time.Second
)

// Channels returns the channels in the public DHT for an unused link code, a link request in progress, and the linked
// devices. A change is reported as chat.Changes.
func (ds *Devices) Channels() (channels []p2p.Channel) {
	ds.Mu.Lock()
	issued := ds.Code
	ds.Mu.Unlock()
	if issued.secret != "" && issued.usedBy == (ordering.DeviceKey{}) {
		channels = append(channels, p2p.Channel{
			Role:      p2p.AsHost,
			Secret:    sha256.Sum256([]byte(issued.secret)),
			ExpiresMS: issued.Expires.UnixMilli(),
		})
	}
	if code := ds.linking.Load(); code != nil {
		channels = append(channels, p2p.Channel{
			Role:   p2p.AsGuest,
			Device: code.Node.Device,
			Secret: sha256.Sum256([]byte(code.Secret)),
		})
	}
	for _, d := range ds.Book().Linked() {
		channels = append(channels, p2p.Channel{Role: p2p.AsMember, Device: d.Key})
	}
	return channels
}

// setLinking records the code of the link request in progress, or with nil that the request has ended.
func (ds *Devices) setLinking(code *invite.Device) {
	if code != nil {
		ds.host.Net.AddDHTNodes(code.DHTNodes)
	}
	ds.linking.Store(code)
	ds.host.Notify(chat.Changes{Node: true})
}

// askIssuer sends a request to the device that issued a code. With the public DHT, it keeps trying while that device
// is being looked for.
func (ds *Devices) askIssuer(
	ctx context.Context,
	code invite.Device,
	req wire.DevicesRequest,
) (wire.DevicesReply, error) {
	searches, _ := ds.host.InternetChoice()
	timeout := replica.JoinTimeout
	if searches {
		timeout = max(timeout, internetLinkTimeout)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for {
		news := ds.host.Net.News()
		reply, err := ds.host.Net.Devices(ctx, code.Node.Device, req)
		if err == nil || !searches {
			return reply, err
		}
		select {
		case <-ctx.Done():
			return reply, err
		case <-news:
		case <-time.After(linkRetryDelay):
		}
	}
}
