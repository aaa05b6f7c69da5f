// Package words formats node states and warnings as the English sentences that the terminal and the API share. The
// package depends on no UI toolkit or node.
package words

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
)

// Parts of sentences that several texts share.
const (
	askForInvite     = " Ask an administrator for a new invite." // in some rooms, only administrators can invite
	unlessVotesMoved = ", unless the vote has passed to another absent member"
	joiningContinues = " Joining continues when "
	unlessExpired    = ", unless the invite expires before a member has your request."
	nobodyOnline     = "Nobody else is online. Your messages are saved, and delivered when somebody is."
)

// Waiting explains what a room is waiting for and what the user can do, or returns "" if it is not waiting.
// room is the room's id.
func Waiting(room string, w chat.Waiting) string {
	switch w.Reason {
	case "":
		return ""
	case chat.WaitAlone:
		return fmt.Sprintf("Nobody else is here. Invite somebody: tertulia invite --room %.12s", room)
	case chat.WaitNobody:
		if w.Unfollowed {
			return "Nobody who has followed the offer is online. Your messages are saved, and each member gets them after following."
		}
		return nobodyOnline
	case chat.WaitReturn:
		return waitingForReturn(room, w)
	case chat.WaitAnswer:
		return waitingForAnswer(w)
	case chat.WaitSuperseded:
		return "You have followed another offer since. Messages here reach only those who have followed this one, which may be nobody. " +
			fmt.Sprintf("If nobody else uses this room, copy what you need, and leave: tertulia rooms leave %.12s", room)
	case chat.WaitSplit:
		return Split + fmt.Sprintf(" The room's creator can repair that: tertulia rooms recover %.12s", room) +
			WithoutCreator(room)
	case chat.WaitDiffers:
		return fmt.Sprintf("From message %d on, the order here differs from that of another member. "+
			"Nothing more becomes final here. "+
			"To see the difference, export the room on both computers and compare: tertulia verify FILE OTHER", w.Index)
	case chat.WaitRequest, chat.WaitConsent, chat.WaitOver, chat.WaitBlocked:
		return direct(room, w)
	case chat.WaitArchive:
		return "This is an archive. Nobody can write in it."
	case chat.WaitRemoved:
		return removed(w)
	case chat.WaitUnaccepted:
		return "You no longer exchange messages with the others, because " + List(w.Members) +
			" let you in and lost the right to do so before they learned of you. Ask one of them for a new invite."
	case chat.WaitFollower:
		if w.Removed {
			return "The offer has been withdrawn. Unless another member has followed it, " +
				"leave this room (tertulia rooms leave) to return to the earlier one."
		}
		return "Nobody who is in the new room can be reached." + joiningContinues + "somebody who has followed can. " +
			"Leaving this room (tertulia rooms leave) returns you to the earlier one."
	case chat.WaitHistory:
		return "Fetching the history."
	case chat.WaitRestored:
		return "This data directory is an older copy. The node is fetching what is missing."
	case chat.WaitAdmission, chat.WaitInviters, chat.WaitMember, chat.WaitInvite, chat.WaitOlder, chat.WaitCreator,
		chat.WaitApproval, chat.WaitMailbox:
		return joinPending(w)
	case chat.WaitExpired, chat.WaitRevoked, chat.WaitUsedUp, chat.WaitUnknown, chat.WaitTooOften, chat.WaitFull,
		chat.WaitWrong, chat.WaitNewer, chat.WaitDeclined, chat.WaitDisk, chat.WaitLeft, chat.WaitGuestLimit:
		return joinFailed(w)
	}
	return unknownReason(w)
}

// waitingForReturn names the absent members without whom no message becomes final.
func waitingForReturn(room string, w chat.Waiting) string {
	if w.Restored {
		return OldVoter(w.Members) + fmt.Sprintf(" The room's creator can repair that: tertulia rooms recover %.12s", room) +
			WithoutCreator(room)
	}
	if w.Removed {
		return RemovedVoters(w.Members) +
			fmt.Sprintf(" If none has, the room's creator can repair that: tertulia rooms recover %.12s", room) +
			WithoutCreator(room)
	}
	if len(w.Former) > 0 {
		return PassedVotes(w.Former, w.Members)
	}
	if w.Together {
		return AwaitedVoters(w.Members, w.Enough) + " A restored computer has no vote until the other voters are online at the same time."
	}
	return AwaitedVoters(w.Members, w.Enough)
}

// AwaitedVoters names the absent voters, of whom enough must return. This node cannot know whether they have passed their
// votes on while they were away from it. enough is 0 if the node does not know the voters, and members lists everybody absent.
func AwaitedVoters(members []string, enough int) string {
	if enough == 0 && len(members) > 1 {
		return "Messages become final when more members are back. Some or all of these are needed: " + List(members) + "."
	}
	return "Messages become final when " + Returned(members, enough) + unlessVotesMoved + "."
}

// PassedVotes explains that the order needs the votes of former members, which absent members may have taken over.
func PassedVotes(former, absent []string) string {
	return "The order needs the vote of a computer that is no longer in the room: " + List(former) + ". That vote may have passed to another member, " +
		"which will be known when " + Returned(absent, 0) + "."
}

// RemovedVoters explains that nothing becomes final without the votes of the given former members. A former member
// hands its vote over whenever it meets a member, so this node may not know of that yet.
func RemovedVoters(members []string) string {
	return "Nothing becomes final, because the order still needs the vote of a computer that is no longer in the room: " + List(members) +
		", unless a computer that is off has taken it over."
}

// waitingForAnswer names the members who must answer before messages become final.
func waitingForAnswer(w chat.Waiting) string {
	if w.Enough > 0 && w.Enough < len(w.Members) {
		return fmt.Sprintf("Messages become final after an answer from any %d of %s.", w.Enough, List(w.Members))
	}
	return "Messages become final after an answer from " + List(w.Members) + "."
}

// removed says who removed this device from the room, and how to come back.
func removed(w chat.Waiting) string {
	if w.Unlinked {
		return "You removed this device using another of your devices, so it gets no new messages. " +
			"To use this computer again, start with an empty data directory, and then link it or use a new invite."
	}
	if w.Removed {
		return "Your lost computer has removed this one, so it gets no new messages here. " +
			"A member of a group can continue it without the lost computer. Start any other conversation anew."
	}
	if len(w.Members) == 0 {
		return "You were removed from this room. To come back, ask an administrator for a new invite. " +
			"If none is left, ask a member to continue the room and to invite you."
	}
	who := List(w.Members)
	return who + " removed you from this room. To come back, ask " + who + " for a new invite."
}

// joinPending implements Waiting for a join that is still in progress.
func joinPending(w chat.Waiting) string {
	//exhaustive:ignore
	switch w.Reason {
	case chat.WaitAdmission:
		return "Asking a member to let this computer in."
	case chat.WaitInviters:
		if w.Removed {
			return "This room came from a computer that you have removed, and no member who knows its invite can be reached. " +
				"Ask a member for a new invite."
		}
		if len(w.Members) > 0 {
			return "This room comes from your other computer, " + List(w.Members) + "." +
				joiningContinues + "that computer, or a member that it has met since, can be reached."
		}
		if w.Recorded {
			return "Your request was received, and may still need an administrator's approval. No member has answered just now." +
				joiningContinues + "one does. If the computer that received it is gone, ask for a new invite."
		}
		return "None of the members in the invite can be reached." + joiningContinues + "one can" + unlessExpired
	case chat.WaitMember:
		return "The computers that answer are not in the room any more." +
			joiningContinues + "a member can be reached."
	case chat.WaitInvite:
		return "The members that answer do not know this invite yet, or your earlier request." +
			joiningContinues + "they do" + unlessExpired
	case chat.WaitOlder:
		return "The members that answer have an older Tertulia." + joiningContinues + "one of them updates it."
	case chat.WaitCreator:
		return "Only an administrator can let you in again: " + List(w.Members) + "." +
			joiningContinues + "one who knows of your removal lets you in."
	case chat.WaitApproval:
		return approval(w) + joiningContinues + "one lets you in."
	case chat.WaitMailbox:
		return "Your request waits at the room's mailbox." +
			joiningContinues + "a member comes online, or an administrator if you need approval or were removed."
	}
	return unknownReason(w)
}

// joinFailed implements Waiting for a join that was refused or has failed.
func joinFailed(w chat.Waiting) string {
	//exhaustive:ignore
	switch w.Reason {
	case chat.WaitExpired:
		return "The invite has expired." + askForInvite
	case chat.WaitRevoked:
		return "The invite was revoked." + askForInvite
	case chat.WaitUsedUp:
		return "The invite has no uses left." + askForInvite
	case chat.WaitUnknown:
		return "The members do not know this invite." + askForInvite
	case chat.WaitTooOften:
		return "This device left the room too often to come back."
	case chat.WaitGuestLimit:
		return "Each member can bring in at most 64 computers, and that limit is reached. " +
			"The room's creator has no such limit: ask the creator for an invite, and join while the creator is online."
	case chat.WaitFull:
		return "The room is full."
	case chat.WaitWrong:
		return "The computer that answered does not have this room." + askForInvite
	case chat.WaitNewer:
		return "This room needs a newer Tertulia. Update this one, then join again."
	case chat.WaitDeclined:
		return "An administrator did not let you in. " +
			"If they change their mind before your invite is revoked, you join automatically. " +
			"To ask again, you need a new invite."
	case chat.WaitDisk:
		return "The room could not be saved on the disk. Free some space, then join again."
	case chat.WaitLeft:
		return "You left this room after the restored backup was made. " +
			"What you have written since the restore is delivered only if you join with a new invite."
	}
	return unknownReason(w)
}

// unknownReason describes a reason that only a newer version of the program knows.
func unknownReason(w chat.Waiting) string {
	return "The room could not be joined (" + string(w.Reason) + ")." + askForInvite
}

// ForPrograms converts a result of [Waiting] or [RoomWaiting] to the wording that was released in JSON and in
// the API, which programs may compare.
func ForPrograms(waiting string) string {
	if rest, alone := strings.CutPrefix(waiting, "Nobody else is here."); alone {
		return "Nobody else is here yet." + rest
	}
	if waiting == nobodyOnline {
		return "Nobody else can be reached. Your messages are saved, and sent when somebody can."
	}
	return strings.Replace(waiting, unlessVotesMoved, "", 1)
}

// OldVoter explains that nothing becomes final because the voting rights still belong to earlier instances of
// the given members. If members is empty, it refers to this node.
func OldVoter(members []string) string {
	who := "This node"
	if len(members) > 0 {
		who = "The computer of " + List(members)
	}
	return who + " was restored or moved, or has downloaded the room anew. " +
		"Its earlier copy still has the vote on the order, so nothing becomes final."
}

// refusalRule explains why a request may not arrive. The sender cannot tell a refusal from a departure.
const refusalRule = "After a refusal, requests are ignored for a week."

// RoomWaiting is like [Waiting], but also uses the room's mailboxes and last message for a more precise text.
func RoomWaiting(r *chat.Room) string {
	if IsHeldByBlock(r) {
		return "Your last message, edit or deletion is not delivered while the block lasts. " + Waiting(r.ID, r.Waiting)
	}
	if MayFollowAfterRemoval(r) {
		return "This computer was removed here, but may take part in the room that continues this one."
	}
	hasEnded := r.Waiting.Reason == chat.WaitRemoved || r.Waiting.Reason == chat.WaitOver
	if hasEnded && isUnconfirmed(r.Last) {
		return "Your last message may not have arrived. " + Waiting(r.ID, r.Waiting)
	}
	if r.Waiting.Reason == chat.WaitNobody && IsLeftOut(r) {
		return LeftOut
	}
	if r.Waiting.Reason != chat.WaitConsent {
		return Waiting(r.ID, r.Waiting)
	}
	var names []string
	anyMailboxOnline := false
	for _, b := range r.Mailboxes {
		name := b.Name
		if b.Keeper != "" {
			name = "on " + b.Keeper + "'s computer"
		}
		names = append(names, name)
		anyMailboxOnline = anyMailboxOnline || b.Online
	}
	text := List(r.Waiting.Members) + " has not accepted yet. "
	hasMessage := r.Last != nil && r.Last.Kind.Said()
	switch {
	case hasMessage && r.Last.Received > 1:
		return text + "Your last message has been delivered."
	case hasMessage && r.Last.File != nil && r.Online > 1:
		return text + "Your file is downloaded after that."
	case r.Waiting.Removed && !hasMessage:
		return text + "You no longer share a room, so your request may never arrive."
	case r.Waiting.Removed:
		return text + "You no longer share a room, so your last message may never arrive."
	case len(names) == 0 && hasMessage && r.Online > 1:
		return text + "Your last message has not been delivered, although you are both online. " +
			"They may not take requests from you, or may have deleted every room that you shared. " +
			"If a request from another computer of yours has arrived first, that one must be accepted. " + refusalRule
	case len(names) == 0:
		return text + "Your messages are saved, and sent when you are both online, " +
			"or through a mailbox if one of you has one. " + refusalRule
	case hasMessage && r.Last.Mailed:
		return text + "Your messages wait at the mailbox " + List(names) + "."
	case hasMessage:
		return text + "Your last message is saved, and has not reached the mailbox " + List(names) + " yet."
	case r.Online > 1:
		return text + "You are both online."
	case !anyMailboxOnline:
		return text + "What you write goes to the mailbox " + List(names) + " once it can be reached."
	}
	return text + "What you write goes to the mailbox " + List(names) + "."
}

// LeftOut explains why the messages of a computer that [IsLeftOut] may never be delivered.
const LeftOut = "Members who have followed the offer get no messages from this computer. Ask one of them for an invite to the new room."

// IsLeftOut reports whether r has offers to continue it, and this computer can follow none of them.
func IsLeftOut(r *chat.Room) bool {
	mayFollow := func(o chat.Offer) bool { return o.Included || o.FollowOn != "" }
	return len(r.Offers) > 0 && len(r.Continues) == 0 && !slices.ContainsFunc(r.Offers, mayFollow)
}

// MayFollowAfterRemoval reports whether this computer was removed from r, and an offer includes it all the same.
func MayFollowAfterRemoval(r *chat.Room) bool {
	isIncluded := slices.ContainsFunc(r.Offers, func(o chat.Offer) bool { return o.Included })
	return r.Waiting.Reason == chat.WaitRemoved && isIncluded && len(r.Continues) == 0
}

// IsHeldByBlock reports whether the user has blocked the other person of r, who lacks a message, a file or a change of the user.
func IsHeldByBlock(r *chat.Room) bool {
	isLacking := r.UndeliveredChange || r.UndeliveredFiles > 0 || isUnconfirmed(r.Last)
	return r.Waiting.Reason == chat.WaitBlocked && !r.Waiting.Removed && isLacking
}

// isUnconfirmed reports whether m, which may be nil, is a message of the user that no other member or mailbox is known to have.
func isUnconfirmed(m *chat.Message) bool {
	if m == nil || !m.Mine || !m.Kind.Said() {
		return false
	}
	return m.Received <= 1 && !m.Mailed
}

// RanOut says that the requests of some newcomers have ended because another admission has used up their invite.
func RanOut(names []string) string {
	return "Not let in, because the invite is used up: " + List(names) + ". Send them a new invite."
}

// direct implements Waiting for the reasons specific to direct conversations.
func direct(room string, w chat.Waiting) string {
	other := List(w.Members)
	//exhaustive:ignore
	switch w.Reason {
	case chat.WaitRequest:
		return Request(room, other)
	case chat.WaitConsent:
		return other + " has not accepted yet. " +
			"Your messages are saved, and sent when you are both online, or through a mailbox if you have one. " + refusalRule
	case chat.WaitBlocked:
		return "You have blocked " + other + ". To end that: tertulia members unblock PERSON"
	}
	if w.Removed {
		return "This conversation has ended, because only the lost computer of " + other + " was left in it. " +
			"To begin another: tertulia rooms direct MEMBER"
	}
	return other + " has refused or left this conversation. " + refusalRule +
		" To begin another: tertulia rooms direct MEMBER"
}

// Request announces a request for a direct conversation, and explains how to answer it. room is the
// conversation's id.
func Request(room, name string) string {
	return fmt.Sprintf("%s would like to write with you. "+
		"Answer with `tertulia rooms accept %.12s` or `tertulia rooms refuse %.12[2]s`.",
		strconv.Quote(name), room)
}

// approval names the administrators who can admit the user, and says if they are unreachable.
func approval(w chat.Waiting) string {
	switch {
	case len(w.Members) == 0:
		return "An administrator must let you in."
	case !w.Away:
		return "An administrator must let you in: " + List(w.Members) + "."
	case len(w.Members) == 1:
		return "An administrator must let you in: " + w.Members[0] + ", who is away now."
	}
	return "An administrator must let you in, and none can be reached now: " + List(w.Members) + "."
}

// List joins names for a sentence. It names the first three and counts the others.
func List(names []string) string {
	const most = 3
	if len(names) > most {
		return strings.Join(names[:most], ", ") + fmt.Sprintf(" and %d more", len(names)-most)
	}
	return listAll(names)
}

// listAll is like List, but omits nobody.
func listAll(names []string) string {
	switch len(names) {
	case 0:
		return "others"
	case 1:
		return names[0]
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}

// Returned returns a clause such as "A or B is back". enough is the number of members required, or 0 for all.
func Returned(names []string, enough int) string {
	const most = 3 // names listed if any one member is enough
	switch {
	case len(names) == 1:
		return names[0] + " is back"
	case enough == 1 && len(names) > 1:
		names = names[:min(len(names), most)]
		return strings.Join(names[:len(names)-1], ", ") + " or " + names[len(names)-1] + " is back"
	case enough > 1 && enough < len(names):
		return fmt.Sprintf("%d of %s are back", enough, List(names))
	}
	return List(names) + " are back"
}

// Split describes [chat.WaitSplit].
const Split = "The members do not all have the same final order. That can happen after a backup was restored, or until a recovery has reached everybody."
