package apitest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func (n *Node) find(ref string) (*room, error) {
	var found []*room
	for _, r := range n.rooms {
		isIDPrefix := len(ref) >= 6 && strings.HasPrefix(r.ID, ref)
		if r.Name == ref || r.ID == ref || isIDPrefix {
			found = append(found, r)
		}
	}
	switch len(found) {
	case 0:
		return nil, chat.Errorf(chat.CodeNotFound, "There is no room %s.", ref).WithHint("tertulia rooms lists them.")
	case 1:
		return found[0], nil
	}
	return nil, chat.Errorf(chat.CodeAmbiguous, "Several rooms are called %s.", ref)
}

// with runs f on the room that ref names.
func (n *Node) with(ref string, f func(*room) error) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	r, err := n.find(ref)
	if err != nil {
		return err
	}
	return f(r)
}

func (n *Node) Changes(ctx context.Context) <-chan chat.Changes {
	n.mu.Lock()
	defer n.mu.Unlock()
	ticks := make(chan chat.Changes, 1)
	n.waiters[ticks] = true
	context.AfterFunc(ctx, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.waiters, ticks)
		close(ticks)
	})
	return ticks
}

func (n *Node) Events(ctx context.Context) <-chan chat.Event {
	events := make(chan chat.Event, len(n.Answers.Events))
	for _, e := range n.Answers.Events {
		events <- e
	}
	context.AfterFunc(ctx, func() { close(events) })
	return events
}

func (n *Node) Page(ctx context.Context, q chat.PageQuery) (page chat.Page, err error) {
	if n.OnPage != nil {
		n.OnPage()
	}
	err = n.with(q.Room, func(r *room) error {
		q.Room, q.Limit = r.ID, cmp.Or(q.Limit, 100)
		if at := fakenode.IndexOf(r.duplicates, q.Around); at >= 0 {
			q.Around = r.original(&r.duplicates[at]).ID
		}
		page, err = n.fake().Page(ctx, q)
		n.read += len(page.Messages)
		return err
	})
	return page, err
}

func (n *Node) Since(_ context.Context, ref string, arrival uint64, limit int) (later []chat.Message, err error) {
	err = n.with(ref, func(r *room) error {
		shown, byArrival := r.shown(), make([]*chat.Message, r.arrivals)
		for i := range shown {
			byArrival[shown[i].Arrival-1] = &shown[i]
		}
		for _, m := range byArrival[min(arrival, r.arrivals):] {
			if m != nil && len(later) < limit {
				later = append(later, *m)
			}
		}
		n.read += len(later)
		return nil
	})
	return later, err
}

func (n *Node) Finals(_ context.Context, ref string, after uint64, limit int) (finals []chat.Message, err error) {
	if n.OnFinals != nil {
		n.OnFinals()
	}
	err = n.with(ref, func(r *room) error {
		finals = r.finals(after, limit)
		n.read += len(finals)
		return nil
	})
	return finals, err
}

func (n *Node) Search(ctx context.Context, q chat.SearchQuery) (found []chat.Message, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, r := range slices.Backward(n.rooms) {
		if q.Room == "" || q.Room == r.ID || q.Room == r.Name {
			all := q
			all.Room = r.ID
			all.From = "" // The fake matches From against ids, but clients pass the beginning of a name.
			all.Limit = math.MaxInt
			hits, err := n.fake().Search(ctx, all)
			if err != nil {
				return nil, err
			}
			found = append(found, hits...)
		}
	}
	found = slices.DeleteFunc(found, func(m chat.Message) bool { return !strings.HasPrefix(m.Sender, q.From) })
	if q.Limit > 0 {
		found = found[:min(len(found), q.Limit)]
	}
	return found, nil
}

func (n *Node) Send(_ context.Context, d chat.Draft) (sent chat.Sent, err error) {
	if n.OnSend != nil {
		if err := n.OnSend(d); err != nil {
			return chat.Sent{}, err
		}
	}
	err = n.with(d.Room, func(r *room) error {
		d.ClientID = cmp.Or(d.ClientID, fmt.Sprintf("made-%d", r.arrivals))
		m, repeat := r.sent[d.ClientID]
		if repeat && m.Text != d.Text {
			return chat.Errorf(chat.CodeConflict, "This client_id was used for another text.")
		}
		if !repeat {
			said := chat.Message{
				Sender:   d.Username,
				Text:     d.Text,
				ReplyTo:  d.ReplyTo,
				Bot:      d.Bot,
				ClientID: d.ClientID,
				Mine:     true,
			}
			if d.File != "" {
				said.File = &chat.File{Name: d.File}
			}
			m = r.put(n.Name, said)
			r.sent[d.ClientID] = m
			n.tick()
		}
		sent = chat.Sent{ID: m.ID, ClientID: d.ClientID, Duplicate: repeat}
		return nil
	})
	return sent, err
}

func (n *Node) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	outcomes := make([]chat.Outcome, len(drafts))
	for i, d := range drafts {
		o := &outcomes[i]
		if i > 0 && chat.Temporary(outcomes[i-1].Err) {
			o.Err = outcomes[i-1].Err
			continue
		}
		o.Sent, o.Err = n.Send(ctx, d)
	}
	return outcomes
}

func (n *Node) Room(_ context.Context, ref string) (found chat.Room, err error) {
	err = n.with(ref, func(r *room) error {
		found = r.Room
		return nil
	})
	return found, err
}

func (n *Node) Rooms(context.Context) ([]chat.Room, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	var rooms []chat.Room
	for _, r := range n.rooms {
		rooms = append(rooms, r.Room)
	}
	return rooms, nil
}

func (n *Node) CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error) {
	n.AddRoom(name, chat.Joined)
	room, err := n.Room(ctx, name)
	room.Order = order
	return room, err
}

func (n *Node) JoinRoom(ctx context.Context, invite string) (chat.Room, error) {
	n.AddRoom(invite, chat.Joining)
	return n.Room(ctx, invite)
}

func (n *Node) Readers(context.Context, string) ([]chat.Reader, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.readers, nil
}

// The remaining methods return canned Answers or record the call.

func (n *Node) note(format string, args ...any) error {
	return n.fake().Do(fmt.Sprintf(format, args...), func() {})
}

func (n *Node) View(context.Context) (chat.View, error) {
	v := n.Answers.View
	v.NodeID, v.PeerID = n.Name, n.Peer
	return v, nil
}

func (n *Node) Status(context.Context) (chat.Status, error) { return n.Answers.Status, nil }

func (n *Node) Nearby(context.Context) ([]chat.Nearby, error) { return n.Answers.Nearby, nil }

func (n *Node) Members(context.Context, string) ([]chat.Member, error) {
	return n.Answers.Members, nil
}

func (n *Node) Invites(context.Context, string) ([]chat.Invite, error) {
	return n.Answers.Invites, nil
}

func (n *Node) Invite(_ context.Context, o chat.InviteOptions) (string, error) {
	return fmt.Sprintf("tertulia:%s:%s:%d", o.Room, o.Expires, o.Uses), nil
}

func (n *Node) Devices(context.Context) ([]chat.Device, error) {
	return []chat.Device{{Name: n.Name, PeerID: n.Peer, Self: true, Online: true}}, nil
}

func (n *Node) LinkCode(context.Context, string) (string, error) { return "code", nil }

func (n *Node) Grant(_ context.Context, o chat.GrantOptions) (chat.Grant, string, error) {
	return chat.Grant{ID: "ab12", Kind: o.Kind, Username: o.Username, Room: o.Room, Owner: o.Owner}, "secret", nil
}

func (n *Node) Grants(context.Context, chat.GrantKind) ([]chat.Grant, error) {
	return n.Answers.Grants, nil
}

func (n *Node) RevokeGrant(_ context.Context, id string) error { return n.note("revoke grant %s", id) }

// Export calls each with the text of every final message.
func (n *Node) Export(_ context.Context, name string, _ bool, each func([]byte) error) error {
	return n.with(name, func(r *room) error {
		for _, m := range r.finals(0, math.MaxInt) {
			if err := each([]byte(m.Text)); err != nil {
				return err
			}
		}
		return nil
	})
}

// Import records the call and returns the file's size as the number of messages added.
func (n *Node) Import(_ context.Context, name string, file io.Reader) (chat.Room, uint64, error) {
	size, err := io.Copy(io.Discard, file)
	if err != nil {
		return chat.Room{}, 0, err
	}
	return chat.Room{Name: name, State: chat.Archived}, uint64(size), n.note("import %s", name)
}

// AddFile records the call and returns "name:size" as the file's handle.
func (n *Node) AddFile(_ context.Context, name string, file io.Reader, o chat.FileOptions) (string, error) {
	if o.Uncleaned != nil && !o.KeepMetadata {
		*o.Uncleaned = n.Answers.Uncleaned
	}
	size, err := io.Copy(io.Discard, file)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s:%d", name, size), n.note("add file %s", name)
}

func (n *Node) Space(_ context.Context) (chat.Space, error) {
	return n.Answers.Space, nil
}

func (n *Node) ClearFiles(_ context.Context, what chat.Clearing) (chat.Cleared, error) {
	return n.Answers.Cleared, n.note("clear %v", what)
}

func (n *Node) SetFileLimits(_ context.Context, l chat.FileLimits) (chat.Cleared, error) {
	if l.Carry == 0 {
		return n.Answers.Cleared, n.note("limits {%d %d}", l.Days, l.Bytes)
	}
	return n.Answers.Cleared, n.note("limits %v", l)
}

func (n *Node) DeleteRoom(_ context.Context, room string, force bool) error {
	return n.note("delete room %s %t", room, force)
}

// ReadFile writes the message id in place of the file's content.
func (n *Node) ReadFile(_ context.Context, room, id string, w io.Writer) error {
	_, err := io.WriteString(w, id)
	return errors.Join(err, n.note("read file %s %s", room, id))
}

func (n *Node) Info(_ context.Context, room, id string) (chat.Info, error) {
	return n.Answers.Info, n.note("info %s %s", room, id)
}

func (n *Node) Pins(_ context.Context, room string) ([]chat.Message, error) {
	return nil, n.note("pins %s", room)
}

func (n *Node) Confirmations(_ context.Context, room, username, id string) ([]chat.Confirmation, error) {
	return n.Answers.Confirmations, n.note("confirmations %s %s %s", room, username, id)
}

func (n *Node) ConfirmRead(_ context.Context, room, username, id string) error {
	return n.note("confirm %s %s %s", room, username, id)
}

func (n *Node) JoinUser(_ context.Context, _, username string) error {
	return n.note("join user %s", username)
}

func (n *Node) LeaveUser(_ context.Context, _, username string) error {
	return n.note("leave user %s", username)
}

func (n *Node) Portrait(_ context.Context, person string) ([]byte, error) {
	return []byte("portrait of " + person), nil
}

// Compare records the call, although it is read-only.
func (n *Node) Compare(_ context.Context, room, username, person string) (chat.Comparison, error) {
	return n.Answers.Comparison, n.note("compare %s with %s in %s", username, person, room)
}

func (n *Node) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	found, err := n.Room(ctx, cmp.Or(person, chat.NotesName))
	if err != nil {
		found = chat.Room{Name: person, Kind: chat.Direct}
	}
	return found, n.note("%s writes to %s of %s", username, person, room)
}

// SealedBackup writes placeholder text instead of a backup.
func (n *Node) SealedBackup(_ context.Context, keyFile string, w io.Writer) error {
	_, err := io.WriteString(w, "a copy for "+keyFile)
	return err
}
