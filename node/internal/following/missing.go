package following

import (
	"context"
	"errors"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// A person whom a lost computer has removed from the old room cannot admit a newly linked device there, and nor can one who would need
// an administrator. That device copies the room from the followers instead, without becoming a member.

// FetchMissingPredecessors asks the followers for the old rooms that this device lacks, although the book of the user's devices
// says that the user has followed from them. It asks each follower once per connection, and does not wait for the answers.
func (f *Follower) FetchMissingPredecessors(book devicebook.Book) {
	if len(book) == 0 {
		return
	}
	for _, successor := range f.rooms.All() {
		oldID, isFollowed := devicebook.ID(book[people.ChoiceOf(people.ChoiceFollowed, successor.ID)].Value)
		v := f.rooms.Newest(successor).View() // successor may be a copy itself
		_, hasNamedOwner := v.Authors.Owner(f.host.Device)
		if !isFollowed || !v.Inside() || !hasNamedOwner || f.rooms.Room(oldID) != nil {
			continue
		}
		for _, d := range v.Connected {
			at, session := deviceIn{successor.ID, d}, f.host.Connections.SessionOf(d)
			if f.asked[at] == session {
				continue
			}
			f.asked[at] = session
			f.host.Go(func(ctx context.Context) {
				if err := f.copyPredecessor(ctx, oldID, successor.ID, d); err != nil {
					successor.Log.Debug("could not fetch the earlier room", "peer", f.rooms.NameOf(d), "err", err)
				}
			})
		}
	}
}

// copyPredecessor starts a copy of the room old, if the follower d serves it. Follower.fetchIfCutOff completes the copy.
func (f *Follower) copyPredecessor(ctx context.Context, old, successor ordering.RoomID, d ordering.DeviceKey) error {
	genesis, err := f.awaitGenesis(ctx, old, d)
	if err != nil {
		return err
	}
	founding, err := replica.Founding(old, genesis)
	if err != nil {
		return err
	}
	f.rooms.Entering.Lock()
	defer f.rooms.Entering.Unlock()
	if f.rooms.Room(old) != nil || f.host.HasDeleted(ctx, old) {
		return nil
	}
	founding.Put = map[string][]byte{host.SettingFollowed + old.String(): successor[:]} // so that old is never listed
	if _, err := f.node.Open(ctx, founding); err != nil {
		return err
	}
	f.host.Notify(chat.Changes{All: true})
	return nil
}

const (
	// genesisAttempts and genesisPause give a follower the time to learn whose device this is.
	genesisAttempts = 4
	genesisPause    = 3 * time.Second
)

var errNotServed = errors.New("following: the follower does not serve the earlier room to this device")

// awaitGenesis returns the encoded first run of a room, which d sends only to a device that is cut off from the room.
func (f *Follower) awaitGenesis(ctx context.Context, room ordering.RoomID, d ordering.DeviceKey) (genesis []byte, err error) {
	errFound := errors.New("found")
	for range genesisAttempts {
		select {
		case <-time.After(genesisPause):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		if f.rooms.Room(room) != nil { // a linked device has admitted this one
			return nil, errNotServed
		}
		_, err := f.host.Net.Fetch(ctx, d, wire.FetchRequest{Room: room, OtherChains: true}, func(run ordering.Run) error {
			if run.First().Kind != ordering.KindGenesis {
				return nil
			}
			genesis = run.Bytes()
			return errFound
		})
		if genesis != nil {
			return genesis, nil
		}
		if err != nil {
			return nil, err
		}
	}
	return nil, errNotServed
}
