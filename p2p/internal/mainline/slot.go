package mainline

import (
	"context"
	"crypto/ed25519"
	"crypto/sha1"
	"errors"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/internal/bencode"
)

var errNotStorable = errors.New("mainline: the value is too large, or the item has used up its sequence numbers")

// Slot is the place of one mutable item. Everybody who knows its seed can read and replace the item. A Slot remembers
// which nodes hold the item, so only its first call needs a full lookup. It is not safe for concurrent use.
type Slot struct {
	client  *Client
	key     ed25519.PrivateKey
	public  ed25519.PublicKey
	target  nodeID
	holders []candidate // the result of the latest lookup; Poll rotates it
	seen    int64       // the highest sequence number that was read or written
}

// Slot returns the slot whose signing key has the given seed.
func (c *Client) Slot(seed [ed25519.SeedSize]byte) *Slot {
	key := ed25519.NewKeyFromSeed(seed[:])
	public := key.Public().(ed25519.PublicKey)
	return &Slot{client: c, key: key, public: public, target: sha1.Sum(public)}
}

// Read asks all holders, and returns the newest item. It returns the zero value if the slot is empty, or has only
// versions older than one that was seen before.
func (s *Slot) Read(ctx context.Context) (newest Item, err error) {
	var previous []contact
	for _, holder := range s.holders {
		previous = append(previous, holder.contact)
	}
	s.holders = s.client.findHolders(ctx, s.target, previous)
	if len(s.holders) == 0 {
		return Item{}, ErrNoAnswer
	}
	for _, holder := range s.holders {
		if item := holder.reply.verifiedItem(s.public); item.Seq >= s.seen {
			newest = item
			s.seen = item.Seq
		}
	}
	return newest, nil
}

// Poll asks a single holder, a different one each time, for an item that is newer than all seen before. It returns
// the zero value if there is none. If the holder does not answer, Poll asks the others and replaces it.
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

func (s *Slot) askNextHolder(ctx context.Context) (Item, error) {
	if len(s.holders) == 0 {
		return Item{}, ErrNoAnswer
	}
	holder := s.holders[0]
	s.holders = slices.Concat(s.holders[1:], s.holders[:1])
	r, err := s.client.query(ctx, holder.contact, "get", bencode.Dict{
		"target": string(s.target[:]),
		"seq":    s.seen,
		"want":   []any{}, // asks for no list of nodes (BEP 32), which would be most of the reply
	})
	return r.verifiedItem(s.public), err
}

// Write replaces the item, and fails unless a node has accepted it. It must directly follow a successful Read, which
// obtains the holders' write tokens. The sequence number is the Unix time in microseconds, or higher if necessary.
func (s *Slot) Write(ctx context.Context, value []byte) error {
	if len(value) > MaxValue || s.seen == math.MaxInt64 {
		return errNotStorable
	}
	item := Item{Seq: max(s.seen+1, time.Now().UnixMicro()), Value: value}
	signature := ed25519.Sign(s.key, item.signedBytes())
	var accepted atomic.Bool
	var puts sync.WaitGroup
	for _, holder := range s.holders {
		puts.Go(func() {
			_, err := s.client.query(ctx, holder.contact, "put", bencode.Dict{
				"token": holder.reply.token,
				"k":     string(s.public),
				"seq":   item.Seq,
				"sig":   string(signature),
				"v":     string(value),
			})
			if err == nil {
				accepted.Store(true)
			}
		})
	}
	puts.Wait()
	if !accepted.Load() {
		return ErrNoAnswer
	}
	s.seen = item.Seq
	return nil
}
