package roomtext

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// AsksInternet reports whether the question about the search in other networks belongs above the room r.
func AsksInternet(v *chat.View, r *chat.Room) bool { return v.SuggestInternet && r.CutOff() }

// LinkReachText says from where an invite or a link code works, and how to widen that. It is "" if that is unknown.
func LinkReachText(lang locale.Language, r chat.LinkReach) string {
	switch r.Scope {
	case chat.ScopeAnywhere:
		return lang.Tr(phrase.WorksAnywhere)
	case chat.ScopeComputer:
		return lang.Tr(phrase.WorksOnComputer)
	case "":
		return ""
	case chat.ScopeSearch, chat.ScopeNetwork:
	}
	switch r.Internet {
	case chat.InternetStarting:
		return lang.Tr(phrase.WorksChecking)
	case chat.InternetReady:
		return lang.Tr(phrase.WorksBySearch)
	case chat.InternetOff:
		return sentences(lang, phrase.WorksHere, phrase.RemedyBoth)
	case chat.InternetBlocked:
		return sentences(lang, phrase.WorksHere, phrase.BarrierBlocked, phrase.RemedyMoveHere)
	case chat.InternetRandomPorts:
		if r.ViaKeeper {
			return lang.Tr(phrase.WorksBySearch)
		}
		return sentences(lang, phrase.WorksBySearch, phrase.WorksNotOnHotspot)
	case chat.InternetUnasked: // the question follows
	}
	return lang.Tr(phrase.WorksHere)
}

// OwnReachText returns the sentences that tell the user whether computers in other homes can connect to this one. If they cannot,
// the last sentence gives advice.
func OwnReachText(lang locale.Language, r chat.LinkReach) string {
	switch {
	case r.Scope == chat.ScopeAnywhere:
		return lang.Tr(phrase.ReachedFromHomes)
	case r.Scope == chat.ScopeSearch && r.Internet == chat.InternetStarting:
		return lang.Tr(phrase.ReachedChecking)
	case r.Scope == chat.ScopeSearch && r.Internet == chat.InternetRandomPorts:
		return sentences(lang, phrase.ReachedBySearch, phrase.ReachedNotByHotspot)
	case r.Scope == chat.ScopeSearch:
		return lang.Tr(phrase.ReachedBySearch)
	case r.Internet.IsOff():
		return sentences(lang, phrase.ReachedOnlyHere, phrase.RemedyHere)
	}
	return sentences(lang, phrase.ReachedOnlyHere, phrase.BarrierBlocked)
}

// ElsewhereAdvice returns the sentences to append to a text about absent members, if this side would not reach them in
// other networks. The result is "" or starts with a space.
func ElsewhereAdvice(lang locale.Language, state chat.InternetState) string {
	switch state {
	case chat.InternetOff:
		return " " + lang.Tr(phrase.RemedyBoth)
	case chat.InternetBlocked:
		return " " + sentences(lang, phrase.BarrierBlocked, phrase.RemedyMoveHere)
	case chat.InternetRandomPorts:
		return " " + lang.Tr(phrase.RandomPortsDetails)
	case chat.InternetUnasked, chat.InternetStarting, chat.InternetReady:
	}
	return ""
}

// outOfReachText says who is out of reach, why, and what helps. isKeeper says that this computer keeps the room going.
func outOfReachText(lang locale.Language, w chat.Warning, isKeeper bool) string {
	detour := " " + detourText(lang, w, isKeeper)
	who := WhoIsOutOfReach(lang, w) + " "
	if len(w.Members) > 0 {
		who += lang.Tr(phrase.ApartMayHaveQuit) + " "
	}
	switch w.Barrier {
	case chat.BarrierLocalLink, chat.BarrierSearchOff:
		return searchOffText(lang, w, phrase.RemedyHere)
	case chat.BarrierInviterOff:
		return who + sentences(lang, phrase.BarrierElsewhere, phrase.BarrierOnlyOff, phrase.RemedyInviter)
	case chat.BarrierBlocked:
		return who + sentences(lang, phrase.BarrierBlocked, phrase.RemedyMoveHere) + detour
	case chat.BarrierRandomHere:
		return who + sentences(lang, phrase.BarrierRandomHere, phrase.RemedyWiFiHere) + detour
	case chat.BarrierRandomThere:
		return who + sentences(lang, phrase.BarrierRandomThere, phrase.RemedyWiFiThere) + detour
	case chat.BarrierNotFound:
		return who + sentences(lang, phrase.BarrierNotFound, phrase.RemedyWait)
	case chat.BarrierRouters:
	}
	return who + sentences(lang, phrase.BarrierRouters, phrase.RemedyMoveHere) + detour
}

// detourText says how a third computer can connect the people whom w reports as unreachable.
func detourText(lang locale.Language, w chat.Warning, isKeeper bool) string {
	areMembers := len(w.Members) > 0
	switch {
	case isKeeper:
		return lang.Tr(phrase.RemedyAtKeeper)
	case areMembers && w.HasKeeper:
		return lang.Tr(phrase.RemedyKeeperOn)
	case areMembers:
		return lang.Tr(phrase.RemedyDetour)
	case w.HasKeeper:
		return sentences(lang, phrase.RemedyKeeperOn, phrase.RemedyApproval)
	}
	return sentences(lang, phrase.RemedyNewInvite, phrase.RemedyApproval)
}

// searchIsOff reports whether w is due to this node not searching other networks.
func searchIsOff(w chat.Warning) bool {
	return w.Barrier == chat.BarrierLocalLink || w.Barrier == chat.BarrierSearchOff
}

// searchOffText describes a warning for which searchIsOff holds. The phrase remedy says where to turn the search on.
func searchOffText(lang locale.Language, w chat.Warning, remedy string) string {
	text := []string{phrase.BarrierElsewhere}
	if w.RoomID != "" {
		text = append(text, phrase.BarrierOnlyOff)
	}
	if w.Barrier == chat.BarrierLocalLink {
		text = append(text, phrase.BarrierLocalLink, remedy, phrase.RemedyAlsoThere)
	} else {
		text = append(text, remedy)
	}
	return WhoIsOutOfReach(lang, w) + " " + sentences(lang, text...)
}

// WhoIsOutOfReach returns the sentence that names the people whom a warning reports as unreachable.
func WhoIsOutOfReach(lang locale.Language, w chat.Warning) string {
	if w.RoomID != "" {
		return lang.Tr(phrase.ApartInviter)
	}
	return lang.Tr(causeTexts[w.Kind], locale.Args{"Names": lang.Names(w.Members)})
}

// outOfReachBanner describes the members or guests of the room r who are out of reach.
func outOfReachBanner(lang locale.Language, v *chat.View, r *chat.Room) string {
	i := slices.IndexFunc(v.Warnings, func(w chat.Warning) bool { return slices.Contains(w.Affects, r.ID) })
	if i < 0 {
		return ""
	}
	return outOfReachText(lang, v.Warnings[i], r.KeptHere)
}

// sentences translates phrases, and joins them with spaces.
func sentences(lang locale.Language, phrases ...string) string {
	translated := make([]string, len(phrases))
	for i, p := range phrases {
		translated[i] = lang.Tr(p)
	}
	return strings.Join(translated, " ")
}
