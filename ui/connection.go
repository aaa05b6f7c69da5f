package ui

import (
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// maxNamed is how many persons a sentence names; it counts the others.
const maxNamed = 3

// waitingText says what is the matter with a room for somebody who writes in it, and
// what to do; "" when nothing is. That others are away is nothing: they get what was
// said when they are back.
func waitingText(r *chat.Room) string {
	switch {
	case len(r.Outsiders) > 0:
		return tr(textOutsiders, args{"Names": textOfNames(r.Outsiders)})
	case r.With.Namesake != "":
		return namesakeText(r.With.Namesake, r.With.Name)
	case !mayWrite(r):
		return "" // what stands in place of the composer says it
	case r.Waiting.Reason == chat.WaitDiffers:
		return tr(textWaitDiffers)
	case len(r.Forked) > 0:
		return tr(textForked, args{"Names": textOfNames(r.Forked)})
	case r.Waiting.Reason == chat.WaitNobody && r.Last != nil && r.Last.Mine && r.Last.Received <= 1:
		return tr(textWaitNobody)
	}
	return ""
}

// closedText says why one cannot write in a room, and what to do; "" where one can.
func closedText(r *chat.Room) string {
	if mayWrite(r) {
		return ""
	}
	text, ok := closedTexts[r.Waiting.Reason]
	switch {
	case !ok:
		text = textWaitNoInvite
	case r.Waiting.Unlinked:
		text = textDeviceGone
	case text == textWaitRemoved && len(r.Waiting.Members) > 0:
		text = textWaitRemovedBy
	case text == textWaitApproval && r.Waiting.Away:
		text = textWaitNoAdmin
	case text == textWaitApproval && len(r.Waiting.Members) > 0:
		text = textWaitAdmins
	}
	return tr(text, args{"Names": textOfNames(r.Waiting.Members)})
}

func mayWrite(r *chat.Room) bool {
	return r.State == chat.Joined && r.Waiting.Reason != chat.WaitRemoved && !directClosed(r)
}

var closedTexts = map[chat.WaitReason]string{
	"":                 textWaitMoment,
	chat.WaitAdmission: textWaitMoment,
	chat.WaitHistory:   textWaitMoment,
	chat.WaitRestored:  textWaitMoment,
	chat.WaitInviters:  textWaitInviters,
	chat.WaitMember:    textWaitInviters,
	chat.WaitInvite:    textWaitInvite,
	chat.WaitOlder:     textWaitOlder,
	chat.WaitArchive:   textWaitArchive,
	chat.WaitRequest:   textWaitRequest,
	chat.WaitOver:      textWaitOver,
	chat.WaitBlocked:   textWaitBlocked,
	chat.WaitRemoved:   textWaitRemoved,
	chat.WaitCreator:   textWaitCreator,
	chat.WaitApproval:  textWaitApproval,
	chat.WaitDeclined:  textWaitDeclined,
	chat.WaitExpired:   textWaitExpired,
	chat.WaitRevoked:   textWaitRevoked,
	chat.WaitUsedUp:    textWaitUsedUp,
	chat.WaitUnknown:   textWaitNoInvite,
	chat.WaitWrong:     textWaitNoInvite,
	chat.WaitTooOften:  textWaitTooOften,
	chat.WaitFull:      textWaitFull,
	chat.WaitNewer:     textWaitNewer,
	chat.WaitDisk:      textWaitDisk,
}

// link says how the window is connected with a node elsewhere. The zero link is that to the
// node in this program.
type link struct {
	elsewhere bool
	lost      chat.Code // why no node answers, "" while one does
	before    string    // the node that was used before this one, "" = none
	since     time.Time // when it was left
	differs   string    // id of a room that has another order at this node, "" = none is known
}

// noteLost notes why there is no connection to a node, nil if there is one, and lets the
// window say so. It reports whether there is none.
func (l *loop) noteLost(why error) bool {
	if code := chat.CodeOf(why); code != l.link.lost {
		l.link.lost = code
		if why != nil {
			l.forgetPresence()
		}
		s := state{}
		if was := l.latest.Load(); was != nil {
			s = *was
		}
		s.link, s.view = l.link, l.view
		l.deliver(&s)
	}
	return why != nil
}

// forgetPresence is for a node that does not answer: nobody knows who is online now.
func (l *loop) forgetPresence() {
	l.view.Rooms = slices.Clone(l.view.Rooms) // the widgets have the others
	for i := range l.view.Rooms {
		l.view.Rooms[i].Online, l.view.Rooms[i].Typing = 0, nil
	}
}

// arrive is for another node than that which had the view was. What was read there has been
// read here, too.
func (l *loop) arrive(ctx context.Context, was *chat.View) error {
	l.link.before, l.link.since = was.NodeID, l.now()
	clear(l.attention.rooms)
	for i := range was.Rooms {
		position, err := l.readUpTo(ctx, &was.Rooms[i])
		if err == nil && position != "" {
			err = l.node.MarkRead(ctx, was.Rooms[i].ID, position)
		}
		if chat.Temporary(err) {
			return err
		}
	}
	return l.look(ctx)
}

// differ reports whether a message that is final in both lists has another order before it.
func differ(a, b []chat.Message) bool {
	hashes := make(map[uint64]string)
	for i := range a {
		if a[i].State == chat.Final {
			hashes[a[i].Index] = a[i].Hash
		}
	}
	return slices.ContainsFunc(b, func(m chat.Message) bool {
		hash, both := hashes[m.Index]
		return both && m.State == chat.Final && m.Hash != hash
	})
}

// readUpTo returns the position of the last message that the person has read in a room, ""
// if there is none.
func (l *loop) readUpTo(ctx context.Context, r *chat.Room) (string, error) {
	if r.Last == nil {
		return "", nil
	}
	if r.Unread == 0 {
		return r.Last.Position, nil
	}
	first, err := l.node.Page(ctx, chat.PageQuery{Room: r.ID, Around: r.FirstUnread, Limit: 1})
	if err != nil || len(first.Messages) == 0 {
		return "", err
	}
	before, err := l.node.Page(ctx, chat.PageQuery{Room: r.ID, Before: first.Messages[0].Position, Limit: 1})
	if err != nil || len(before.Messages) == 0 {
		return "", err
	}
	return before.Messages[0].Position, nil
}

// networkText says which node elsewhere is used and what is the matter with the
// connection, and the colour of the dot before it; "" when there is nothing to say.
func networkText(v *chat.View, l *link) (string, fyne.ThemeColorName) {
	node := args{"Node": visibleLine(v.NodeID), "Before": visibleLine(l.before), "Time": textOfClock(l.since.Local())}
	switch {
	case l.lost == chat.CodeForbidden:
		return tr(textNodeOver, node), theme.ColorNameError
	case l.lost != "":
		return tr(textNodeSilent, node), colorOffline
	}
	trouble, dot := troubleText(v)
	switch {
	case !l.elsewhere:
		return trouble, dot
	case l.before != "":
		return strings.TrimSpace(tr(textNodeNext, node) + " " + trouble), dot
	}
	return strings.TrimSpace(tr(textNodeUsed, node) + " " + trouble), dot
}

// troubleText says what is the matter with a node that answers.
func troubleText(v *chat.View) (string, fyne.ThemeColorName) {
	switch cause := causeText(v.Warnings, ""); {
	case v.NodeID == "":
		return tr(textConnecting), colorOffline
	case !v.Healthy:
		return tr(textDiskTrouble), theme.ColorNameError
	case cause != "":
		return cause, colorOffline
	case nobodyOnline(v.Rooms):
		return tr(textNobody), colorOffline
	}
	return "", colorOnline
}

// nobodyOnline says that there are others in some rooms, and none of them is online.
func nobodyOnline(rooms []chat.Room) bool {
	others := slices.ContainsFunc(rooms, func(r chat.Room) bool { return mayWrite(&r) && !r.Private() && r.Members > 1 })
	return others && !slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.Online > 1 })
}

// textOfEnough names those whom a room waits for, and says how many of them have to return.
func textOfEnough(w *chat.Waiting) (names string, some int) {
	all := len(w.Members)
	switch {
	case w.Enough == 1 && all > 1: // any of them
		last := min(all, maxNamed) - 1
		before := visibleLine(strings.Join(w.Members[:last], ", "))
		return tr(textEitherName, args{"Names": before, "Last": visibleLine(w.Members[last])}), 1
	case w.Enough > 1 && w.Enough < all:
		return tr(textSomeOfAll, args{"Some": count(uint64(w.Enough)), "All": textOfNames(w.Members)}), w.Enough
	}
	return textOfNames(w.Members), all
}

// textOfNames joins names as a sentence does, and counts what is too many to name.
func textOfNames(names []string) string {
	shown := make([]string, 0, maxNamed)
	for _, name := range names[:min(len(names), maxNamed)] {
		shown = append(shown, visibleLine(name))
	}
	if more := len(names) - len(shown); more > 0 {
		return tr(textMoreNames, args{"Names": strings.Join(shown, ", "), "Count": count(uint64(more))})
	}
	if len(shown) < 2 {
		return strings.Join(shown, "")
	}
	last := len(shown) - 1
	return tr(textLastName, args{"Names": strings.Join(shown[:last], ", "), "Last": shown[last]})
}
