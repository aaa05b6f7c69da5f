package compose

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"strings"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/cards"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// player is the person who opens a card or makes a move, with their signing key.
type player struct {
	card.Voter
	key ed25519.PrivateKey
}

func isOfCard(d *chat.Draft) bool { return d.Card != nil || d.Move != nil || d.Kind == chat.KindMove }

// checkCardDraft returns an error unless d only opens a card or only makes a move.
func checkCardDraft(d *chat.Draft) error {
	hasContent := d.Text != "" || d.File != "" || d.Forward.ID != ""
	opens, moves := d.Card != nil, d.Move != nil
	switch {
	case hasContent, opens == moves, !kindMatches(d):
		return chat.Errorf(chat.CodeInvalid, "Send either a card or an action on a card, without text or a file.")
	case moves && d.ReplyTo == "":
		return chat.Errorf(chat.CodeInvalid, "The message id is missing.").WithHint("Specify the message by its id.")
	}
	return nil
}

// kindMatches reports whether the kind of d, if it has one, suits the card or the move in d.
func kindMatches(d *chat.Draft) bool {
	switch {
	case d.Kind == "":
		return true
	case d.Card != nil:
		return d.Kind.Said()
	}
	return d.Kind == chat.KindMove
}

// sendOfCard opens a card, or makes a move on one.
func (s *Sender) sendOfCard(ctx context.Context, r *replica.Room, d chat.Draft) (sent chat.Sent, err error) {
	if err := cmp.Or(checkCardDraft(&d), s.checkClientID(ordering.LineMove, d.ClientID)); err != nil {
		return sent, err
	}
	d.ClientID = cmp.Or(d.ClientID, uuid.NewString())
	var by player
	by.Name, err = r.AuthorIn(ctx, d.Username)
	if err != nil {
		return sent, err
	}
	by.key, err = s.people.ClientKey(ctx, by.Name)
	if err != nil {
		return sent, err
	}
	by.Key = people.PersonKey(by.key)
	if d.Card != nil {
		return s.open(ctx, r, by, d)
	}
	return s.move(ctx, r, by, d)
}

// open posts a message that describes a card as text and, in the same commit, the move that opens the card.
func (s *Sender) open(ctx context.Context, r *replica.Room, by player, d chat.Draft) (chat.Sent, error) {
	id := clientid.OfOpening(d.ClientID)
	earlier, repeat, err := s.host.Store.Client(ctx, r.ID, by.Key, id)
	if err != nil {
		return chat.Sent{}, err
	}
	opening := card.Move{Card: card.OpeningOf(d.Card)}
	if !repeat {
		opening, err = s.cards.Opening(ctx, r, by.Voter, d.Card)
		if err != nil {
			return chat.Sent{}, err
		}
	} else if earlier.Line.Empty() { // the card has since been deleted
		return chat.Sent{ID: earlier.Line.ReplyTo.String(), ClientID: d.ClientID, Duplicate: true}, nil
	}
	d.Card = nil
	d.Text = opening.Card.Message()
	m, err := s.messageFrom(ctx, r, d)
	if err != nil {
		return chat.Sent{}, err
	}
	m.Then = func(words ordering.EntryID) *replica.PendingEntry {
		move := r.StampedEntry(by.key, ordering.LineMove, id, ordering.Payload{
			Name:    by.Name,
			ReplyTo: &words,
			Text:    opening.Encode(),
		})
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
		m.Counter = was.Counter
		by.Name = cmp.Or(earlier.Line.Sender, by.Name)
		if cards.IsCompletedByNode(m.Do) {
			m = was // the node, not the draft, supplied the move's content
		}
	default:
		m, err = s.cards.Move(ctx, r, by.Voter, &d)
	}
	if err != nil {
		return chat.Sent{}, err
	}
	p := ordering.Payload{Name: by.Name, ReplyTo: &of.ID, Text: m.Encode()}
	message := replica.Message{
		PendingEntry: r.StampedEntry(by.key, ordering.LineMove, d.ClientID, p),
		Name:         by.Name,
		Key:          by.key,
	}
	if d.UntilFinal {
		message.Final = make(chan uint64, 1)
	}
	return sendOne(ctx, r, message)
}

func sendOne(ctx context.Context, r *replica.Room, m replica.Message) (chat.Sent, error) {
	m.Outcome = new(chat.Outcome)
	err := r.Send(ctx, r.Host.Now(), []replica.Message{m})
	return m.Outcome.Sent, cmp.Or(m.Outcome.Err, err)
}
