package ui

import (
	"slices"
	"strconv"

	"tertulia/chat"
)

// causeText says why messages do not arrive or do not get their place, and what to do. It tells of the room with
// an id or, for "", of the node. It is "" if no cause is known.
func causeText(warnings []chat.Warning, room string) string {
	w := causeOf(warnings, room)
	if w.Kind == "" {
		return ""
	}
	text := causeTexts[w.Kind]
	switch {
	case len(w.Members) == 0 && text == textFirewall:
		text = textFirewallInviter
	case len(w.Members) == 0 && text == textStalled:
		text = textStalledHere
	}
	return tr(text, args{"Names": textOfNames(w.Members), "Port": strconv.Itoa(w.Port), "Own": strconv.Itoa(w.OwnPort), "File": visibleLine(w.File)})
}

// causeOf returns the warning that causeText tells of, or the zero one.
func causeOf(warnings []chat.Warning, room string) chat.Warning {
	i := slices.IndexFunc(warnings, func(w chat.Warning) bool { return w.RoomID == room && causeTexts[w.Kind] != "" })
	if i < 0 {
		return chat.Warning{}
	}
	return warnings[i]
}

// causeHeadlines stand above causeTexts when nobody is reached.
var causeHeadlines = map[chat.WarningKind]string{
	chat.WarnFirewall: textFirewallHead,
	chat.WarnTooOld:   textVersionHead,
	chat.WarnTooNew:   textVersionHead,
}

var causeTexts = map[chat.WarningKind]string{
	chat.WarnNoNetwork: textNoNetwork,
	chat.WarnFirewall:  textFirewall,
	chat.WarnTooOld:    textTooOld,
	chat.WarnTooNew:    textTooNew,
	chat.WarnStalled:   textStalled,
	chat.WarnUpload:    textUpload,
}

// roomTexts returns the text of the banner above a room, and the one that stands in place of the composer. A known
// cause replaces the texts that say that the others are away.
func roomTexts(v *chat.View, r *chat.Room) (banner, closed string) {
	banner, closed = waitingText(r), closedText(r)
	cause := causeText(v.Warnings, r.ID)
	offline := slices.ContainsFunc(v.Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork })
	asking := r.Waiting.Reason == chat.WaitInviters || r.Waiting.Reason == chat.WaitAdmission
	switch {
	case asking && offline:
		closed = tr(textNoNetworkJoin)
	case asking && cause != "":
		closed = cause
	case offline && banner == tr(textWaitNobody):
		banner = tr(textNoNetworkWait)
	case banner == "":
		banner = cause
	}
	return banner, closed
}
