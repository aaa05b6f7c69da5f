package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/ordering"
	"tertulia/storage"
)

// Send takes a message. It returns when the message is on this node's disk, and
// waits on nobody else unless the draft says UntilFinal.
func (n *Node) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	o := n.SendAll(ctx, []chat.Draft{d})[0]
	return o.Sent, o.Err
}

// sendBatch takes some messages, at least one, which are said at once.
func (n *Node) sendBatch(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	outcomes := make([]chat.Outcome, len(drafts))
	r, err := n.findOpen(ctx, n.directs.successor(drafts[0].Room))
	if err == nil {
		err = r.view.Load().mayTalk()
	}
	if err == nil {
		err = n.sendAll(ctx, r, drafts, outcomes)
	}
	for i := range outcomes {
		if outcomes[i] == (chat.Outcome{}) {
			outcomes[i].Err = err
		}
	}
	return outcomes
}

// sendAll fills in what became of each draft. Its error is that of all others.
func (n *Node) sendAll(ctx context.Context, r *room, drafts []chat.Draft, outcomes []chat.Outcome) error {
	type answer struct {
		i     int
		said  *saying
		pause <-chan struct{} // as outbox.pause returns it
		chat.Outcome
	}
	began := time.Now()
	answers := make(chan answer, len(drafts))
	joined := make(map[string]bool) // by name
	var says []*saying
	asked := 0
	for i, d := range drafts {
		if d.Room != drafts[0].Room {
			outcomes[i].Err = chat.Errorf(chat.CodeInvalid, "Messages sent together are for one room.")
			continue
		}
		m, err := n.messageFrom(ctx, r, d)
		if err != nil {
			outcomes[i].Err = err
			continue
		}
		if !joined[m.name] && !r.knows(m.key) { // a person that speaks has joined
			join := r.person(m.key, ordering.LineJoined, joinedID(ctx), ordering.Payload{Name: m.name})
			join.reply = func(ordering.Ref, bool, error) {} // the message's outcome is that of both
			says = append(says, join)
		}
		joined[m.name] = true
		m.reply = func(ref ordering.Ref, duplicate bool, err error) {
			o := chat.Outcome{Err: err}
			if err == nil {
				o.Sent = chat.Sent{ID: ref.EntryID.String(), ClientID: m.Client.ID, Duplicate: duplicate}
			}
			answers <- answer{i, m.saying, r.outbox.pause(ordering.PersonKey(m.Client.Key)), o}
		}
		says = append(says, m.saying)
		asked++
	}
	if asked == 0 {
		return nil
	}
	if err := r.post(ctx, func() { r.outbox.say(says...) }); err != nil {
		return err
	}
	var pause <-chan struct{}
	for range asked {
		a, err := await(ctx, r.shared, answers)
		if err != nil {
			return err
		}
		if outcomes[a.i] = a.Outcome; a.Err == nil {
			n.metrics.tentative.Observe(time.Since(began).Seconds())
		}
		if pause = a.pause; a.Err == nil && a.said.final != nil {
			r.awaitFinal(ctx, a.said, &outcomes[a.i].Sent)
			pause = nil
		}
	}
	r.pace(ctx, pause)
	return nil
}

// message is a draft that was found right, and the person who says it.
type message struct {
	*saying
	name string
	key  ed25519.PrivateKey
}

func (n *Node) messageFrom(ctx context.Context, r *room, d chat.Draft) (message, error) {
	if err := checkDraft(&d); err != nil {
		return message{}, err
	}
	name, err := n.authorIn(ctx, r, d.Username)
	if err != nil {
		return message{}, err
	}
	file, err := n.fileFrom(&d)
	if err != nil {
		return message{}, err
	}
	p := ordering.Payload{Name: name, Text: d.Text, Bot: d.Bot, File: file}
	if d.Forward.ID != "" {
		if err := n.forward(ctx, d.Forward, &p); err != nil {
			return message{}, err
		}
	}
	var about *storage.Row
	if d.ReplyTo != "" {
		row, err := n.row(ctx, r, d.ReplyTo)
		if err != nil {
			return message{}, err
		}
		about, p.ReplyTo = &row, &row.ID
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return message{}, err
	}
	kind := ordering.LineMessage
	if d.Kind.Changes() {
		if kind, err = n.mayChange(ctx, r, &d, about, personKey(key)); err != nil {
			return message{}, err
		}
	}
	if kind == ordering.LineDecision {
		p.Releases, err = n.releases(ctx, r, about, n.id.key, ordering.MaxDecidedReleases)
	}
	if kind == ordering.LineDeleted {
		p.Releases, err = n.releases(ctx, r, about, key, ordering.MaxReleases)
	}
	if err != nil {
		return message{}, err
	}
	m := message{name: name, key: key}
	if id := cmp.Or(d.ClientID, uuid.NewString()); kind == ordering.LineDecision {
		m.saying = n.decision(r, key, id, ordering.Decision{Deed: ordering.Delete, By: name, Message: about.ID, Releases: p.Releases})
	} else {
		m.saying = r.person(key, kind, id, p)
	}
	if d.UntilFinal {
		m.final = make(chan uint64, 1)
	}
	if ago := time.Since(d.Written); ago > 0 && ago <= chat.MaxWaited {
		m.WallMS = d.Written.UnixMilli()
	}
	return m, nil
}

// checkDraft returns an error if a draft cannot be sent anywhere.
func checkDraft(d *chat.Draft) error {
	switch {
	case d.Kind.Changes() && d.File != "":
		return chat.Errorf(chat.CodeInvalid, "A file comes with a message of its own.")
	case d.Forward.ID != "":
		if !cmp.Or(d.Kind, chat.KindText).Said() || d.Text+d.File+d.ReplyTo != "" {
			return chat.Errorf(chat.CodeInvalid, "A message is forwarded as it is.").WithHint("Send your own words as another message.")
		}
	case d.Kind == chat.KindDeleted || d.Kind.Pins():
		d.Text = ""
	case d.Kind == chat.KindReacted || d.Kind == chat.KindUnreacted:
		if !emoji.IsOne(d.Text) {
			return chat.Errorf(chat.CodeInvalid, "A reaction is one emoji.").WithHint("As in: 👍")
		}
	case d.Kind != "" && d.Kind != chat.KindText && d.Kind != chat.KindEdited:
		return chat.Errorf(chat.CodeInvalid, "Nobody can write a line of the kind %q.", d.Kind)
	case strings.TrimSpace(d.Text) == "" && d.File == "":
		return chat.Errorf(chat.CodeInvalid, "The message is empty.")
	case !utf8.ValidString(d.Text):
		return chat.Errorf(chat.CodeInvalid, "The message is not UTF-8 text.").WithHint("Convert it to UTF-8.")
	case len(d.Text) > chat.MaxTextBytes:
		return chat.Errorf(chat.CodeInvalid, "The message has %d bytes; at most %d can be sent.", len(d.Text), chat.MaxTextBytes).
			WithHint("Send it in parts.")
	}
	if len(d.ClientID) > ordering.MaxClientID {
		return chat.Errorf(chat.CodeInvalid, "The client id has %d bytes; at most %d are allowed.", len(d.ClientID), ordering.MaxClientID)
	}
	return nil
}

// author returns the name to write under.
func (n *Node) author(ctx context.Context, username string) (string, error) {
	if g := chat.GuestOf(ctx); g != nil && username == "" {
		username = g.Username
	}
	if username == "" {
		username = cmp.Or(n.chosen(), n.id.nodeID)
	}
	return cleanName("Your name", username)
}

// person returns under which name somebody decides, or compares codes. Where nobody chose a name for the
// window, that is the only person who writes here.
func (n *Node) person(ctx context.Context, username string) (string, error) {
	if username == "" && n.chosen() == "" && chat.GuestOf(ctx) == nil {
		username = n.only()
	}
	return n.author(ctx, username)
}

// Client ids of what a person does once in a room.
const (
	clientJoined = "tertulia/joined"
	clientCame   = "tertulia/came" // joined by an attach link, at the device of somebody else
	clientLeft   = "tertulia/left"
)

// joinedID returns the client id with which a person joins.
func joinedID(ctx context.Context) string {
	if g := chat.GuestOf(ctx); g != nil && !g.Owner {
		return clientCame
	}
	return clientJoined
}

// JoinUser writes that a person joined a room, the first time. While this device asks to be let
// in, it says from then on that this person asks, and writes that they joined once they have.
func (n *Node) JoinUser(ctx context.Context, room, username string) error {
	return n.announce(ctx, room, username, ordering.LineJoined, joinedID(ctx))
}

// LeaveUser writes that a person left a room. The device stays a member.
func (n *Node) LeaveUser(ctx context.Context, room, username string) error {
	return n.announce(ctx, room, username, ordering.LineLeft, clientLeft)
}

func (n *Node) announce(ctx context.Context, ref, username string, kind ordering.Kind, id string) error {
	r, err := n.find(ctx, ref)
	if err != nil || r.isArchive() || r.view.Load().private() { // people may read there, and nobody hears of it
		return err
	}
	name, err := n.author(ctx, username)
	if err != nil {
		return err
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return err
	}
	if g := chat.GuestOf(ctx); kind == ordering.LineJoined && (g == nil || g.Owner) {
		noted, err := ask(ctx, r.shared, func() bool { return r.joining.noteAsker(name, key) })
		if err != nil || noted {
			return err
		}
	}
	if kind == ordering.LineJoined && r.knows(key) {
		return nil
	}
	return r.outbox.sayAndWait(ctx, r.person(key, kind, id, ordering.Payload{Name: name}))
}

// knows reports whether the room has lines of a person of this node.
func (r *shared) knows(key ed25519.PrivateKey) bool {
	return r.view.Load().authors.find(r.n.id.origin.Device, personKey(key)) >= 0
}
