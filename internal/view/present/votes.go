package present

import (
	"context"
	"iter"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/roomtext"
)

// voteGrace is how long a vote may stay undelivered before its card shows a warning. Most votes arrive
// sooner, so the layout does not shift.
const voteGrace = 2 * time.Second

// maxTitleRunes limits the length of a card title quoted in an error.
const maxTitleRunes = 60

// informer is a node that can report which members have received a message.
type informer interface {
	Info(ctx context.Context, room, id string) (chat.Info, error)
}

// votes tracks the reader's latest vote on each card until it has been delivered.
type votes struct {
	byCard sync.Map // card ID → *vote
}

type vote struct {
	room, id string
	overdue  atomic.Bool

	plain, marked *cardview.View // latest view of the card, and a cached copy with the warning
}

func isVote(d *chat.Draft) bool { return d.Move != nil && d.Move.Do == chat.DoVote }

func isRemoved(room *chat.Room) bool { return room.Waiting.Reason == chat.WaitRemoved }

// add starts tracking a vote that the node has accepted. It calls wake to refresh the cards, now and after
// voteGrace.
func (vs *votes) add(d *chat.Draft, id string, wake func()) {
	v := &vote{room: d.Room, id: id}
	vs.byCard.Store(d.ReplyTo, v)
	wake()
	time.AfterFunc(voteGrace, func() {
		v.overdue.Store(true)
		wake()
	})
}

// resume tracks the votes of an earlier session. ownVotes yields the IDs of a card and of the reader's vote on it.
func (vs *votes) resume(room string, ownVotes iter.Seq2[string, string]) {
	for card, id := range ownVotes {
		v := &vote{room: room, id: id}
		v.overdue.Store(true)
		vs.byCard.LoadOrStore(card, v)
	}
}

// mark returns cards with warning added to each card on which the reader's vote is still undelivered.
func (vs *votes) mark(
	ctx context.Context,
	node informer,
	room *chat.Room,
	cards map[string]*cardview.View,
	warning string,
) map[string]*cardview.View {
	vs.byCard.Range(func(key, value any) bool {
		v, card := value.(*vote), cards[key.(string)]
		if v.room != room.ID || card == nil {
			return true
		}
		if !v.overdue.Load() && room.Waiting.Reason != chat.WaitNobody {
			return true
		}
		info, err := node.Info(ctx, room.ID, v.id)
		isDelivered := err == nil && (info.Message.Received != 1 || info.Message.Mailed)
		// A meeting with phones takes place at this node, so its votes have arrived. A poll also waits for absent members.
		isMeetingHere := room.PhonesHere > 0 && card.Type != chat.CardPoll
		remoteAudience := roomtext.HasAudience(room) && !isMeetingHere || isRemoved(room)
		switch {
		case card.Final, chat.CodeOf(err) == chat.CodeNotFound, isDelivered:
			vs.byCard.CompareAndDelete(key, v)
		case err == nil && card.Warning == "" && remoteAudience:
			if v.plain != card {
				v.plain, v.marked = card, withUnsentVote(*card, warning)
			}
			cards = maps.Clone(cards)
			cards[card.ID] = v.marked
		}
		return true
	})
	return cards
}

// withUnsentVote returns a card that says that the reader's vote is undelivered. That is normal in a poll, which may stay
// open for weeks, but urgent in a meeting.
func withUnsentVote(card cardview.View, text string) *cardview.View {
	if card.Type != chat.CardPoll {
		card.Warning = text
		return &card
	}
	card.Notes = append([]string{text}, card.Notes...)
	if card.MainNotes > 0 {
		card.MainNotes++
	}
	return &card
}

// lateVote is the error of a vote that came after a card's close or closing time. The card may still be open.
func lateVote(card *cardview.View) error {
	title := []rune(card.Title)
	if len(title) > maxTitleRunes {
		title = append(title[:maxTitleRunes], '…')
	}
	return chat.Errorf(chat.CodeExpired,
		"A vote that you sent on “%s” arrived too late, and does not count.", string(title))
}
