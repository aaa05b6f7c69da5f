package roomtext

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// OfferText says who offers to continue a room, and who is left out.
func OfferText(lang locale.Language, o *chat.Offer) string {
	text := phrase.OfferWithout
	switch {
	case !o.Included:
		text = phrase.OfferExcludes
	case o.Relayed && len(o.LeftOut) == 0:
		text = phrase.RelayedToAll
	case o.Relayed:
		text = phrase.RelayedWithout
	case len(o.LeftOut) == 0:
		text = phrase.OfferToAll
	}
	text = lang.Tr(text, locale.Args{"Name": markup.VisibleLine(o.By), "Names": markup.VisibleLine(lang.Names(o.LeftOut))})
	if o.Included && !o.LostSince.IsZero() {
		text += " " + lang.Tr(phrase.OfferLostSince, locale.Args{"Time": lang.FullTime(o.LostSince)})
	}
	if o.Included && len(o.Removed) > 0 {
		text += " " + lang.Tr(phrase.OfferHasRemoved, locale.Args{"Names": markup.VisibleLine(lang.Names(o.Removed))})
	}
	return text
}
