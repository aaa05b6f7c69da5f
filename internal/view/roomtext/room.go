package roomtext

import (
	"cmp"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/words"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/monogram"
	"tertulia/internal/view/roster"
)

// LeaveLabel returns the label of the action that removes a room from the room list.
func LeaveLabel(lang locale.Language, r *chat.Room) string {
	switch {
	case r.State == chat.Archived:
		return lang.Tr(phrase.DeleteArchive)
	case AwaitsApproval(r), r.Waiting.Reason == chat.WaitMailbox:
		return lang.Tr(phrase.CancelRequest)
	case MayWrite(r):
		return lang.Tr(phrase.Leave)
	}
	return lang.Tr(phrase.RemoveRoom)
}

// LeaveText returns the confirmation text for the action that [LeaveLabel] names. members are the room's
// members.
func LeaveText(lang locale.Language, r *chat.Room, members []chat.Member) string {
	room := locale.Args{"Room": markup.VisibleLine(r.Name)}
	switch {
	case r.State == chat.Archived:
		return lang.Tr(phrase.DeleteArchiveSure, room)
	case r.LeaveReturns && r.State == chat.Joining:
		return lang.Tr(phrase.LeaveFollowing)
	case r.LeaveReturns:
		return lang.Tr(phrase.LeaveReturns)
	case words.IsHeldByBlock(r):
		held := lang.Tr(phrase.LeaveBlocked, locale.Args{"Name": markup.VisibleLine(r.Name)})
		return lang.Tr(phrase.RemoveRoomSure, room) + " " + held
	case !MayWrite(r):
		return lang.Tr(phrase.RemoveRoomSure, room)
	case len(chat.ByPerson(members)) == 1 && r.Kind != chat.Direct:
		return lang.Tr(phrase.LeaveLast, room)
	}
	text := lang.Tr(phrase.LeaveSure, room)
	if hasOtherOwnDevice(members) {
		text += " " + lang.Tr(phrase.LeaveDevices)
	}
	if IsUndeliveredRequest(r) {
		text += " " + lang.Tr(phrase.LeaveWithdraws, locale.Args{"Name": markup.VisibleLine(r.Name)})
	} else if HasAudience(r) && (lastUndelivered(r) || r.UndeliveredFiles > 0) {
		text += " " + lang.Tr(phrase.LeaveUnsent)
	}
	if roster.ServesPhones(r, members) {
		text += " " + lang.Tr(phrase.LeavePhones)
	}
	if chat.IsLastAdmin(members) && !r.Private() {
		text += " " + lang.Tr(phrase.LeaveRuler)
		if slices.Contains(r.Rules, chat.RuleAsk) {
			text += " " + lang.Tr(phrase.LeaveEndsAsk)
		}
		if slices.Contains(r.Rules, chat.RuleClass) {
			text += " " + lang.Tr(phrase.LeaveEndsClass)
		}
		if slices.Contains(r.Rules, chat.RulePhones) {
			text += " " + lang.Tr(phrase.LeaveEndsPhones)
		}
	}
	return text
}

// hasOtherOwnDevice reports whether a device that is linked to this one is among the members.
func hasOtherOwnDevice(members []chat.Member) bool {
	at := slices.IndexFunc(members, func(m chat.Member) bool { return m.Self })
	if at < 0 {
		return false
	}
	self := members[at]
	followsSelf := func(m chat.Member) bool { return m.LinkedTo != "" && m.LinkedTo == self.PeerID }
	return self.LinkedTo != "" || slices.ContainsFunc(members, followsSelf)
}

// WaitingText returns the banner about a problem in the room, such as a differing order, or "". Offline
// members alone do not cause a banner, because they catch up when they return.
func WaitingText(lang locale.Language, r *chat.Room) string {
	switch {
	case len(r.Outsiders) > 0:
		return lang.Tr(phrase.Outsiders, locale.Args{"Names": lang.Names(r.Outsiders)})
	case r.With.Namesake != "":
		return roster.NamesakeText(lang, r.With.Namesake, r.With.Name)
	case !MayWrite(r):
		return "" // ClosedText explains this case
	case r.Waiting.Reason == chat.WaitDiffers:
		return lang.Tr(phrase.WaitDiffers)
	case r.Waiting.Reason == chat.WaitSuperseded:
		return lang.Tr(phrase.WaitSuperseded)
	case r.Waiting.Reason == chat.WaitSplit:
		return lang.Tr(phrase.Split)
	case r.Waiting.Reason == chat.WaitUnaccepted:
		return lang.Tr(phrase.Unaccepted, locale.Args{"Names": lang.Names(r.Waiting.Members)})
	case len(r.Forked) > 0:
		return lang.Tr(phrase.Forked, locale.Args{"Names": lang.Names(r.Forked)})
	case r.Waiting.Reason == chat.WaitReturn && r.Waiting.Removed && !r.Private(): // a former member may never return
		cause := lang.Tr(phrase.RemovedVoters, locale.Args{"Names": lang.Names(r.Waiting.Members)})
		return cause + " " + lang.Tr(phrase.RemovedVotersRepair)
	}
	return ""
}

// ClosedText explains why the user cannot write in a room and what to do, or returns "" if writing is
// possible.
func ClosedText(lang locale.Language, r *chat.Room) string {
	if MayWrite(r) {
		return ""
	}
	text, ok := closedTexts[r.Waiting.Reason]
	switch {
	case !ok:
		text = phrase.WaitNoInvite
	case words.MayFollowAfterRemoval(r):
		text = phrase.RemovedButIncluded
	case r.Waiting.Unlinked:
		text = phrase.DeviceGone
	case text == phrase.WaitRemoved && r.Waiting.Removed && r.Private():
		text = phrase.EndedByThief
	case text == phrase.WaitRemoved && r.Waiting.Removed:
		text = phrase.RemovedByThief
	case text == phrase.WaitRemoved && len(r.Waiting.Members) > 0:
		text = phrase.WaitRemovedBy
	case r.Waiting.Reason == chat.WaitOver && r.Waiting.Removed:
		text = phrase.OverAfterTheft
	case words.IsHeldByBlock(r):
		text = phrase.WaitUnblocking
	case r.Waiting.Reason == chat.WaitInviters && r.Waiting.Removed:
		text = phrase.WaitUnlinked
	case r.Waiting.Reason == chat.WaitFollower && r.Waiting.Removed:
		text = phrase.WaitWithdrawn
	case awaitsLinkedDevice(r):
		text = phrase.WaitLinked
	case r.Waiting.Recorded:
		text = phrase.WaitRecorded
	case text == phrase.WaitApproval && r.Waiting.Away:
		text = phrase.WaitNoAdmin
	case text == phrase.WaitApproval && len(r.Waiting.Members) > 0:
		anyAdmin, _ := lang.AwaitedNames(&chat.Waiting{Members: r.Waiting.Members, Enough: 1})
		return lang.Tr(phrase.WaitAdmins, locale.Args{"Names": anyAdmin})
	}
	return lang.Tr(text, locale.Args{"Names": lang.Names(r.Waiting.Members)})
}

// awaitsLinkedDevice reports whether r is being joined by the invite of a linked device that cannot be reached.
func awaitsLinkedDevice(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitInviters && len(r.Waiting.Members) > 0
}

// MayWrite reports whether the person can write in a room.
func MayWrite(r *chat.Room) bool {
	isMember := r.Waiting.Reason != chat.WaitRemoved && !AwaitsApproval(r)
	return r.State == chat.Joined && isMember && !DirectClosed(r)
}

// closedTexts maps each reason why the user cannot write to its phrase.
var closedTexts = map[chat.WaitReason]string{
	"":                  phrase.WaitMoment,
	chat.WaitAdmission:  phrase.SeekingInviter,
	chat.WaitHistory:    phrase.WaitMoment,
	chat.WaitRestored:   phrase.WaitMoment,
	chat.WaitInviters:   phrase.WaitInviters,
	chat.WaitMember:     phrase.WaitInviters,
	chat.WaitInvite:     phrase.WaitInvite,
	chat.WaitOlder:      phrase.WaitOlder,
	chat.WaitArchive:    phrase.WaitArchive,
	chat.WaitRequest:    phrase.WaitRequest,
	chat.WaitOver:       phrase.WaitOver,
	chat.WaitBlocked:    phrase.WaitBlocked,
	chat.WaitRemoved:    phrase.WaitRemoved,
	chat.WaitCreator:    phrase.WaitCreator,
	chat.WaitApproval:   phrase.WaitApproval,
	chat.WaitMailbox:    phrase.WaitMailbox,
	chat.WaitFollower:   phrase.WaitFollower,
	chat.WaitDeclined:   phrase.WaitDeclined,
	chat.WaitExpired:    phrase.WaitExpired,
	chat.WaitRevoked:    phrase.WaitRevoked,
	chat.WaitUsedUp:     phrase.WaitUsedUp,
	chat.WaitUnknown:    phrase.WaitNoInvite,
	chat.WaitWrong:      phrase.WaitNoInvite,
	chat.WaitTooOften:   phrase.WaitTooOften,
	chat.WaitGuestLimit: phrase.WaitGuestLimit,
	chat.WaitFull:       phrase.WaitFull,
	chat.WaitNewer:      phrase.WaitNewer,
	chat.WaitDisk:       phrase.WaitDisk,
	chat.WaitLeft:       phrase.WaitLeft,
}

// OthersOnline reports whether another member of a room is online, or a person on a phone that this node serves.
func OthersOnline(r *chat.Room) bool { return r.Online > 1 || r.PhonesHere > 0 }

// LacksMajority reports whether no message in r can become final until more voters are online.
func LacksMajority(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitReturn || r.Waiting.Reason == chat.WaitNobody && r.Waiting.Away
}

// directStates maps each reason why a direct conversation is read-only to its label.
var directStates = map[chat.WaitReason]string{
	chat.WaitRequest: phrase.Request,
	chat.WaitBlocked: phrase.Blocked,
	chat.WaitOver:    phrase.NoMember,
}

// DirectClosed reports whether a direct conversation is read-only because it is a pending request, is blocked
// or has ended.
func DirectClosed(r *chat.Room) bool { return directStates[r.Waiting.Reason] != "" }

// RoomAvatarKey returns the key that selects a room's avatar. A direct conversation uses the other person's
// avatar.
func RoomAvatarKey(r *chat.Room) string {
	if r.Kind == chat.Notes {
		return monogram.Notes
	}
	return cmp.Or(r.With.ID, r.ID)
}

// SuccessorOf returns the id of the room that replaced the room gone, or "". A room is replaced when the user follows an
// offer to continue it, or when two people open a direct conversation with each other at the same time.
func SuccessorOf(gone string, before, now []chat.Room) string {
	if i := slices.IndexFunc(now, func(r chat.Room) bool { return slices.Contains(r.Continues, gone) }); i >= 0 {
		return now[i].ID
	}
	was := RoomIn(before, gone)
	if !was.Private() || HasRoom(now, gone) {
		return ""
	}
	i := slices.IndexFunc(now, func(r chat.Room) bool {
		return r.Kind == was.Kind && r.With.ID == was.With.ID && MayWrite(&r)
	})
	if i < 0 {
		return ""
	}
	return now[i].ID
}

// MayInvite reports whether the person can invite others to a room.
func MayInvite(r *chat.Room) bool { return MayWrite(r) && r.MayInvite() }

// TypingText returns the typing indicator, or "" if nobody is typing.
func TypingText(lang locale.Language, people []chat.Person) string {
	switch len(people) {
	case 0:
		return ""
	case 1:
		return lang.Tr(phrase.TypingOne, locale.Args{"Name": markup.VisibleLine(people[0].Called())})
	case 2:
		return lang.Tr(phrase.TypingTwo, locale.Args{
			"Name":  markup.VisibleLine(people[0].Called()),
			"Other": markup.VisibleLine(people[1].Called()),
		})
	}
	return lang.Typing(len(people))
}

// OrderAbout describes the trade-off of an ordering mode in one sentence.
func OrderAbout(lang locale.Language, o chat.Order) string {
	switch o {
	case chat.Leader:
		return lang.Tr(phrase.LeaderAbout)
	case chat.Lamport:
		return lang.Tr(phrase.LamportAbout)
	}
	return ""
}

// FindRoom returns the room with the given id.
func FindRoom(rooms []chat.Room, id string) (room chat.Room, ok bool) {
	r := RoomIn(rooms, id)
	return *r, r != &noRoom
}

// noRoom stands for a room that does not exist. It is never modified.
var noRoom chat.Room

// RoomIn returns a pointer to the room with the given id, or to a shared zero room that must not be modified.
// It avoids copies, because a room is large.
func RoomIn(rooms []chat.Room, id string) *chat.Room {
	for i := range rooms {
		if rooms[i].ID == id {
			return &rooms[i]
		}
	}
	return &noRoom
}

// HasRoom reports whether rooms contains the given id.
func HasRoom(rooms []chat.Room, id string) bool { return RoomIn(rooms, id) != &noRoom }

// SameRoom reports whether two rooms have equal contents.
func SameRoom(a, b chat.Room) bool { return a.Equal(&b) }

// NewcomerText says who would like to join.
func NewcomerText(lang locale.Language, n *chat.Newcomer) string {
	args, text := locale.Args{"Name": QuotedName(n.Name), "By": markup.VisibleLine(n.InvitedBy)}, phrase.WouldJoinBy
	if n.Namesake != "" {
		args["Name"] = roster.WithTag(QuotedName(n.Name), lang.Tr(phrase.NamesakeShort))
	}
	switch {
	case n.Phone && n.InvitedBy == "":
		text = phrase.WouldJoinPhone
	case n.Phone:
		text = phrase.WouldJoinPhoneAt
	case n.InvitedBy == "":
		text = phrase.WouldJoin
	}
	if n.RemovedBy == "" {
		return lang.Tr(text, args)
	}
	text = lang.Tr(text, args) + " " + lang.Tr(phrase.RemovedBefore, locale.Args{"By": markup.VisibleLine(n.RemovedBy)})
	if n.Phone {
		return text
	}
	return text + " " + lang.Tr(phrase.MayBeBackup)
}

// BulkAdmissible returns the newcomers that can be admitted in bulk. A newcomer who was removed before, or who uses
// another person's name, must be decided on individually.
func BulkAdmissible(waiting []chat.Newcomer) []chat.Newcomer {
	return slices.DeleteFunc(slices.Clone(waiting), func(n chat.Newcomer) bool {
		return n.RemovedBy != "" || n.Namesake != ""
	})
}

// QuotedName puts a newcomer's name in quotation marks, so that a crafted name cannot pose as part of the
// surrounding sentence.
func QuotedName(name string) string {
	return "“" + strings.NewReplacer("“", "'", "”", "'", "„", "'", "\"", "'").Replace(markup.VisibleLine(name)) + "”"
}

// QuotedNames returns the names of newcomers, each in quotation marks.
func QuotedNames(who []chat.Newcomer) []string {
	names := make([]string, len(who))
	for i := range who {
		names[i] = QuotedName(who[i].Name)
	}
	return names
}

// AwaitsApproval reports whether the user is waiting for an admin to admit them to the room.
func AwaitsApproval(r *chat.Room) bool {
	return r.State != chat.Failed && r.Waiting.Reason == chat.WaitApproval
}

// MayPin reports whether the person can pin messages in a room.
func MayPin(r *chat.Room) bool { return MayWrite(r) && r.MayPin() }

// Tone is the severity of a status text. Front ends map each tone to a colour.
type Tone int

// The tones.
const (
	TonePlain Tone = iota
	ToneGood       // connected, no problems
	ToneNews       // activity, or something that needs the reader's attention
	ToneWaiting
	ToneError
)
