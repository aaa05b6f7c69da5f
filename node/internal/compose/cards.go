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
	"tertulia/internal/card"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// clientOpening begins the client id of the move that opens a card. A hash of the message's client id follows.
const clientOpening = "tertulia/open/"

// player is who opens a card or makes a move.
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

// open says a card in words, and then makes the move that opens it. A repeat makes up for what is missing.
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
	} else if earlier.Line.Empty() { // deleted since
		return chat.Sent{ID: earlier.Line.ReplyTo.String(), ClientID: d.ClientID, Duplicate: true}, nil
	}
	words := d
	words.Card, words.Text, words.UntilFinal = nil, opening.Card.Text(), false
	sent, err := s.sendOne(ctx, r, words)
	if err == nil && !repeat {
		steady := context.WithoutCancel(ctx) // else the words could stay without their card
		var message storage.Row
		if message, err = s.history.Row(steady, r, sent.ID); err == nil {
			_, err = s.sayMove(steady, r, by, &chat.Draft{ClientID: id}, ordering.Payload{Name: by.Name, ReplyTo: &message.ID, Text: opening.Encode()})
		}
	}
	if words.UntilFinal = d.UntilFinal; err == nil && d.UntilFinal {
		var again chat.Sent
		again, err = s.sendOne(ctx, r, words)
		sent.Index = again.Index
	}
	return sent, err
}

// move makes a move that has an effect as far as this node knows. A repeat is answered as such, also behind the close.
func (s *Sender) move(ctx context.Context, r *replica.Room, by player, d chat.Draft) (chat.Sent, error) {
	of, err := s.history.Row(ctx, r, strings.TrimSpace(d.ReplyTo))
	if err != nil {
		return chat.Sent{}, err
	}
	earlier, repeat, err := s.host.Store.Client(ctx, r.ID, by.Key, d.ClientID)
	m := card.MoveOf(d.Move)
	switch {
	case err != nil:
	case repeat && earlier.Line.Empty() && earlier.Kind == ordering.LineMove: // erased with its card
		return chat.Sent{ID: earlier.ID.String(), ClientID: d.ClientID, Duplicate: true, Index: earlier.Index}, nil
	case repeat:
		was := card.Decode(earlier.Line.Text)
		if m.Counter, by.Name = was.Counter, cmp.Or(earlier.Line.Sender, by.Name); m.Do == chat.DoSign {
			m = was // the node has filled it in
		}
	default:
		m, err = s.cards.Move(ctx, r, by.Voter, &d)
	}
	if err != nil {
		return chat.Sent{}, err
	}
	return s.sayMove(ctx, r, by, &d, ordering.Payload{Name: by.Name, ReplyTo: &of.ID, Text: m.Encode()})
}

func (s *Sender) sayMove(ctx context.Context, r *replica.Room, by player, d *chat.Draft, p ordering.Payload) (chat.Sent, error) {
	var o chat.Outcome
	m := replica.Message{Saying: r.Person(by.key, ordering.LineMove, d.ClientID, p), Name: by.Name, Key: by.key, Outcome: &o}
	if d.UntilFinal {
		m.Final = make(chan uint64, 1)
	}
	err := r.Send(ctx, time.Now(), []replica.Message{m})
	return o.Sent, cmp.Or(o.Err, err)
}

func (s *Sender) sendOne(ctx context.Context, r *replica.Room, d chat.Draft) (chat.Sent, error) {
	var o [1]chat.Outcome
	err := s.sendAll(ctx, r, []chat.Draft{d}, o[:])
	return o[0].Sent, cmp.Or(o[0].Err, err)
}
