package entrytext

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/storage"
)

// Edits, deletions, reactions and pins are separate entries that refer to a message.

// ChangeKinds maps each kind of change to a message to its entry kind.
var ChangeKinds = map[chat.Kind]ordering.Kind{
	chat.KindEdited:    ordering.LineEdited,
	chat.KindDeleted:   ordering.LineDeleted,
	chat.KindReacted:   ordering.LineReacted,
	chat.KindUnreacted: ordering.LineUnreacted,
	chat.KindPinned:    ordering.LinePinned,
	chat.KindUnpinned:  ordering.LineUnpinned,
}

// kinds maps entry kinds to the kinds shown to users.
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

// actionKinds maps the admin action of a LineDecision to the kind shown to users.
var actionKinds = map[ordering.AdminAction]chat.Kind{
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
	ordering.SetTimer:  chat.KindTimer,

	ordering.SignOutAction:      chat.KindSignedOut,
	ordering.PhoneSharingAction: chat.KindRule,
}

// Rules maps the room rules, which administrators turn on and off, to their user-facing names.
var Rules = map[ordering.Rule]chat.Rule{ordering.Ask: chat.RuleAsk, ordering.Class: chat.RuleClass}

// Suffixes of the text of a line that turns a rule on or off.
const ruleOn, ruleOff = " on", " off"

// Changes reports whether line c validly modifies the message of. Only the author can edit a message. The
// author or an administrator can delete it.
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
		return true // the room's view may still reject the pin
	case ordering.LineMove:
		return own && c.Line.Text != "" // the move may be the one that opens the card
	}
	return c.Line.Changes // a decision of an administrator
}

// IsResult reports whether a line posts the result of a card. Such a line cannot be edited.
func IsResult(row *storage.Row) bool {
	return clientid.IsResult(row.Kind, row.ClientID)
}

// ChangeOf returns the event that a system line describes, such as a join or a rename.
func ChangeOf(k chat.Kind, l storage.Line) chat.Change {
	switch k {
	case chat.KindJoined, chat.KindLeft, chat.KindPortrait:
		return chat.Change{Who: l.Sender}
	case chat.KindRenamed:
		return chat.Change{Who: l.Sender, Old: l.Text, New: l.Sender}
	case chat.KindRemoved, chat.KindPromoted, chat.KindDemoted, chat.KindSignedOut:
		return chat.Change{Who: l.Text}
	case chat.KindSamePerson:
		retired, who, _ := strings.Cut(l.Text, mergeSeparator)
		return chat.Change{Who: who, Old: retired}
	case chat.KindMailboxAdded, chat.KindSettles:
		return chat.Change{Who: strings.TrimSuffix(l.Text, ruleOn)}
	case chat.KindMailboxRemoved, chat.KindUnsettled:
		return chat.Change{Who: strings.TrimSuffix(l.Text, ruleOff)}
	case chat.KindOrdering, chat.KindTitle, chat.KindTimer:
		return chat.Change{New: l.Text}
	case chat.KindRule:
		if rule, on := strings.CutSuffix(l.Text, ruleOn); on {
			return chat.Change{New: rule}
		}
		return chat.Change{Old: strings.TrimSuffix(l.Text, ruleOff)}
	case chat.KindText, chat.KindRevoked, chat.KindNotice, chat.KindUnknown, chat.KindEdited, chat.KindDeleted,
		chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned, chat.KindMove:
	}
	return chat.Change{}
}

// KindOf returns the user-facing kind for an entry kind or admin action, or KindUnknown for those of a newer
// version.
func KindOf(k ordering.Kind, d ordering.AdminAction) chat.Kind {
	return cmp.Or(kinds[k], actionKinds[d], chat.KindUnknown)
}

// KindOfRow is like KindOf for a stored line. It uses the text to tell whether a mailbox setting was turned
// on or off, and whether a removal is a merge.
func KindOfRow(row *storage.Row) chat.Kind {
	mayBeMerge := row.Deed == ordering.Dismiss || row.Deed == ordering.Confirm
	if mayBeMerge && strings.Contains(row.Line.Text, mergeSeparator) {
		return chat.KindSamePerson
	}
	kind := KindOf(row.Kind, row.Deed)
	if off, has := reverses[kind]; has && strings.HasSuffix(row.Line.Text, ruleOff) {
		return off
	}
	return kind
}

var reverses = map[chat.Kind]chat.Kind{
	chat.KindMailboxAdded: chat.KindMailboxRemoved,
	chat.KindSettles:      chat.KindUnsettled,
}

// OrderOf converts an ordering mode to its user-facing name.
func OrderOf(m ordering.Mode) chat.Order {
	if m == ordering.Leader {
		return chat.Leader
	}
	return chat.Lamport
}

// ModeOf parses the user-facing name of an ordering mode.
func ModeOf(o chat.Order) (ordering.Mode, error) {
	switch o {
	case chat.Lamport:
		return ordering.Lamport, nil
	case chat.Leader:
		return ordering.Leader, nil
	}
	return 0, chat.Errorf(chat.CodeInvalid,
		"%q is not a valid ordering mode.", o).WithHint("A room's ordering mode must be lamport or leader.")
}

// RulesOf returns the rules that are on in a room.
func RulesOf(g interface{ HasRule(ordering.Rule) bool }) (list []chat.Rule) {
	for _, r := range slices.Sorted(maps.Keys(Rules)) {
		if g.HasRule(r) {
			list = append(list, Rules[r])
		}
	}
	return list
}
