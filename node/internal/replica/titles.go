package replica

import (
	"strconv"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/ordering"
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
		rename := ordering.Payload{Name: own.Name, Text: known[i].Name}
		o.Enqueue(o.StampedEntry(own.Key, ordering.LineRenamed, o.renameID(own.Person), rename))
	case known[i].IsBot() && own.Name == o.People.Chosen(): // so far, only a program has used the name
		o.Enqueue(o.StampedEntry(own.Key, ordering.LineJoined, clientid.Named.ID(""), ordering.Payload{Name: own.Name}))
	}
}

// maxNumberedRenames limits the search for an unused client id in renameID.
const maxNumberedRenames = 1000

// renameID returns the client id for a person's next change of name. A linked device may learn the new name before it
// has the other device's line, and then writes the line too. Both take the first unused number, so that the room
// hides the second line as a repeat (L7).
func (o *outbox) renameID(p ordering.PersonKey) string {
	for len(o.People.Linked.Book()) > 0 && o.renames < maxNumberedRenames {
		o.renames++
		id := clientid.Renamed.ID(strconv.Itoa(o.renames))
		if _, used, err := o.Host.Store.Client(o.state.ctx, o.ID, p, id); err == nil && !used {
			return id
		}
	}
	return uuid.NewString()
}

// leftLines returns a "left" line for each person who writes from this device.
func (o *outbox) leftLines() (says []*PendingEntry) {
	if o.People.Linked.LeftElsewhere(o.ID) { // a linked device already wrote the lines
		return nil
	}
	for _, a := range o.View().Authors[o.Host.Device] {
		if key, ok := o.People.KeyOf(a.Person); ok {
			left := o.StampedEntry(key, ordering.LineLeft, uuid.NewString(), ordering.Payload{Name: a.Name})
			says = append(says, left)
		}
	}
	return says
}

// AnnounceRejoin queues new "joined" lines for this device's earlier authors after the device left or was
// removed and has been readmitted. The lines are written once per admission, ahead of any other entry.
func (o *outbox) AnnounceRejoin() {
	admitted := o.state.core.Graph().Admissions(o.Host.Device, 1)
	if len(admitted) == 0 || !o.state.core.Graph().EverWent(o.Host.Device) { // the device may only have refetched the room
		return
	}
	for _, a := range o.lines.Authors[o.Host.Device] {
		key, ok := o.People.KeyOf(a.Person)
		if !ok {
			continue
		}
		purpose := clientid.Came
		if a.Marks&storage.AuthorAtHome != 0 {
			purpose = clientid.Joined
		}
		id := purpose.ID("/" + admitted[0].String())
		o.Enqueue(o.StampedEntry(key, ordering.LineJoined, id, ordering.Payload{Name: a.Name}))
	}
}
