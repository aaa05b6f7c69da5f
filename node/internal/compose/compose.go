// Package compose validates message drafts and submits them to their rooms. It does not deal with how entries
// are ordered or stored.
package compose

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/internal/earlier"
	"tertulia/node/internal/cards"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// Sender validates drafts and submits them to their rooms.
type Sender struct {
	host      *host.Host
	people    *people.People
	rooms     *registry.Registry
	history   *history.History
	cache     *filecache.Cache
	cards     *cards.Manager
	successor func(room string) string

	allowsReserved bool // drafts come from the node itself, and may have reserved client ids
}

// New returns a Sender for the given rooms. successor maps a room ID to the ID of the room that replaced it,
// or to itself if there is none.
func New(
	h *host.Host,
	p *people.People,
	rooms *registry.Registry,
	lines *history.History,
	cache *filecache.Cache,
	keeper *cards.Manager,
	successor func(room string) string,
) *Sender {
	return &Sender{host: h, people: p, rooms: rooms, history: lines, cache: cache, cards: keeper, successor: successor}
}

// sendBatch submits a non-empty batch of drafts together and returns their outcomes.
func (s *Sender) sendBatch(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	outcomes := make([]chat.Outcome, len(drafts))
	if d := drafts[0]; earlier.Is(d.ReplyTo) { // such a draft is alone in its batch
		d.Room, d.ReplyTo = earlier.Locate(d.Room, d.ReplyTo)
		drafts = []chat.Draft{d}
	}
	r, err := s.rooms.FindToWrite(ctx, s.successor(drafts[0].Room))
	if err == nil {
		err = cmp.Or(r.View().MayTalk(), s.checkNotContinued(ctx, r.View(), drafts))
	}
	switch {
	case err != nil:
	case isOfCard(&drafts[0]):
		outcomes[0].Sent, err = s.sendOfCard(ctx, r, drafts[0])
	default:
		err = s.sendAll(ctx, r, drafts, outcomes)
	}
	for i := range outcomes {
		if outcomes[i] == (chat.Outcome{}) {
			outcomes[i].Err = err
		}
	}
	return outcomes
}

// checkNotContinued refuses all drafts but deletions in a room that has been continued, because the devices that were left
// behind can still read that room. The refusal is temporary for a phone that has yet to move to the successor.
func (s *Sender) checkNotContinued(ctx context.Context, v *roomview.View, drafts []chat.Draft) error {
	addsContent := func(d chat.Draft) bool { return d.Kind != chat.KindDeleted }
	if v.IsContinued() && !s.allowsReserved {
		if newest := s.rooms.Newest(s.rooms.Room(v.Meta.ID)).View(); newest.Removed {
			return chat.Errorf(chat.CodeForbidden, "This device is no longer a member of %s.", newest.Meta.Name)
		}
	}
	if !v.IsContinued() || s.allowsReserved || !slices.ContainsFunc(drafts, addsContent) {
		return nil
	}
	if phone := host.PhoneOf(ctx); phone != nil && phone.Room == v.Room.ID {
		return chat.Errorf(chat.CodeBusy, "This computer is still joining %s.", v.Meta.Name)
	}
	return v.ErrContinued()
}

func (s *Sender) messageFrom(ctx context.Context, r *replica.Room, d chat.Draft) (replica.Message, error) {
	if err := cmp.Or(checkDraft(&d), checkLinkPreview(&d)); err != nil {
		return replica.Message{}, err
	}
	name, err := r.AuthorIn(ctx, d.Username)
	if err != nil {
		return replica.Message{}, err
	}
	file, err := s.cache.FileFrom(&d)
	if err != nil {
		return replica.Message{}, err
	}
	p := ordering.Payload{Name: name, Text: d.Text, Bot: d.Bot && host.PhoneOf(ctx) == nil, File: file}
	addLinkPreview(&p, d.LinkPreview)
	if d.Forward.ID != "" {
		if err := s.forward(ctx, d.Forward, &p); err != nil {
			return replica.Message{}, err
		}
	}
	var about *storage.Row
	if d.ReplyTo != "" {
		row, err := s.history.Row(ctx, r, d.ReplyTo)
		if err != nil {
			return replica.Message{}, err
		}
		about, p.ReplyTo = &row, &row.ID
	}
	key, err := s.people.ClientKey(ctx, name)
	if err != nil {
		return replica.Message{}, err
	}
	if file != nil && d.ClientID != "" {
		p.File, err = s.firstUpload(ctx, r, people.PersonKey(key), d.ClientID, file)
		if err != nil {
			return replica.Message{}, err
		}
	}
	kind := ordering.LineMessage
	if d.Kind.Changes() {
		kind, err = s.mayChange(ctx, r, &d, about, people.PersonKey(key))
		if err != nil {
			return replica.Message{}, err
		}
	}
	if err := s.checkClientID(kind, d.ClientID); err != nil {
		return replica.Message{}, err
	}
	if kind == ordering.LineDecision {
		p.Releases, err = s.history.Releases(ctx, r, about, s.host.Key, ordering.MaxDecidedReleases)
	}
	if kind == ordering.LineDeleted {
		p.Releases, err = s.history.Releases(ctx, r, about, key, ordering.MaxReleases)
	}
	if err != nil {
		return replica.Message{}, err
	}
	m := replica.Message{Name: name, Key: key}
	if id := cmp.Or(d.ClientID, uuid.NewString()); kind == ordering.LineDecision {
		m.PendingEntry = r.Decision(key, id, ordering.Decision{
			Deed:     ordering.Delete,
			By:       name,
			Message:  about.ID,
			Releases: p.Releases,
		})
	} else {
		m.PendingEntry = r.StampedEntry(key, kind, id, p)
	}
	if d.UntilFinal {
		m.Final = make(chan uint64, 1)
	}
	if ago := s.host.Since(d.Written); ago > 0 && ago <= chat.MaxWaited {
		m.WallMS = d.Written.UnixMilli()
	}
	return m, nil
}

// firstUpload returns the file already sent under a client ID if f is a repeated upload of it, and otherwise
// f. The original is needed because the room detects duplicates by a hash that covers the file's key.
func (s *Sender) firstUpload(
	ctx context.Context,
	r *replica.Room,
	by ordering.PersonKey,
	id string,
	f *ordering.File,
) (*ordering.File, error) {
	row, _, _ := s.host.Store.Client(ctx, r.ID, by, id) // the room repeats this lookup and reports any error
	same, err := s.cache.Repeats(f, row.Line.File)
	if same {
		return row.Line.File, s.cache.Recover(ctx, r, f, row.Line.File)
	}
	return f, err
}

// checkDraft returns an error if a draft cannot be sent anywhere.
func checkDraft(d *chat.Draft) error {
	switch {
	case d.Kind.Changes() && d.File != "":
		return chat.Errorf(chat.CodeInvalid, "A file can only be attached to a new message.")
	case d.Forward.ID != "":
		hasOwnContent := d.Text != "" || d.File != "" || d.ReplyTo != ""
		if hasOwnContent || !cmp.Or(d.Kind, chat.KindText).Said() {
			return chat.Errorf(chat.CodeInvalid, "Nothing can be added to a forwarded message.").
				WithHint("Send your comment as a separate message.")
		}
	case d.Kind == chat.KindDeleted || d.Kind.Pins():
		d.Text = ""
	case d.Kind == chat.KindReacted || d.Kind == chat.KindUnreacted:
		d.Text = emoji.Qualified(d.Text) // older versions show each spelling as a reaction of its own
		if !emoji.IsOne(d.Text) {
			return chat.Errorf(chat.CodeInvalid, "A reaction must be a single emoji.").WithHint("Example: 👍")
		}
	case d.Kind != "" && d.Kind != chat.KindText && d.Kind != chat.KindEdited:
		return chat.Errorf(chat.CodeInvalid, "Messages of the kind %q cannot be sent.", d.Kind)
	case strings.TrimSpace(d.Text) == "" && d.File == "":
		return chat.Errorf(chat.CodeInvalid, "The message is empty.")
	case !utf8.ValidString(d.Text):
		return chat.Errorf(chat.CodeInvalid, "The message is not UTF-8 text.").WithHint("Convert it to UTF-8.")
	case len(d.Text) > chat.MaxTextBytes:
		return chat.Errorf(chat.CodeInvalid, "The message is %d bytes long; at most %d can be sent.",
			len(d.Text), chat.MaxTextBytes).
			WithHint("Split it into smaller parts, and send them separately.")
	}
	return nil
}

// sendAll sends drafts and fills in their outcomes. The returned error applies to every draft whose outcome
// is still empty.
func (s *Sender) sendAll(ctx context.Context, r *replica.Room, drafts []chat.Draft, outcomes []chat.Outcome) error {
	began := s.host.Now()
	messages := make([]replica.Message, 0, len(drafts))
	for i, d := range drafts {
		if d.Room != drafts[0].Room {
			outcomes[i].Err = chat.Errorf(chat.CodeInvalid,
				"Messages that are sent together must all be for the same room.")
			continue
		}
		m, err := s.messageFrom(ctx, r, d)
		outcomes[i].Err = err
		if err == nil {
			m.Outcome = &outcomes[i]
			messages = append(messages, m)
		}
	}
	if len(messages) == 0 {
		return nil
	}
	return r.Send(ctx, began, messages)
}

// SendAll sends drafts to one room, in order, and returns the outcome of each.
func (s *Sender) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	outcomes := make([]chat.Outcome, 0, len(drafts))
	for len(drafts) > 0 {
		batch := drafts[:min(len(drafts), replica.PaceBatch)]
		batch = batch[:batchLen(batch)]
		drafts = drafts[len(batch):]
		said := s.sendBatch(ctx, batch)
		outcomes = append(outcomes, said...)
		if last := said[len(said)-1].Err; chat.Temporary(last) {
			for range drafts {
				outcomes = append(outcomes, chat.Outcome{Err: last})
			}
			break
		}
	}
	return outcomes
}

// batchLen returns how many leading drafts can be sent as one batch. A deletion needs earlier edits to be on
// disk first, and a card move needs earlier moves. A draft about a message of a continued room goes to that room.
func batchLen(drafts []chat.Draft) int {
	edited := false
	for i := range drafts {
		if edited && drafts[i].Kind == chat.KindDeleted || isOfCard(&drafts[i]) || earlier.Is(drafts[i].ReplyTo) {
			return max(i, 1)
		}
		edited = edited || drafts[i].Kind == chat.KindEdited
	}
	return len(drafts)
}
