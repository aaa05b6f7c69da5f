package ui

import (
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// showOffers shows the offers to continue a room in the advice bar, and reports whether it does. Offers that the user has closed
// stay in the room's menu.
func (w *Window) showOffers(room *chat.Room) bool {
	heard := w.viewState.dismissed[room.ID]
	var texts, ids []string
	hasNews := false
	for i := range room.Offers {
		o := &room.Offers[i]
		texts = append(texts, roomtext.OfferText(kit.Lang(), o))
		ids = append(ids, o.Successor)
		hasNews = hasNews || !strings.Contains(heard.offers, o.Successor)
	}
	if !hasNews {
		return false
	}
	id := room.ID
	heard.offers = strings.Join(ids, " ")
	advice := kit.Advice{Text: strings.Join(texts, " "), Heard: func() { w.viewState.dismissed[id] = heard }}
	label, follow := phrase.OffersChoose, w.dialogs.Actions().Offers(room)
	if len(room.Offers) == 1 {
		label, follow = phrase.OfferFollow, w.dialogs.Actions().FollowOffer(room, &room.Offers[0])
	}
	if follow.Offered() {
		advice.Action = kit.Tr(label)
		advice.Do = func() { w.dialogs.Do(follow) }
	}
	w.viewState.advice = advice.Text
	w.notice.Advice.Set(advice)
	return true
}
