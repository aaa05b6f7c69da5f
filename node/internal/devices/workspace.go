package devices

import (
	"context"
	"encoding/json"
	"maps"
	"time"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/workspace"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Folders are facts in the device book. Drafts are kept apart, because they are too long for facts, and because members
// would store the letters that carry them for good. Drafts pass directly, or through a personal mailbox.

// DraftsCall is the name of the request with which linked devices exchange their drafts.
const DraftsCall = "drafts"

// SyncWorkspace records how a window has changed its workspace from base to edited, and returns the person's workspace.
func (ds *Devices) SyncWorkspace(ctx context.Context, base, edited chat.Workspace) (chat.Workspace, error) {
	if len(ds.Book()) == 0 {
		return edited, nil
	}
	var merged chat.Workspace
	var refusal error
	err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		changed := b.Clone()
		refusal = workspace.EditFolders(changed, base.Folders, edited.Folders, now)
		if refusal == nil {
			maps.Copy(b, changed)
			merged.Folders = workspace.Folders(b)
		}
	})
	if refusal != nil {
		return chat.Workspace{}, refusal
	}
	if err != nil {
		return chat.Workspace{}, err
	}
	merged.Drafts = map[string]string{}
	maps.Copy(merged.Drafts, edited.Drafts)
	self := ds.host.PeerID() // two devices can have the same node ID
	err = ds.editDrafts(ctx, func(drafts workspace.Drafts) (changed bool) {
		for _, r := range ds.rooms.All() {
			id := r.ID.String()
			text := edited.Drafts[id]
			if isShareable([]byte(text)) && isStaying(r.View()) && !ds.isObsolete(id) {
				changed = drafts.Edit(id, base.Drafts[id], text, self, ds.host.Now().UnixMilli()) || changed
				merged.Drafts[id] = string(drafts[id].Text)
			}
		}
		return changed
	})
	maps.DeleteFunc(merged.Drafts, func(_, text string) bool { return text == "" })
	return merged, err
}

func isShareable(text []byte) bool { return len(text) <= chat.MaxDraft && utf8.Valid(text) }

// editDrafts applies change to the stored drafts, and persists them if it reports a change.
func (ds *Devices) editDrafts(ctx context.Context, change func(workspace.Drafts) bool) error {
	ds.drafting.Lock()
	defer ds.drafting.Unlock()
	drafts, err := ds.loadDrafts(ctx)
	if err != nil || !change(drafts) {
		return err
	}
	text, err := json.Marshal(drafts)
	if err != nil {
		return err
	}
	if err := ds.host.Store.Put(ctx, host.SettingDrafts, text); err != nil {
		return err
	}
	ds.draftEdits.Add(1)
	ds.host.Notify(chat.Changes{Node: true})
	return nil
}

func (ds *Devices) loadDrafts(ctx context.Context) (workspace.Drafts, error) {
	drafts := workspace.Drafts{}
	text, err := ds.host.Store.Get(ctx, host.SettingDrafts)
	if err == nil && text != nil {
		err = json.Unmarshal(text, &drafts)
	}
	return drafts, err
}

// isObsolete reports whether the person has no use for a draft in a room, because they have left it or have no linked device.
func (ds *Devices) isObsolete(room string) bool {
	id, isID := devicebook.ID(room)
	return !isID || len(ds.Book()) == 0 || ds.HasLeft(id)
}

// dropObsoleteDrafts deletes the obsolete drafts, unless the book is the same as at the last time, which checked holds.
func (ds *Devices) dropObsoleteDrafts(ctx context.Context, checked *devicebook.Book) error {
	if maps.Equal(*checked, ds.Book()) {
		return nil
	}
	*checked = ds.Book()
	return ds.editDrafts(ctx, func(drafts workspace.Drafts) bool {
		before := len(drafts)
		maps.DeleteFunc(drafts, func(room string, _ workspace.Draft) bool { return ds.isObsolete(room) })
		return len(drafts) < before
	})
}

// mergeDrafts takes over the drafts of a linked device.
func (ds *Devices) mergeDrafts(ctx context.Context, theirs workspace.Drafts) error {
	maps.DeleteFunc(theirs, func(room string, d workspace.Draft) bool { return ds.isObsolete(room) || !isShareable(d.Text) })
	return ds.editDrafts(ctx, func(drafts workspace.Drafts) bool { return drafts.Merge(theirs) })
}

// sendDrafts sends this device's drafts to the linked device d, which does the same in its turn.
func (ds *Devices) sendDrafts(ctx context.Context, d ordering.DeviceKey) error {
	drafts, err := ds.loadDrafts(ctx)
	if err != nil || len(drafts) == 0 || !ds.Has(d) {
		return err
	}
	data, err := json.Marshal(drafts.Newest())
	if err != nil {
		return err
	}
	reply, err := ds.host.Net.Mail(ctx, d, wire.MailRequest{Call: DraftsCall, Data: data})
	if err == nil && reply.Refused == wire.RefusedBusy { // versions up to 0.4.0 refuse the call with another reason
		return errRefused(reply.Refused)
	}
	return err
}

// ServeDrafts receives the drafts of a linked device.
func (ds *Devices) ServeDrafts(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	var theirs workspace.Drafts
	if !ds.Has(d) || json.Unmarshal(req.Data, &theirs) != nil {
		return wire.MailReply{Refused: wire.RefusedLink}
	}
	if ds.mergeDrafts(ctx, theirs) != nil {
		return wire.MailReply{Refused: wire.RefusedBusy}
	}
	return wire.MailReply{}
}
