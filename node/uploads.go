package node

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// uploadLook is the time between two looks at an upload. One that takes less is not warned of.
const uploadLook = 2 * time.Second

// uploads has the files that members are fetching from this node. The zero value is ready.
type uploads struct {
	mu  sync.Mutex
	all map[uploadKey]*upload
}

type uploadKey struct {
	room ordering.RoomID
	file files.ID
}

// upload is under uploads.mu.
type upload struct {
	requests int // that are being answered
	last     time.Time
	askers   map[ordering.DeviceKey]bool
	warning  string // the file's name, while its sender is to stay online
}

// serving notes that pieces of a file go to a member, until done is called.
func (c *cabinet) serving(r *room, d ordering.DeviceKey, id files.ID) (done func()) {
	us, key := &c.uploads, uploadKey{r.id, id}
	us.mu.Lock()
	u, known := us.all[key]
	if !known {
		if u = (&upload{askers: make(map[ordering.DeviceKey]bool)}); us.all == nil {
			us.all = make(map[uploadKey]*upload)
		}
		us.all[key] = u
	}
	u.requests++
	u.askers[d] = true
	us.mu.Unlock()
	if !known {
		c.n.goFor(func(ctx context.Context) { c.watchUpload(ctx, r, key, u) })
	}
	return func() {
		us.mu.Lock()
		defer us.mu.Unlock()
		u.requests--
		u.last = time.Now()
	}
}

// watchUpload warns of a file that was sent from here until a member says that it has all of it, or none asks any
// more. At first it asks the connected members, then only those that fetch the file.
func (c *cabinet) watchUpload(ctx context.Context, r *room, key uploadKey, u *upload) {
	name := c.ownName(ctx, key) // "" when there is nothing to warn of
	for members, warned := r.view.Load().connected, false; ; {
		s := sweep{cabinet: c}
		if name != "" && slices.ContainsFunc(members, func(d ordering.DeviceKey) bool { return s.hasWhole(ctx, r, d, key.file) }) {
			name = ""
		}
		if name != "" || !warned {
			select {
			case <-time.After(uploadLook):
			case <-ctx.Done():
				return
			}
		}
		c.uploads.mu.Lock()
		over := u.requests == 0 && time.Since(u.last) > flowSilence
		if over {
			delete(c.uploads.all, key)
		}
		warn := name != "" && !over && (warned || u.requests > 0)
		if u.warning = ""; warn {
			u.warning = name
		}
		members = slices.Collect(maps.Keys(u.askers))
		c.uploads.mu.Unlock()
		if warn != warned {
			warned = warn
			c.n.notify(chat.Changes{Node: true})
		}
		if over {
			return
		}
	}
}

// ownName returns the name of a file that this device has lately sent to a room, and "" for any other.
func (c *cabinet) ownName(ctx context.Context, key uploadKey) string {
	rows, _ := c.n.store.Files(ctx, key.room, lastFiles) // after an error there is no warning
	i := slices.IndexFunc(rows, func(row storage.Row) bool {
		return files.ID(row.Line.File.ID) == key.file && row.ID.Origin.Device == c.n.id.origin.Device
	})
	if i < 0 {
		return ""
	}
	return safeName(rows[i].Line.File.Name)
}

func (us *uploads) warnings(views []*roomView) (all []chat.Warning) {
	us.mu.Lock()
	defer us.mu.Unlock()
	for key, u := range us.all {
		i := slices.IndexFunc(views, func(v *roomView) bool { return v.room.ID == key.room.String() })
		if i >= 0 && u.warning != "" {
			all = append(all, chat.Warning{Kind: chat.WarnUpload, Room: views[i].room.Name, RoomID: views[i].room.ID, File: u.warning})
		}
	}
	slices.SortFunc(all, func(a, b chat.Warning) int { return strings.Compare(a.RoomID+a.File, b.RoomID+b.File) })
	return all
}
