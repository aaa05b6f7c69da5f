package mainline

import (
	"context"
	"crypto/ed25519"
	"crypto/sha1"
	"errors"
	"math"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/internal/bencode"
)

const (
	// EnoughHolders is how many of the closest nodes must store an item, so that a reader very likely finds one of them.
	EnoughHolders = 2

	polledHolders = 3 // Poll asks only the best holders, which a writer is most likely to have found too
	putAttempts   = 2
)

var errNotStorable = errors.New("mainline: the value is too large, or the item has used up its sequence numbers")

// Slot is the place of one mutable item. Everybody who knows its seed can read and replace the item. A Slot remembers
// which nodes hold the item, so only its first call needs a full lookup. It is not safe for concurrent use.
type Slot struct {
	client  *Client
	key     ed25519.PrivateKey
	public  ed25519.PublicKey
	target  nodeID
	holders []holder  // the result of the latest lookup
	hints   []contact // see Expect
	polls   int       // selects the holder that Poll asks next
	stored  int       // see Stored
	seen    int64     // the highest sequence number that was read or written
}

// Slot returns the slot whose signing key has the given seed.
func (c *Client) Slot(seed [ed25519.SeedSize]byte) *Slot {
	key := ed25519.NewKeyFromSeed(seed[:])
	public := key.Public().(ed25519.PublicKey)
	return &Slot{client: c, key: key, public: public, target: sha1.Sum(public)}
}

// Polled returns the addresses of the holders that Poll asks.
func (s *Slot) Polled() (addrs []netip.AddrPort) {
	for _, h := range s.holders[:min(len(s.holders), polledHolders)] {
		addrs = append(addrs, h.addr)
	}
	return addrs
}

// Expect makes the next lookup start at a result of Polled by another client. It ignores all but public IPv4 addresses.
func (s *Slot) Expect(addrs []netip.AddrPort) {
	s.hints = nil
	for _, addr := range addrs[:min(len(addrs), polledHolders)] {
		isHolder := slices.ContainsFunc(s.holders, func(h holder) bool { return h.addr == addr })
		if isPublicNode(addr) && !isHolder {
			s.hints = append(s.hints, contact{id: s.target, addr: addr}) // the reply corrects the ID
		}
	}
}

// Stored returns how many of the closest nodes have accepted the latest Write.
func (s *Slot) Stored() int { return s.stored }

// Read makes a lookup, and returns the newest item that any node has sent. It returns the zero value if the slot is empty, or has only
// versions older than one that was seen before.
func (s *Slot) Read(ctx context.Context) (newest Item, err error) {
	previous := s.hints
	s.hints = nil
	for _, holder := range s.holders {
		previous = append(previous, holder.contact)
	}
	holders, replies := s.client.findHolders(ctx, s.target, previous)
	s.holders = holders
	if len(s.holders) == 0 {
		return Item{}, ErrNoAnswer
	}
	// Every reply counts, because nodes that have joined or restarted since the write may have displaced its holders.
	for _, r := range replies {
		if item := r.verifiedItem(s.public); item.Seq >= s.seen {
			newest = item
			s.seen = item.Seq
		}
	}
	return newest, nil
}

// Poll asks a single holder, a different one each time, for an item that is newer than all seen before. It returns
// the zero value if there is none. If the holder does not answer, Poll asks the next one, and makes a lookup only
// if none answers.
func (s *Slot) Poll(ctx context.Context) (Item, error) {
	seen := s.seen
	item, err := s.askNextHolder(ctx)
	if err != nil {
		item, err = s.Read(ctx)
	}
	if err != nil || item.Seq <= seen {
		return Item{}, err
	}
	s.seen = item.Seq
	return item, nil
}

// askNextHolder returns the item of the next polled holder that answers.
func (s *Slot) askNextHolder(ctx context.Context) (Item, error) {
	count := min(len(s.holders), polledHolders)
	for range count {
		s.polls++
		r, err := s.client.queryHolder(ctx, &s.holders[s.polls%count], "get", bencode.Dict{
			"target": string(s.target[:]),
			"seq":    s.seen,
			"want":   []any{}, // asks for no list of nodes (BEP 32), which would be most of the reply
		})
		if err == nil {
			return r.verifiedItem(s.public), nil
		}
	}
	return Item{}, ErrNoAnswer
}

// Write replaces the item, and fails unless a node has accepted it. It must directly follow a successful Read, which
// obtains the holders' write tokens. The sequence number is the Unix time in microseconds, or higher if necessary.
func (s *Slot) Write(ctx context.Context, value []byte) error {
	if len(value) > MaxValue || s.seen == math.MaxInt64 {
		return errNotStorable
	}
	item := Item{Seq: max(s.seen+1, time.Now().UnixMicro()), Value: value}
	signature := ed25519.Sign(s.key, item.signedBytes())
	accepted := make([]bool, len(s.holders))
	var puts sync.WaitGroup
	for i := range s.holders {
		puts.Go(func() { accepted[i] = s.put(ctx, &s.holders[i], item, signature) })
	}
	puts.Wait()
	s.stored = 0
	for i, h := range s.holders {
		if accepted[i] && h.isClosest {
			s.stored++
		}
	}
	if !slices.Contains(accepted, true) {
		return ErrNoAnswer
	}
	s.seen = item.Seq
	return nil
}

// put sends an item to a holder, and reports whether the holder has accepted it.
func (s *Slot) put(ctx context.Context, h *holder, item Item, signature []byte) bool {
	for range putAttempts {
		_, err := s.client.queryHolder(ctx, h, "put", bencode.Dict{
			"token": h.reply.token,
			"k":     string(s.public),
			"seq":   item.Seq,
			"sig":   string(signature),
			"v":     string(item.Value),
		})
		if !errors.Is(err, context.DeadlineExceeded) {
			return err == nil
		}
	}
	return false
}
