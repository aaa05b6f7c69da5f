package replica

import (
	"context"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// ShowTitles republishes the view with recomputed display names.
func (vs *views) ShowTitles() error {
	vs.lines.shownMembersVersion = -1
	vs.publish()
	return nil
}

// AnnounceSelf queues a "joined" or "renamed" line for the node's own person, unless the room is up to date.
func (o *outbox) AnnounceSelf() {
	own, ok := o.lines.ownProfile()
	if !ok || o.state.meta.State != string(chat.Joined) || !o.state.core.Graph().IsMember(o.Host.Device) {
		return
	}
	if o.hasWithdrawn() {
		return
	}
	known := o.lines.Authors[o.Host.Device]
	i := o.lines.Authors.Find(o.Host.Device, own.Person)
	switch {
	case i < 0 || known[i].Marks&storage.AuthorAtHome == 0:
		id := ownJoinedID(o.People, own.Name)
		_, isAuthor := o.lines.Authors.NameOf(o.state.self.Device, own.Person)
		if isAuthor && len(o.People.Linked.Book()) > 0 {
			id = clientid.Linked.ID(o.state.self.Tag())
		}
		o.Enqueue(o.StampedEntry(own.Key, ordering.LineJoined, id, ordering.Payload{Name: own.Name}))
	case known[i].Name != own.Name:
		if err := o.announceName(own, known[i].Name); err != nil {
			o.Log.Warn("could not announce a new name", "err", err)
		}
	case known[i].IsBot() && own.Name == o.People.Chosen(): // so far, only a program has used the name
		o.Enqueue(o.StampedEntry(own.Key, ordering.LineJoined, clientid.Named.ID(""), ordering.Payload{Name: own.Name}))
	}
}

// announceName queues the line that renames the node's own person, unless the room has a later rename by another device.
//
// A linked device may learn a new name before it has the other device's line, and then writes the line too. Both lines
// have the name's version in their client ids, so that the room hides the second as a repeat (L7).
func (o *outbox) announceName(own people.Profile, former string) error {
	ctx := context.WithoutCancel(o.state.ctx)
	version := o.People.NameVersion()
	isLinked := len(o.People.Linked.Book()) > 0
	if isLinked {
		latest, err := o.lines.latestRename(ctx, own.Person)
		if err != nil || latest != nil && latest.ID.Origin.Device != o.Host.Device && isNewer(latest, version) {
			return err
		}
	}
	id := clientid.Renamed.ID(strconv.FormatInt(version, 10))
	_, used, err := o.Host.Store.Client(ctx, o.ID, own.Person, id)
	if err != nil {
		return err
	}
	if used { // an older line has brought the former name back
		id += "/" + uuid.NewString()[:8]
	}
	s := o.StampedEntry(own.Key, ordering.LineRenamed, id, ordering.Payload{Name: own.Name, Text: former})
	if isLinked { // the line must not beat a rename that the person made after this one
		s.WallMS = min(version, o.Host.Now().UnixMilli())
	}
	o.Enqueue(s)
	return nil
}

// isNewer reports whether a rename by an earlier release, which has no version, was written after the given version was
// chosen. This device has already followed any rename with a higher version.
func isNewer(rename *storage.Row, version int64) bool {
	return versionIn(rename.ClientID) == 0 && rename.WallMS > version
}

// hasWithdrawn reports whether this device is in a group only because it was admitted after its user had cancelled the request.
func (o *outbox) hasWithdrawn() bool {
	v := o.View()
	if v == nil || v.Private() || o.People.Linked.LeftElsewhere(o.ID) {
		return false
	}
	return o.leaving.isHidden() && len(v.Authors[o.Host.Device]) == 0
}

// leftLines returns a "left" line for each person who writes from this device. A device that has withdrawn has no "joined"
// line yet, and gets that too.
func (o *outbox) leftLines() (says []*PendingEntry) {
	if o.People.Linked.LeftElsewhere(o.ID) { // a linked device already wrote the lines
		return nil
	}
	authors := o.View().Authors[o.Host.Device]
	if own, ok := o.People.Profile(); ok && o.hasWithdrawn() { // both lines together tell the administrator why nobody came
		id := ownJoinedID(o.People, own.Name)
		says = append(says, o.StampedEntry(own.Key, ordering.LineJoined, id, ordering.Payload{Name: own.Name}))
		authors = []storage.Author{{Person: own.Person, Name: own.Name}}
	}
	for _, a := range authors {
		if key, ok := o.People.KeyOf(a.Person); ok {
			left := o.StampedEntry(key, ordering.LineLeft, uuid.NewString(), ordering.Payload{Name: a.Name})
			says = append(says, left)
		}
	}
	return says
}

// announceRejoin queues new "joined" lines for this device's earlier authors after the device left or was
// removed and has been readmitted. The lines are written once for each cause: the new Admit entry, or a Leave entry that
// arrives after it.
func (o *outbox) announceRejoin(cause ordering.Ref) {
	own, _ := o.People.Profile()
	for _, a := range o.lines.Authors[o.Host.Device] {
		key, ok := o.People.KeyOf(a.Person)
		if !ok {
			continue
		}
		purpose := clientid.Came
		if a.Marks&storage.AuthorAtHome != 0 {
			purpose = clientid.Joined
		}
		if a.Person == own.Person && o.followsLinkedReturn() {
			purpose = clientid.Linked
		}
		id := purpose.ID("/" + cause.String())
		o.Enqueue(o.StampedEntry(key, ordering.LineJoined, id, ordering.Payload{Name: a.Name}))
	}
}

// followsLinkedReturn reports whether a linked device has returned to the room before this one, and so has said that the
// person is back.
func (o *outbox) followsLinkedReturn() bool {
	g := o.state.core.Graph()
	return slices.ContainsFunc(g.Members(), func(m dag.Member) bool {
		hasReturned := o.People.Linked.Has(m.Device) && g.EverWent(m.Device)
		hasMissedLeave := g.PredatesReturnOf(m.Device, o.Host.Device) // its return was an earlier one
		return hasReturned && !hasMissedLeave && g.AdmittedAt(m.Device) < g.AdmittedAt(o.Host.Device)
	})
}
