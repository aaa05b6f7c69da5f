package roomtext

import (
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// CauseText explains why messages are not being delivered or finalized, and what to do about it. room is a
// room id, or "" for node-wide problems. The result is "" if no cause is known.
func CauseText(lang locale.Language, warnings []chat.Warning, room string) string {
	w := CauseOf(warnings, room)
	if w.Kind == "" {
		return ""
	}
	if w.Barrier != "" {
		return outOfReachText(lang, w, false) // w is about a room that is being joined
	}
	text := causeTexts[w.Kind]
	switch {
	case len(w.Members) == 0 && text == phrase.Firewall:
		text = phrase.FirewallInviter
	case len(w.Members) == 0 && text == phrase.Stalled:
		text = phrase.StalledHere
	case len(w.Members) == 0 && text == phrase.OldVoter:
		text = phrase.OldVoterHere
	case w.Member && text == phrase.MailboxRestored:
		text = phrase.SettlerRestored
	case w.Member && text == phrase.MailboxFull:
		text = phrase.KeeperFull
	case w.OnlyFiles && text == phrase.MailboxFull:
		text = phrase.MailboxFullFiles
	}
	text = lang.Tr(text, locale.Args{
		"Names": lang.Names(w.Members),
		"Port":  strconv.Itoa(w.Port),
		"Own":   strconv.Itoa(w.OwnPort),
		"File":  markup.VisibleLine(w.File),
	})
	return text + repairAdvice(lang, w) + mailboxAdvice(lang, w)
}

// repairAdvice returns the advice to append to a warning about an old voter. It starts with a space.
func repairAdvice(lang locale.Language, w chat.Warning) string {
	switch {
	case w.Kind != chat.WarnOldVoter:
		return ""
	case w.Creator:
		return " " + lang.Tr(phrase.OldVoterRepair)
	}
	return " " + lang.Tr(phrase.OldVoterAsk)
}

// mailboxAdvice returns the advice to append to a mailbox warning. Each sentence starts with a space.
func mailboxAdvice(lang locale.Language, w chat.Warning) (text string) {
	switch {
	case w.Kind == chat.WarnMailboxAway && !w.Member:
		return " " + lang.Tr(phrase.MailboxMayHaveMoved)
	case w.Kind != chat.WarnMailboxFull || w.Member:
		return ""
	case w.Enough > 0:
		text = " " + lang.Tr(phrase.MailboxFullStops)
	}
	switch w.Shortage {
	case chat.ShortOfDisk:
		return text + " " + lang.Tr(phrase.MailboxFullDisk)
	case chat.ShortOfQuota:
		return text + " " + lang.Tr(phrase.MailboxFullQuota)
	case chat.ShortOfFiles:
	}
	return text + " " + lang.Tr(phrase.MailboxFullAsk)
}

// CauseOf returns the warning that CauseText describes, or the zero Warning.
func CauseOf(warnings []chat.Warning, room string) chat.Warning {
	i := slices.IndexFunc(warnings, func(w chat.Warning) bool { return w.RoomID == room && causeTexts[w.Kind] != "" })
	if i < 0 {
		return chat.Warning{}
	}
	return warnings[i]
}

// CauseHeadlines holds the headlines shown above a [CauseText] when no member is reachable.
var CauseHeadlines = map[chat.WarningKind]string{
	chat.WarnFirewall: phrase.FirewallHead,
	chat.WarnTooOld:   phrase.VersionHead,
	chat.WarnTooNew:   phrase.VersionHead,
}

var causeTexts = map[chat.WarningKind]string{
	chat.WarnNoNetwork:  phrase.NoNetwork,
	chat.WarnFirewall:   phrase.Firewall,
	chat.WarnTooOld:     phrase.TooOld,
	chat.WarnTooNew:     phrase.TooNew,
	chat.WarnStalled:    phrase.Stalled,
	chat.WarnUpload:     phrase.Upload,
	chat.WarnOldVoter:   phrase.OldVoter,
	chat.WarnNoApproval: phrase.NoApproval,

	chat.WarnOutOfReach:      phrase.ApartMembers,
	chat.WarnGuestOutOfReach: phrase.ApartGuest,

	chat.WarnMailboxFull:    phrase.MailboxFull,
	chat.WarnMailboxAway:    phrase.MailboxAway,
	chat.WarnMailboxDropped: phrase.MailboxDropped,

	chat.WarnMailboxWaits:    phrase.MailboxWaits,
	chat.WarnMailboxRestored: phrase.MailboxRestored,
	chat.WarnRestored:        phrase.RestoredHere,
}

// uploadText asks the sender to stay online until the file of the warning w has been delivered in r.
func uploadText(lang locale.Language, w chat.Warning, r *chat.Room) string {
	text, voice := phrase.Upload, phrase.UploadVoice
	switch {
	case slices.ContainsFunc(r.Mailboxes, func(b chat.Mailbox) bool { return b.Online && b.Full == "" }):
		text, voice = phrase.MailboxUpload, phrase.UploadVoiceMailbox
	case r.Waiting.Reason == chat.WaitConsent && r.With.Name != "":
		text, voice = phrase.UploadUnaccepted, phrase.UploadUnaccepted
	case r.Kind == chat.Direct && r.With.Name != "":
		text, voice = phrase.UploadDirect, phrase.UploadVoiceDirect
	}
	if w.Time > 0 { // only a voice message has a duration
		text = voice
	}
	return lang.Tr(text, locale.Args{"File": markup.VisibleLine(w.File), "Name": markup.VisibleLine(r.With.Name)})
}

// RoomTexts returns the banner shown above a room and the text that replaces the composer. Only a fault causes a
// banner. If the cause of a delayed join is known, it replaces the generic text about the inviter.
func RoomTexts(lang locale.Language, v *chat.View, r *chat.Room) (banner, closed string) {
	banner, closed = WaitingText(lang, r), ClosedText(lang, r)
	warnings := v.Warnings
	if uploadWaits(r) { // the subtitle says so
		isUpload := func(w chat.Warning) bool { return w.Kind == chat.WarnUpload }
		warnings = slices.DeleteFunc(slices.Clone(warnings), isUpload)
	}
	cause := CauseText(lang, warnings, r.ID)
	w := CauseOf(warnings, r.ID)
	switch {
	case w.Kind == chat.WarnUpload:
		cause = uploadText(lang, w, r)
	case searchIsOff(w) && AsksInternet(v, r):
		cause = searchOffText(lang, w, phrase.RemedyAbove)
	}
	offline := slices.ContainsFunc(warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork })
	asking := r.Waiting.SeeksInviter()
	undelivered := awaitsDelivery(r)
	mailboxFails := undelivered && len(r.Mailboxes) > 0 && r.Waiting.Reason != chat.WaitConsent
	apart := outOfReachBanner(lang, v, r)
	switch {
	case asking && offline:
		closed = lang.Tr(phrase.NoNetworkJoin)
	case awaitsLinkedDevice(r) && searchIsOff(w): // that computer is usually just off
	case asking && cause != "":
		closed = cause
	case banner != "":
	case undelivered && isRequestToStranger(r):
		banner = DeliveryText(lang, r)
	case undelivered && offline:
		banner = lang.Tr(phrase.NoNetworkWait)
	case mailboxFails && w.Kind != chat.WarnMailboxDropped:
		banner = strings.TrimSpace(apart + "\n" + mailboxFailureText(lang, r))
	case w.Kind == chat.WarnMailboxAway: // the absent voter may also be the only relay between the members
		banner = strings.TrimSpace(apart + "\n" + cause)
	case cause != "":
		banner = cause
	case apart != "":
		banner = apart
	case undelivered && v.Internet == chat.InternetBlocked:
		banner = sentences(lang, phrase.BarrierBlocked, phrase.RemedyMoveHere)
	}
	if slices.ContainsFunc(warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnTwin }) {
		banner = strings.TrimSpace(lang.Tr(phrase.Twin) + "\n" + banner)
	}
	if r.VisibleHere && r.Settings.NearbyUntil == 0 && MayWrite(r) { // a program or an earlier version has turned that on
		banner = strings.TrimSpace(banner + "\n" + lang.Tr(phrase.VisibleWithoutEnd))
	}
	return withLostMessages(lang, withConflicts(lang, banner, v.Warnings, r), v.Warnings, r.ID), closed
}

var conflictPhrases = map[chat.WarningKind]string{
	chat.WarnStray:          phrase.StrayJoined,
	chat.WarnReinstated:     phrase.Reinstated,
	chat.WarnRemovedAgain:   phrase.RemovedAgain,
	chat.WarnUninvited:      phrase.Uninvited,
	chat.WarnVoidAdmission:  phrase.VoidAdmission,
	chat.WarnLateRefusal:    phrase.LateRefusal,
	chat.WarnLeftBehind:     phrase.LeftBehindDirect,
	chat.WarnMissedSettings: phrase.MissedSettings,
	chat.WarnMissedMembers:  phrase.MissedMembers,
	chat.WarnLostMailbox:    phrase.LostMailbox,
	chat.WarnLeftOutGuests:  phrase.LeftOutGuests,
	chat.WarnRemovedCreator: phrase.RemovedCreator,
	chat.WarnInviteEnded:    phrase.InviteEnded,
	chat.WarnReordered:      phrase.Reordered,
}

// conflictsOfAll lists the conflicts that every member is shown.
var conflictsOfAll = []chat.WarningKind{
	chat.WarnStray,
	chat.WarnLateRefusal,
	chat.WarnLeftBehind,
	chat.WarnMissedSettings,
	chat.WarnRemovedCreator,
	chat.WarnReordered,
}

// Conflicts returns the lines of a room's banner that report conflicts between computers.
func Conflicts(lang locale.Language, warnings []chat.Warning, r *chat.Room) string {
	return strings.TrimPrefix(withConflicts(lang, "", warnings, r), "\n")
}

// withConflicts adds a line to the banner for each conflict between computers that affects the user, or that the user can resolve.
func withConflicts(lang locale.Language, banner string, warnings []chat.Warning, r *chat.Room) string {
	for _, w := range warnings {
		needsInvite := w.Kind == chat.WarnUninvited || w.Kind == chat.WarnInviteEnded || w.Kind == chat.WarnMissedMembers
		mayInvite := needsInvite && MayInvite(r)
		concernsAll := slices.Contains(conflictsOfAll, w.Kind)
		concernsUser := concernsAll || r.Admin || mayInvite
		if text := conflictPhrases[w.Kind]; text != "" && w.RoomID == r.ID && concernsUser {
			banner += "\n" + lang.Tr(text, locale.Args{"Names": markup.VisibleLine(lang.Names(w.Members))})
		}
	}
	return banner
}

var lossPhrases = map[chat.WarningKind]string{
	chat.WarnUndelivered:     phrase.PluralTimerLost,
	chat.WarnEditUndelivered: phrase.PluralTimerLateEdit,
}

// withLostMessages adds a line to a room's banner if disappearing messages were erased before their delivery. The
// line is added to any other text, so that no other fault hides the loss.
func withLostMessages(lang locale.Language, banner string, warnings []chat.Warning, room string) string {
	for _, w := range warnings {
		text, isLoss := lossPhrases[w.Kind]
		if !isLoss || w.RoomID != room {
			continue
		}
		banner += "\n" + lang.Plural(text, w.Count, locale.Args{
			"Count": lang.Number(uint64(max(w.Count, 0))),
			"Names": markup.VisibleLine(lang.Names(w.Members)),
		})
	}
	return strings.TrimPrefix(banner, "\n")
}
