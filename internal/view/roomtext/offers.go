package roomtext

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// OfferText says who offers to continue a room, and who is left out.
func OfferText(lang locale.Language, o *chat.Offer) string {
	if !o.Included && o.FollowOn != "" {
		return lang.Tr(phrase.OfferFollowOn, locale.Args{"Name": markup.VisibleLine(o.FollowOn)})
	}
	text := phrase.OfferWithout
	switch {
	case !o.Included && o.Relayed:
		text = phrase.RelayedExcludes
	case !o.Included:
		text = phrase.OfferExcludes
	case o.Relayed && len(o.LeftOut) == 0:
		text = phrase.RelayedToAll
	case o.Relayed:
		text = phrase.RelayedWithout
	case len(o.LeftOut) == 0:
		text = phrase.OfferToAll
	}
	text = lang.Tr(text, locale.Args{"Name": markup.VisibleLine(o.By), "Names": markup.VisibleLine(lang.AllNames(o.LeftOut))})
	if o.Included && !o.LostSince.IsZero() {
		text += " " + lang.Tr(phrase.OfferLostSince, locale.Args{"Time": lang.FullTime(o.LostSince)})
	}
	if o.Included && len(o.Removed) > 0 {
		text += " " + lang.Tr(phrase.OfferHasRemoved, locale.Args{"Names": markup.VisibleLine(lang.AllNames(o.Removed))})
	}
	if o.Included && len(o.Unlinks) > 0 {
		text += " " + lang.Tr(phrase.OfferUnlinks, locale.Args{"Names": markup.VisibleLine(lang.AllNames(o.Unlinks))})
	}
	if o.Disputed {
		text += " " + lang.Tr(phrase.OfferDisputed)
	}
	return text
}
