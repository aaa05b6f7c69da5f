package compose

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/cards"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// clientOpening is the prefix of the client ID of the move that opens a card. A hash of the message's client
// ID follows it.
const clientOpening = "tertulia/open/"

// player is the person who opens a card or makes a move, with their signing key.
type player struct {
	card.Voter
	key ed25519.PrivateKey
}

func isOfCard(d *chat.Draft) bool { return d.Card != nil || d.Move != nil || d.Kind == chat.KindMove }

// sendOfCard opens a card, or makes a move on one.
func (s *Sender) sendOfCard(ctx context.Context, r *replica.Room, d chat.Draft) (sent chat.Sent, err error) {
	switch {
	case d.Text+d.File+d.Forward.ID != "" || (d.Card == nil) == (d.Move == nil), d.Kind != "" && d.Kind.Said() != (d.Card != nil), d.Kind != "" && d.Move != nil && d.Kind != chat.KindMove:
		return sent, chat.Errorf(chat.CodeInvalid, "A card or a move is sent by itself, without a text or a file.")
	case d.Move != nil && d.ReplyTo == "":
		return sent, chat.Errorf(chat.CodeInvalid, "It is not said which message is meant.").WithHint("Name it by its id.")
	case len(d.ClientID) > ordering.MaxClientID || !ordering.LineMove.IsMove(d.ClientID):
		return sent, chat.Errorf(chat.CodeInvalid, "The client id %q cannot be used.", d.ClientID[:min(len(d.ClientID), ordering.MaxClientID)])
	}
	d.ClientID = cmp.Or(d.ClientID, uuid.NewString())
	var by player
	if by.Name, err = r.AuthorIn(ctx, d.Username); err != nil {
		return sent, err
	}
	if by.key, err = s.people.ClientKey(ctx, by.Name); err != nil {
		return sent, err
	}
	if by.Key = people.PersonKey(by.key); d.Card != nil {
		return s.open(ctx, r, by, d)
	}
	return s.move(ctx, r, by, d)
}

// open posts a message that describes a card as text and, in the same commit, the move that opens the card.
func (s *Sender) open(ctx context.Context, r *replica.Room, by player, d chat.Draft) (chat.Sent, error) {
	sum := sha256.Sum256([]byte(d.ClientID))
	id := clientOpening + hex.EncodeToString(sum[:16])
	earlier, repeat, err := s.host.Store.Client(ctx, r.ID, by.Key, id)
	if err != nil {
		return chat.Sent{}, err
	}
	opening := card.Move{Card: card.OpeningOf(d.Card)}
	if !repeat {
		if opening, err = s.cards.Opening(ctx, r, by.Voter, d.Card); err != nil {
			return chat.Sent{}, err
		}
	} else if earlier.Line.Empty() { // the card has since been deleted
		return chat.Sent{ID: earlier.Line.ReplyTo.String(), ClientID: d.ClientID, Duplicate: true}, nil
	}
	d.Card, d.Text = nil, opening.Card.Text()
	m, err := s.messageFrom(ctx, r, d)
	if err != nil {
		return chat.Sent{}, err
	}
	m.Then = func(words ordering.EntryID) *replica.PendingEntry {
		move := r.StampedEntry(by.key, ordering.LineMove, id, ordering.Payload{Name: by.Name, ReplyTo: &words, Text: opening.Encode()})
		move.Reply = func(ordering.Ref, bool, error) {} // the text message reports the outcome of both entries
		return move
	}
	return sendOne(ctx, r, m)
}

// move posts a move if it is valid in the card's local state. A resent move is reported as a duplicate, even
// after the card has closed.
func (s *Sender) move(ctx context.Context, r *replica.Room, by player, d chat.Draft) (chat.Sent, error) {
	of, err := s.history.Row(ctx, r, strings.TrimSpace(d.ReplyTo))
	if err != nil {
		return chat.Sent{}, err
	}
	earlier, repeat, err := s.host.Store.Client(ctx, r.ID, by.Key, d.ClientID)
	m := card.MoveOf(d.Move)
	switch {
	case err != nil:
	case repeat && earlier.Line.Empty() && earlier.Kind == ordering.LineMove: // the earlier move was erased with its card
		return chat.Sent{ID: earlier.ID.String(), ClientID: d.ClientID, Duplicate: true, Index: earlier.Index}, nil
	case repeat:
		was := card.Decode(earlier.Line.Text)
		if m.Counter, by.Name = was.Counter, cmp.Or(earlier.Line.Sender, by.Name); cards.IsCompletedByNode(m.Do) {
			m = was // the node, not the draft, supplied the move's content
		}
	default:
		m, err = s.cards.Move(ctx, r, by.Voter, &d)
	}
	if err != nil {
		return chat.Sent{}, err
	}
	p := ordering.Payload{Name: by.Name, ReplyTo: &of.ID, Text: m.Encode()}
	message := replica.Message{PendingEntry: r.StampedEntry(by.key, ordering.LineMove, d.ClientID, p), Name: by.Name, Key: by.key}
	if d.UntilFinal {
		message.Final = make(chan uint64, 1)
	}
	return sendOne(ctx, r, message)
}

func sendOne(ctx context.Context, r *replica.Room, m replica.Message) (chat.Sent, error) {
	m.Outcome = new(chat.Outcome)
	err := r.Send(ctx, time.Now(), []replica.Message{m})
	return m.Outcome.Sent, cmp.Or(m.Outcome.Err, err)
}
