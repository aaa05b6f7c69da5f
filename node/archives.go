package node

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// An archive is a room that was imported. It has lines on the disk and a view like any room, but
// no core and no goroutine. No member ever hears of it.

const maxArchives = 256

// stateImporting is an archive that is not complete yet. If the import is interrupted, the archive
// is deleted.
const stateImporting = "importing"

// isHidden reports whether a room of the disk is an archive that nobody sees.
func isHidden(state string) bool { return state == stateImporting || state == storage.StateDropped }

// isArchive reports whether the room was imported.
func (r *shared) isArchive() bool { return r.view.Load().meta.State == string(chat.Archived) }

// findOpen returns the room that ref names, as find does, unless it is an archive: nothing can be
// written or changed there.
func (g *registry) findOpen(ctx context.Context, ref string) (*room, error) {
	r, err := g.find(ctx, ref)
	if err == nil && r.isArchive() {
		return nil, chat.Errorf(chat.CodeForbidden, "%s is an archive. Nobody can write or change anything there.", r.view.Load().meta.Name)
	}
	return r, err
}

// archives returns the archives, in the order in which they were imported.
func (g *registry) archives() []*room {
	if list := g.imported.Load(); list != nil {
		return *list
	}
	return nil
}

// putArchive adds an archive, or puts it in the place of its older state. The callers of this
// and forgetArchive take turns.
func (g *registry) putArchive(r *room) {
	list := slices.Clone(g.archives())
	if i := slices.IndexFunc(list, func(o *room) bool { return o.id == r.id }); i >= 0 {
		list[i] = r
	} else {
		list = append(list, r)
	}
	g.imported.Store(&list)
}

func (g *registry) forgetArchive(id ordering.RoomID) {
	list := slices.DeleteFunc(slices.Clone(g.archives()), func(r *room) bool { return r.id == id })
	g.imported.Store(&list)
}

// archiveOf reads what the disk has of an archive.
func (n *Node) archiveOf(ctx context.Context, meta storage.Room) (*room, error) {
	nodes, err := n.store.Authors(ctx, meta.ID)
	if err != nil {
		return nil, err
	}
	total, _, err := n.store.Counts(ctx, meta.ID)
	if err != nil {
		return nil, err
	}
	v := &roomView{meta: meta, names: make(map[ordering.DeviceKey]string)}
	v.order.FinalIndex = total
	v.room = chat.Room{
		ID: meta.ID.String(), Name: meta.Name, Order: orderOf(meta.Mode), State: chat.Archived, FinalIndex: total, Waiting: v.waiting(),
	}
	for _, a := range nodes {
		v.names[a.Device] = a.Name
	}
	r := newRoom(n, meta)
	r.view.Store(v)
	close(r.done) // nobody reads its inbox
	return r, nil
}

// dropArchive takes an archive from the list, and deletes it.
func (n *Node) dropArchive(ctx context.Context, r *room) error {
	if !n.importing.TryLock() {
		return errImporting
	}
	defer n.importing.Unlock()
	if err := n.discard(ctx, r.view.Load().meta); err != nil {
		return err
	}
	n.forgetArchive(r.id)
	n.notify(chat.Changes{All: true})
	return nil
}

// discard deletes an archive in the background.
func (n *Node) discard(ctx context.Context, meta storage.Room) error {
	meta.State = storage.StateDropped
	if err := n.store.Commit(ctx, &storage.Write{Room: meta.ID, Meta: &meta}); err != nil {
		return err
	}
	n.goFor(func(ctx context.Context) {
		if err := n.erase(ctx, meta.ID); err != nil && ctx.Err() == nil {
			n.log.Warn("could not delete a room", "room", meta.ID.String(), "err", err)
		}
	})
	return nil
}

// discardHidden deletes what the last run has left of archives and deleted rooms.
func (n *Node) discardHidden(ctx context.Context) error {
	metas, err := n.store.Rooms(ctx)
	for _, m := range metas {
		if err == nil && isHidden(m.State) {
			err = n.discard(ctx, m)
		}
	}
	return err
}
