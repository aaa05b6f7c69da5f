package phrase

// Continuing a conversation in a successor.
const (
	ContinueRoom    = "Continue without a lost computer"
	ContinueWhy     = "If a computer that this conversation depends on is lost for good, any member can continue the conversation without it."
	ContinueAbout   = "You create a new conversation with the same name, settings and admins. The earlier messages stay above it. Each member decides whether to follow you. Invites and requests to join end."
	ContinueWithout = "Leave behind"
	ContinueNobody  = "Nobody"
	ContinueCodes   = "The codes for phones stay valid. Stop them if a computer that is left behind could know one."
	ContinueUnlinks = "A computer of your own that you leave behind is also removed from your devices."
	ContinueSubmit  = "Offer to continue"

	SpaceEarlier = "before it was continued"

	LostSince      = "Lost since"
	LostSinceHint  = "Date and time, such as {{.Time}}"
	LostSinceAbout = "Somebody else may have had the computer since that time. Its later messages are marked. Its later edits, votes, removals and changes of settings are undone, and whoever joined later through it or its invites is left out. A message that it has deleted may be gone for good. If you enter no time, everything until now counts as its owner's."

	ContinueNotice        = "I continue this conversation in a new one. If your Tertulia does not offer to follow, update it, or join with this link. It works only on the computers that I have included."
	ContinueNoticeWithout = "I continue this conversation in a new one, without {{.Names}}. If your Tertulia does not offer to follow, update it, or join with this link. It works only on the computers that I have included."

	OfferToAll      = "{{.Name}} offers to continue this conversation in a new one, with all members."
	OfferWithout    = "{{.Name}} offers to continue this conversation in a new one, without {{.Names}}."
	RelayedToAll    = "{{.Name}} has followed an offer to continue this conversation in a new one, with all members. The offer is from a computer that yours does not know yet."
	RelayedWithout  = "{{.Name}} has followed an offer to continue this conversation in a new one, without {{.Names}}. The offer is from a computer that yours does not know yet."
	OfferHasRemoved = "It includes {{.Names}}, who had been removed since then."
	OfferLostSince  = "The lost computer is not trusted from {{.Time}} on."
	OfferDisputed   = "Careful: it comes from a computer that another offer leaves behind, and that may be in other hands."
	OfferUnlinks    = "Following also removes {{.Names}} from your devices."
	OfferExcludes   = "{{.Name}} continues this conversation in a new one, without this computer. To take part, ask for an invite."
	OfferFollowOn   = "There is an offer to continue this conversation in a new one. Follow it on your computer {{.Name}}, which brings this one along."
	RelayedExcludes = "{{.Name}} has followed an offer to continue this conversation in a new one, without this computer. To take part, ask for an invite."
	OffersTitle     = "Follow to the new conversation"
	OffersAbout     = "Follow only if you agree with who is left out. The member who offers becomes the creator of the new conversation."
	OffersChoose    = "Choose"
	OfferFollow     = "Follow"
	OfferFollowTo   = "Follow {{.Name}}"

	LeftBehindMessage = "Message from a computer that was removed or left behind"
	WaitLeftOut       = "The members who have moved to the new conversation get no messages from this computer. Ask one of them for an invite."
	RemovedByThief    = "Your lost computer has removed this one here. To come back, ask a member to continue the conversation without the lost computer."
	EndedByThief      = "Your lost computer has removed this one from this conversation. You can still read it, and start a new one."
	OverAfterTheft    = "This conversation has ended, because only the lost computer of {{.Names}} was left in it. A new one reaches their other computer."
	LeftBehindShort   = "Careful: may reach a lost computer"
	LeftBehindDirect  = "Careful: one of your groups has gone on without the computer of {{.Names}}. If that computer is lost, whoever has it can read and write here. In a direct conversation, only blocking keeps your undelivered messages from it."
	MissedSettings    = "Some of the earlier changes of the name, settings or admins came too late for the offer to continue this conversation. They do not apply here, unless an admin repeats them."
	RemovedCreator    = "Careful: a removed computer of {{.Names}} has changed members or settings. The changes stand, because it had created this conversation. If somebody else has that computer, undo them: choose “Continue without a lost computer” under Conversation info → Advanced, and tick “Nobody”."
	MissedMembers     = "The offer to continue this conversation did not know {{.Names}}, who had joined the earlier one. If they belong here, send them an invite."
	LostMailbox       = "The lost computer has removed the mailbox {{.Names}} from the earlier conversation, so it may not store this one. Add it again with its link. Members who have yet to follow get the offer only from a member who has."
	LeftOutGuests     = "The offer to continue this conversation also leaves out {{.Names}}, who joined through the lost computer after its loss. If you are sure that a computer belongs to one of you, send its owner an invite."
	LeaveReturns      = "If nobody else has followed to it yet, you return to the earlier conversation instead, and an offer of yours is withdrawn."
	LeaveFollowing    = "You stop following, and return to the earlier conversation."

	InviteSuccessor = "New members can read the messages since the conversation was continued, and on a phone also the earlier ones."
	WaitFollower    = "You can write here as soon as your computer meets somebody who has already followed to the new conversation. To return to the earlier one instead, leave this conversation."
	CardEarlier     = "This was still open when the conversation was continued, and can no longer be used."
	ExportParts     = "The earlier parts of the conversation have signatures of their own, and are in files beside this one."
)
