package terminal

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
	"tertulia/client/terminal/cards"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/remote/sendretry"
	"tertulia/internal/view/cardview"
)

const (
	cardPause = 50 * time.Millisecond // minimum time between card reads, to batch votes
	// overduePause is how long after its closing time a card is read again. By then it is closed, unless the
	// close is delayed.
	overduePause = 7 * time.Second
	voteGrace    = 2 * time.Second // how long a vote may stay undelivered without a warning
)

// cardReader prints the cards of the present room when they appear or change.
type cardReader struct {
	*loop
	*cards.Watch // nil until a room is entered
	node         *client.Client
	print        *Printer
	cfg          Config
	refuse       func(input, error)

	room    string           // room id
	votes   map[string]input // last vote sent, by card id
	reading bool
	readAt  time.Time

	warnedOfClosing string // the id of the last card whose /close was answered with a warning
}

// closeWarnings returns the warning before closing each open vote of a room, by the card's id. A warning ends with a
// space, and is empty if nobody is away. After an error there are none.
func closeWarnings(ctx context.Context, node *client.Client, room, username string) map[string]string {
	members, _ := node.Members(ctx, room)
	open, _ := node.Cards(ctx, chat.CardQuery{Room: room, Username: username, Open: true})
	warnings := make(map[string]string)
	for i := range open {
		if c := &open[i]; c.Type.IsVote() && !c.IsEntered() {
			warnings[c.ID] = cardview.AwayWarning(c, members, cardview.Reader{Lang: locale.English})
		}
	}
	return warnings
}

func (r *cardReader) enter(room chat.Room) {
	r.room = room.ID
	r.Watch = cards.NewWatch(room, r.print.cardName)
	r.votes = make(map[string]input)
}

// sent records that the node accepted the input line under the message id.
func (r *cardReader) sent(in input, id string) {
	r.Sent(&chat.Draft{Card: in.card, Move: in.move, ReplyTo: in.replyTo}, id)
	if in.move != nil && in.move.Do == chat.DoVote && len(r.votes) < maxRemembered {
		r.votes[in.replyTo] = in
		r.watchDelivery(id)
	}
	if in.deletesCard {
		r.print.status(phrase.CardStaysInMinutes)
	}
}

// watchDelivery warns if the vote with the given message id has not left this node after voteGrace. The card shows
// such a vote like any other, although the chair may close the card without it.
func (r *cardReader) watchDelivery(id string) {
	if r.cfg.JSON || r.cfg.Quiet {
		return
	}
	room := r.room
	check := func() {
		info, err := r.node.Info(r.ctx, room, id)
		if err != nil { // the listener reports a lost connection
			return
		}
		vote := &info.Message
		isOnlyHere := vote.Received == 1 && !vote.Mailed
		if isOnlyHere && vote.State != chat.Final {
			r.post(r.ctx, func() {
				r.print.status("Your vote has not reached another member yet. " +
					"It does not count if another member closes the voting before it arrives.")
			})
		}
	}
	r.after(voteGrace, func() { r.spawn(check) })
}

// read asks the node for the cards that may have changed. It makes one request at a time.
func (r *cardReader) read() {
	if r.reading {
		return
	}
	watch := r.Watch
	q, due := watch.Next()
	if !due {
		return
	}
	q.Username, r.reading = r.cfg.Username, true
	pause := time.Until(r.readAt.Add(cardPause))
	r.spawn(func() {
		var found []chat.Card
		var err error
		sendretry.Wait(r.ctx, pause)
		sendretry.Retry(r.ctx, minPause, maxPause, func() bool {
			found, err = cards.Read(r.ctx, r.node, q)
			return chat.Temporary(err)
		})
		r.post(r.ctx, func() {
			r.reading, r.readAt = false, time.Now()
			if err != nil && chat.CodeOf(err) != chat.CodeLater && !errors.Is(err, client.ErrOver) {
				r.print.problem(err, "")
			}
			if watch == r.Watch {
				r.show(watch.Take(q, found))
			}
		})
	})
}

func (r *cardReader) show(all []cards.News) {
	for _, news := range all {
		if r.cfg.JSON {
			r.print.json(news.Line)
		} else if !r.cfg.Quiet {
			r.print.statusLines(news.Words)
		}
		// No message announces a delayed close, so schedule another read.
		if watch := r.Watch; !news.Until.IsZero() {
			r.after(max(time.Until(news.Until), 0)+overduePause, func() { watch.Stale(news.Line.ID) })
		}
		if vote, sent := r.votes[news.Line.ID]; news.Late && sent {
			r.refuse(vote, lateError(vote.move))
		} else if news.Late && !r.cfg.JSON && !r.cfg.Quiet {
			r.print.problem(card.ErrLate, "")
		}
	}
}

// lateError returns the error for a vote that arrived after the close.
func lateError(vote *chat.Move) error {
	if vote.For == "" {
		return card.ErrLate
	}
	return chat.Errorf(chat.CodeExpired, "The ballot that you sent for %q arrived too late, and does not count.", vote.For)
}

// settled reports whether all card changes caused by the input have been printed.
func (r *cardReader) settled() bool {
	defer r.read()
	return r.Settle() && !r.reading
}

func (p *Printer) statusLines(lines []string) {
	for _, line := range lines {
		p.status(line)
	}
}

// cardName returns the reference to a card that commands accept: "#number" on an interactive terminal,
// otherwise "#id".
func (p *Printer) cardName(id string) string {
	if p.pane != nil {
		id = strconv.Itoa(p.pane.numberOf(id))
	}
	return "#" + id
}

// resolveCard replaces a card number in the argument with the card's id. The card's message need not have
// been on the screen.
func (in *input) resolveCard(c *cards.Command, p *pane) *chat.Error {
	number, rest := c.Split(in.argument)
	if p == nil || number == "" {
		return nil
	}
	n, _ := strconv.Atoi(number)
	inRange := n >= 1 && n <= lastNumber
	if !inRange || p.ids[n].ID == "" || p.ids[n].Room != p.room {
		return chat.Errorf(chat.CodeNotFound, "No message here has the number %s.", number).
			WithHint("/cards shows the open polls and lists.")
	}
	in.argument = "#" + p.ids[n].ID + " " + rest
	return nil
}

// cardCommand runs a card command; see [session.command]. Any resulting message goes to the front of the send
// queue.
func (s *session) cardCommand(c *cards.Command, in input, room chat.Room) (show func(), err error) {
	asked, err := c.Ask(s.ctx, s.node, chat.CardQuery{Room: room.ID, Username: s.cfg.Username}, in.argument)
	var warnings map[string]string
	canAnswer := s.console != nil // a script gets the warning, but is not held up
	if in.command == "/close" && (canAnswer || !s.cfg.JSON) {
		warnings = closeWarnings(s.ctx, s.node, room.ID, s.cfg.Username)
	}
	return func() {
		switch a, err := s.cards.Answer(asked); {
		case err != nil:
			s.refuse(in, err)
		case canAnswer && a.Draft != nil && warnings[a.Draft.ReplyTo] != "" && s.cards.warnedOfClosing != a.Draft.ReplyTo:
			s.cards.warnedOfClosing = a.Draft.ReplyTo
			s.print.status(Escape(warnings[a.Draft.ReplyTo]) + "To close all the same, repeat the command.")
		case a.Draft != nil:
			if warning := warnings[a.Draft.ReplyTo]; warning != "" && !canAnswer {
				s.print.status(Escape(strings.TrimSpace(warning)))
			}
			if !s.cfg.JSON {
				s.print.statusLines(a.Words)
			}
			for i, d := range append([]*chat.Draft{a.Draft}, a.Then...) {
				line := inputOfCard(d, uuid.NewString())
				line.written = in.written
				s.queue = slices.Insert(s.queue, i, line)
			}
		case !s.cfg.JSON:
			s.print.statusLines(a.Words)
		case a.Cards == nil:
			s.print.reply(in.command[1:], room, reply{Text: strings.Join(a.Words, "\n")})
		default:
			lines := make([]jsonline.Card, len(a.Cards))
			for i := range lines {
				lines[i] = jsonline.CardOf(&a.Cards[i], room.Name)
			}
			s.print.reply(in.command[1:], room, reply{Cards: lines})
		}
	}, err
}

func inputOfCard(d *chat.Draft, clientID string) input {
	return input{kind: d.Kind, replyTo: d.ReplyTo, card: d.Card, move: d.Move, clientID: clientID}
}

// parseCard parses a JSON line that creates a card or makes a move on one, such as a vote. It returns false
// for other lines.
func parseCard(line string, said *jsonline.Said) (input, bool) {
	d, problem := jsonline.OfCard([]byte(line), time.Now())
	if problem != nil || d == nil {
		return input{text: quote(line), clientID: said.ClientID, problem: problem}, problem != nil
	}
	if d.Card != nil {
		d.ReplyTo = said.ReplyTo
	}
	return inputOfCard(d, said.ClientID), true
}
