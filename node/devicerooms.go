package node

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// What rooms see of the devices of one person (docs/protocol.md#devices).

// How the client ids of lines about a person's own device begin.
const (
	clientLinked = clientJoined + "/device/" // it joined
	clientDevice = "tertulia/device/"        // it became an administrator, or was removed
)

func isAboutOwnDevice(clientID string) bool {
	return strings.HasPrefix(clientID, clientLinked) || strings.HasPrefix(clientID, clientDevice)
}

// inside reports whether this device is a member that has the room.
func (v *roomView) inside() bool { return v.self && v.meta.State == string(chat.Joined) }

// bringIn returns an invite for another device of the person. It admits the device at once where it may.
// Elsewhere the device asks an administrator, as any newcomer does.
func (r *room) bringIn(ctx context.Context, d ordering.DeviceKey, name string) (invite.Link, error) {
	v := r.view.Load()
	admin := v.isAdmin(v.origin.Device)
	var secret inviteSecret
	rand.Read(secret[:])
	if !admin && slices.Contains(v.rules, chat.RuleClass) { // the invite by which this device came may still be open
		came, _ := invite.Parse(v.meta.Invite, time.Time{}) // members say so if it is none
		return r.n.link(r, ordering.Invite{}, came.Secret), nil
	}
	link := r.n.link(r, ordering.Invite{}, secret)
	if v.member[d] { // a member is welcome with any secret
		return link, nil
	}
	i := ordering.Invite{Key: secret.key(), Uses: 1, ExpiresMS: time.Now().Add(chat.InviteLife).UnixMilli()}
	if err := r.outbox.sayAndWait(ctx, act(ordering.KindInvite, i.Encode(), nil)); err != nil {
		return link, err
	}
	may, err := ask(ctx, r.shared, func() bool { return r.core.Graph().CheckInvite(i.Key, r.self.Device, d, 0) == "" })
	if !may {
		return link, err
	}
	says := []*saying{act(ordering.KindAdmit, ordering.Admit{Device: d, Invite: i.Key, Name: name}.Encode(), nil)}
	if admin {
		says = append(says, r.aboutOwnDevice(ordering.Decision{Deed: ordering.Appoint, Device: d}))
	}
	return link, r.outbox.sayAndWait(ctx, says...)
}

// aboutOwnDevice makes the entry of what the person decides about another device of theirs.
func (r *room) aboutOwnDevice(d ordering.Decision) *saying {
	own, _ := r.n.profile() // a linked device has one
	d.By, d.Name = own.name, own.name
	return r.n.decision(r, own.key, clientDevice+uuid.NewString(), d)
}

// expelRemoved takes the devices that the person has removed out of all rooms, also if they come back.
func (ds *devices) expelRemoved(ctx context.Context) (errs error) {
	ds.expelling.Lock()
	defer ds.expelling.Unlock()
	b := ds.book()
	for _, gone := range b.Removed() {
		consent, given := b.Consent(gone.Key, ds.n.id.origin.Device)
		for _, r := range ds.n.all() {
			v := r.view.Load()
			if !given || !v.inside() || !v.member[gone.Key] {
				continue
			}
			removal := r.aboutOwnDevice(ordering.Decision{Deed: ordering.Expel, Device: gone.Key, Consent: consent})
			errs = errors.Join(errs, r.outbox.sayAndWait(ctx, removal), r.do(ctx, r.views.showTitles))
		}
	}
	return errs
}

// unlinked reports whether it was the person who removed this device. One that was away has only been shown
// the removal, and its graph does not know.
func (v *roomView) unlinked() bool {
	own, _ := v.authors.owner(v.origin.Device)
	return v.authors.atHome(v.remover, own.Person) || v.wasUnlinked(v.origin.Device)
}

// stranded reports whether nothing becomes final any more, because people have removed devices of theirs that vote
// and are away.
func (v *roomView) stranded() bool {
	away, enough := v.votersAway(v.connected)
	return len(slices.DeleteFunc(away, func(o ordering.Origin) bool { return v.wasUnlinked(o.Device) })) < enough
}

func (v *roomView) wasUnlinked(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.members, func(m dag.Member) bool { return m.Unlinked && m.Device == d })
}

// recoverStranded goes on without such voters (P11) once all members are connected: then none has a final
// message that would be missed.
func (ds *devices) recoverStranded() {
	for _, r := range ds.n.all() {
		v := r.view.Load()
		if v.inside() && v.founder == v.origin.Device && v.stranded() && v.membersAmong(v.connected) == len(v.member)-1 {
			r.hint(func() { _ = r.core.Recover(time.Now()) }) // it is refused if they are back
		}
	}
}

// firstDevices returns, for each member that is a further device of a person, the first one of that person.
func (v *roomView) firstDevices() map[ordering.DeviceKey]ordering.DeviceKey {
	firsts, byPerson := make(map[ordering.DeviceKey]ordering.DeviceKey), make(map[ordering.PersonKey]storage.Author)
	for _, m := range v.members {
		owner, known := v.authors.owner(m.Device)
		switch first, met := byPerson[owner.Person]; {
		case m.Former || !known:
		case !met:
			byPerson[owner.Person] = owner
		case (owner.Marks|first.Marks)&storage.AuthorLinked != 0:
			firsts[m.Device] = first.Device
		}
	}
	return firsts
}

// firstOf returns the device that stands for all of a person.
func (v *roomView) firstOf(d ordering.DeviceKey) ordering.DeviceKey {
	if first, linked := v.firsts[d]; linked {
		return first
	}
	return d
}

// devicesWith returns the members that are devices of the same person as d, d included. This device comes last,
// so that it keeps its rights while it decides about the others.
func (v *roomView) devicesWith(d ordering.DeviceKey) (list []ordering.DeviceKey) {
	for _, m := range v.members {
		if !m.Former && v.firstOf(m.Device) == v.firstOf(d) && m.Device != v.origin.Device {
			list = append(list, m.Device)
		}
	}
	if v.firstOf(v.origin.Device) == v.firstOf(d) {
		list = append(list, v.origin.Device)
	}
	return list
}

// onlineTwice counts the devices that are online beside another one of the same person.
func (v *roomView) onlineTwice() (count int) {
	online := func(d ordering.DeviceKey) bool {
		return d == v.origin.Device || v.heard[d] || slices.Contains(v.online, d)
	}
	counted := make(map[ordering.DeviceKey]bool)
	for d, first := range v.firsts {
		if !online(d) {
			continue
		}
		if online(first) || counted[first] {
			count++
		}
		counted[first] = true
	}
	return count
}

// onAllDevices adds to news of authors that a new name holds on the person's linked devices, too.
func (as authors) onAllDevices(news []storage.Author) []storage.Author {
	for _, a := range news {
		i := as.find(a.Device, a.Person)
		if i < 0 || as[a.Device][i].Name == a.Name {
			continue
		}
		for d, known := range as {
			if j := as.find(d, a.Person); j >= 0 && d != a.Device && (known[j].Marks|as[a.Device][i].Marks)&storage.AuthorLinked != 0 {
				there := a
				there.Device, there.Marks = d, known[j].Marks
				news = append(news, there)
			}
		}
	}
	return news
}
