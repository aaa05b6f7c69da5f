package conversation

import (
	"context"
	"log/slog"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

const (
	// maxReactionScan is how many of a room's newest lines are searched for reactions.
	maxReactionScan = 2000
	// maxUnseenReactions is how many messages with unseen reactions are remembered for each room.
	maxUnseenReactions = 100
)

var heartIcon = kit.PathIcon("heart", "M12 21l-7.5-7.700a5.200 5.200 0 0 1 7.500-7.200a5.200 5.200 0 0 1 7.500 7.200z")

// ArrivalsNode lists a room's lines, including reactions, in the order of their arrival.
type ArrivalsNode interface {
	Since(ctx context.Context, room string, arrival uint64, limit int) ([]chat.Message, error)
	Info(ctx context.Context, room, id string) (chat.Info, error)
}

// UnseenReactions records which of the user's messages in a room got a reaction while they were out of view.
type UnseenReactions struct {
	Scanned  uint64   // the arrival number up to which the room has been searched
	Messages []string // IDs, in the order of the reactions
}

// reactionFinder keeps the unseen reactions up to date.
type reactionFinder struct {
	Arrivals  ArrivalsNode               // nil if the node cannot list arrivals
	Reactions map[string]UnseenReactions // by room ID

	isScanning bool
	scanAgain  bool
}

// FindReactions searches the open room for new reactions to the user's messages.
func (c *View) FindReactions() {
	room, isOpen := c.shown.OpenedRoom()
	if c.Arrivals == nil || !isOpen || room.Last == nil || room.State == chat.Joining {
		return
	}
	if c.isScanning {
		c.scanAgain = true
		return
	}
	c.isScanning = true
	found := c.Reactions[room.ID]
	newest := room.Last.Arrival
	if found.Scanned == 0 {
		found.Scanned = newest
	}
	found.Scanned = max(found.Scanned, newest-min(newest, maxReactionScan))
	known := found.Messages
	c.Calls.Do(func(ctx context.Context) (err error) {
		found, err = scanReactions(ctx, c.Arrivals, room.ID, found)
		return err
	}, func(err error) {
		c.isScanning = false
		if err != nil {
			slog.Warn("the reactions are not known", "err", err)
		} else {
			// The user may have seen some of the known messages during the search.
			wasSeen := func(id string) bool {
				return slices.Contains(known, id) && !slices.Contains(c.Reactions[room.ID].Messages, id)
			}
			found.Messages = slices.DeleteFunc(found.Messages, wasSeen)
			c.Reactions[room.ID] = found
			c.showReactions()
			c.OnChange()
		}
		if c.scanAgain {
			c.scanAgain = false
			c.FindReactions()
		}
	})
}

// skipRefetchedReactions makes the next search start at the end of each room that is being downloaded again. The old
// reactions of such a room get new arrival numbers.
func (c *View) skipRefetchedReactions(rooms []chat.Room) {
	for i := range rooms {
		if unseen, isKnown := c.Reactions[rooms[i].ID]; isKnown && rooms[i].State == chat.Joining {
			unseen.Scanned = 0
			c.Reactions[rooms[i].ID] = unseen
		}
	}
}

// scanReactions adds the reactions that arrived after was.Scanned, and drops the messages that have none left.
func scanReactions(ctx context.Context, node ArrivalsNode, room string, was UnseenReactions) (UnseenReactions, error) {
	now := UnseenReactions{Scanned: was.Scanned}
	targets := slices.Clone(was.Messages)
	for {
		lines, err := node.Since(ctx, room, now.Scanned, chat.MaxPage)
		if err != nil {
			return was, err
		}
		for i := range lines {
			line := &lines[i]
			now.Scanned = line.Arrival
			isOthersReaction := line.Kind == chat.KindReacted && !line.Mine && !line.Blocked
			if isOthersReaction && !slices.Contains(targets, line.ReplyTo) {
				targets = append(targets, line.ReplyTo)
			}
		}
		if len(lines) < chat.MaxPage {
			break
		}
	}
	for _, id := range targets {
		info, err := node.Info(ctx, room, id)
		if chat.CodeOf(err) == chat.CodeNotFound {
			continue
		}
		if err != nil {
			return was, err
		}
		if m := &info.Message; m.Mine && !m.Hidden && slices.ContainsFunc(m.Reactions, isFromOthers) {
			now.Messages = append(now.Messages, id)
		}
	}
	now.Messages = now.Messages[max(len(now.Messages)-maxUnseenReactions, 0):]
	return now, nil
}

func isFromOthers(r chat.Reaction) bool { return !r.Mine || len(r.By) > 1 }

// showReactions forgets the reactions that are in view, and counts the others on their button.
func (c *View) showReactions() {
	unseen := c.Reactions[c.shown.Room]
	if len(unseen.Messages) > 0 && c.isSteady() && c.Listed == c.shown.Room {
		viewed := c.session.IdsInView()
		unseen.Messages = slices.DeleteFunc(slices.Clone(unseen.Messages), func(id string) bool {
			return slices.Contains(viewed, id)
		})
		c.Reactions[c.shown.Room] = unseen
	}
	count := len(unseen.Messages)
	isRelabelled := c.Reaction.Set(kit.Tr(phrase.ToReaction), kit.Lang().Unread(count))
	if c.showNavButton(c.Reaction, count > 0) || isRelabelled {
		c.corner.Refresh()
	}
}

// toReaction goes to the message with the oldest unseen reaction.
func (c *View) toReaction() {
	unseen := c.Reactions[c.shown.Room]
	if len(unseen.Messages) > 0 {
		c.GoTo(unseen.Messages[0])
		unseen.Messages = unseen.Messages[1:]
		c.Reactions[c.shown.Room] = unseen
		c.showReactions()
	}
	c.OnDone()
}
