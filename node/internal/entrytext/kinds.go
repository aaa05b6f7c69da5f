package entrytext

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Corrections, deletions, reactions and pins. Each is an entry about a message and has a place of its own in
// the order, so that all members agree which came last.

// ChangeKinds has the entries that people write to change a message.
var ChangeKinds = map[chat.Kind]ordering.Kind{
	chat.KindEdited:    ordering.LineEdited,
	chat.KindDeleted:   ordering.LineDeleted,
	chat.KindReacted:   ordering.LineReacted,
	chat.KindUnreacted: ordering.LineUnreacted,
	chat.KindPinned:    ordering.LinePinned,
	chat.KindUnpinned:  ordering.LineUnpinned,
}

// kinds says as what people see the lines of the history.
var kinds = map[ordering.Kind]chat.Kind{
	ordering.LineMessage: chat.KindText,
	ordering.LineJoined:  chat.KindJoined,
	ordering.LineLeft:    chat.KindLeft,
	ordering.LineRenamed: chat.KindRenamed,
	ordering.LineSwitch:  chat.KindOrdering,
	ordering.LineTitle:   chat.KindTitle,
	ordering.LineRemoved: chat.KindRemoved,

	ordering.LinePortrait: chat.KindPortrait,

	ordering.LineEdited:    chat.KindEdited,
	ordering.LineDeleted:   chat.KindDeleted,
	ordering.LineReacted:   chat.KindReacted,
	ordering.LineUnreacted: chat.KindUnreacted,
	ordering.LinePinned:    chat.KindPinned,
	ordering.LineUnpinned:  chat.KindUnpinned,
}

var deeds = map[ordering.Deed]chat.Kind{
	ordering.Appoint:   chat.KindPromoted,
	ordering.Withdraw:  chat.KindDemoted,
	ordering.Expel:     chat.KindRemoved,
	ordering.EndInvite: chat.KindRevoked,
	ordering.Rename:    chat.KindTitle,
	ordering.Reorder:   chat.KindOrdering,
	ordering.Restrict:  chat.KindRule,
	ordering.Dismiss:   chat.KindRemoved,
	ordering.Delete:    chat.KindDeleted,
	ordering.Mailbox:   chat.KindMailboxAdded,
	ordering.Settle:    chat.KindSettles,
}

// Rules of a room, which administrators turn on and off.

// Rules has the names that people see.
var Rules = map[ordering.Rule]chat.Rule{ordering.Ask: chat.RuleAsk, ordering.Class: chat.RuleClass}

// How the line ends by which a rule is turned on or off.
const ruleOn, ruleOff = " on", " off"

// Changes reports whether a line has an effect on another one. Only its author corrects a message. Its author or
// an administrator deletes it.
func Changes(c, of *storage.Row) bool {
	if !of.Kind.Said() || !c.Line.Readable {
		return false
	}
	own := c.ClientKey == of.ClientKey
	//exhaustive:ignore
	switch c.Kind {
	case ordering.LineEdited:
		return own && c.Line.Text != "" && !IsResult(of)
	case ordering.LineDeleted:
		return own
	case ordering.LineReacted, ordering.LineUnreacted:
		return emoji.IsOne(c.Line.Text)
	case ordering.LinePinned, ordering.LineUnpinned:
		return true // unless the view overrules it
	case ordering.LineMove:
		return own && c.Line.Text != "" // it may open the card
	}
	return c.Line.Changes // a decision of an administrator
}

// IsResult reports whether a line posts the result of a card. Such a line cannot be edited.
func IsResult(row *storage.Row) bool {
	_, ok := card.ResultOf(row.ClientID)
	return ok && row.Kind.Said()
}

// ChangeOf returns what a line that nobody spoke tells.
func ChangeOf(k chat.Kind, l storage.Line) chat.Change {
	switch k {
	case chat.KindJoined, chat.KindLeft, chat.KindPortrait:
		return chat.Change{Who: l.Sender}
	case chat.KindRenamed:
		return chat.Change{Who: l.Sender, Old: l.Text, New: l.Sender}
	case chat.KindRemoved, chat.KindPromoted, chat.KindDemoted:
		return chat.Change{Who: l.Text}
	case chat.KindMailboxAdded, chat.KindSettles:
		return chat.Change{Who: strings.TrimSuffix(l.Text, ruleOn)}
	case chat.KindMailboxRemoved, chat.KindUnsettled:
		return chat.Change{Who: strings.TrimSuffix(l.Text, ruleOff)}
	case chat.KindOrdering, chat.KindTitle:
		return chat.Change{New: l.Text}
	case chat.KindRule:
		if rule, on := strings.CutSuffix(l.Text, ruleOn); on {
			return chat.Change{New: rule}
		}
		return chat.Change{Old: strings.TrimSuffix(l.Text, ruleOff)}
	case chat.KindText, chat.KindRevoked, chat.KindNotice, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned, chat.KindMove:
	}
	return chat.Change{}
}

// KindOf returns KindUnknown for a kind or a deed of a later version.
func KindOf(k ordering.Kind, d ordering.Deed) chat.Kind {
	return cmp.Or(kinds[k], deeds[d], chat.KindUnknown)
}

// KindOfRow is KindOf for a line that is stored. Its text tells whether a mailbox comes or goes.
func KindOfRow(row *storage.Row) chat.Kind {
	kind := KindOf(row.Kind, row.Deed)
	if off, has := reverses[kind]; has && strings.HasSuffix(row.Line.Text, ruleOff) {
		return off
	}
	return kind
}

var reverses = map[chat.Kind]chat.Kind{chat.KindMailboxAdded: chat.KindMailboxRemoved, chat.KindSettles: chat.KindUnsettled}

// OrderOf returns a mode as people know it.
func OrderOf(m ordering.Mode) chat.Order {
	if m == ordering.Leader {
		return chat.Leader
	}
	return chat.Lamport
}

// ModeOf returns the mode of an order that somebody names.
func ModeOf(o chat.Order) (ordering.Mode, error) {
	switch o {
	case chat.Lamport:
		return ordering.Lamport, nil
	case chat.Leader:
		return ordering.Leader, nil
	}
	return 0, chat.Errorf(chat.CodeInvalid, "There is no order %q.", o).WithHint("A room's order is lamport or leader.")
}

// RulesOf returns the rules that are on in a room.
func RulesOf(g *dag.Graph) (list []chat.Rule) {
	for _, r := range slices.Sorted(maps.Keys(Rules)) {
		if g.HasRule(r) {
			list = append(list, Rules[r])
		}
	}
	return list
}
