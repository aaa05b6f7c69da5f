package filecache

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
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

// Serving notes that pieces of a file go to a member, until done is called.
func (c *Cache) Serving(r *replica.Room, d ordering.DeviceKey, id files.ID) (done func()) {
	us, key := &c.Uploads, uploadKey{r.ID, id}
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
		c.host.Go(func(ctx context.Context) { c.watchUpload(ctx, r, key, u) })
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
func (c *Cache) watchUpload(ctx context.Context, r *replica.Room, key uploadKey, u *upload) {
	name := c.ownName(ctx, key) // "" when there is nothing to warn of
	for members, warned := r.View().Connected, false; ; {
		s := sweep{Cache: c}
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
		c.Uploads.mu.Lock()
		over := u.requests == 0 && time.Since(u.last) > flowSilence
		if over {
			delete(c.Uploads.all, key)
		}
		warn := name != "" && !over && (warned || u.requests > 0)
		if u.warning = ""; warn {
			u.warning = name
		}
		members = slices.Collect(maps.Keys(u.askers))
		c.Uploads.mu.Unlock()
		if warn != warned {
			warned = warn
			c.host.Notify(chat.Changes{Node: true})
		}
		if over {
			return
		}
	}
}

// ownName returns the name of a file that this device has lately sent to a room, and "" for any other.
func (c *Cache) ownName(ctx context.Context, key uploadKey) string {
	rows, _ := c.host.Store.Files(ctx, key.room, lastFiles) // after an error there is no warning
	i := slices.IndexFunc(rows, func(row storage.Row) bool {
		return files.ID(row.Line.File.ID) == key.file && row.ID.Origin.Device == c.host.Device
	})
	if i < 0 {
		return ""
	}
	return naming.OfFile(rows[i].Line.File.Name)
}

func (us *uploads) Warnings(views []*roomview.View) (all []chat.Warning) {
	us.mu.Lock()
	defer us.mu.Unlock()
	for key, u := range us.all {
		i := slices.IndexFunc(views, func(v *roomview.View) bool { return v.Room.ID == key.room.String() })
		if i >= 0 && u.warning != "" {
			all = append(all, chat.Warning{Kind: chat.WarnUpload, Room: views[i].Room.Name, RoomID: views[i].Room.ID, File: u.warning})
		}
	}
	slices.SortFunc(all, func(a, b chat.Warning) int { return strings.Compare(a.RoomID+a.File, b.RoomID+b.File) })
	return all
}
