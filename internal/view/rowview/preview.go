package rowview

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
)

// RoomPreview returns the line below a room's name in the list: an author, if any, and a text.
func RoomPreview(lang locale.Language, r *chat.Room) (who, text string, tone roomtext.Tone) {
	typing := roomtext.TypingText(lang, r.Typing)
	switch {
	case r.State == chat.Joining, r.State == chat.Archived:
		return "", roomtext.RoomState(lang, r), roomtext.ToneWaiting
	case r.Waiting.Reason == chat.WaitRequest:
		return "", roomtext.RoomState(lang, r), roomtext.ToneNews
	case roomtext.DirectClosed(r), r.Private() && r.Last == nil:
		return "", roomtext.RoomState(lang, r), roomtext.TonePlain
	case !roomtext.MayWrite(r):
		return "", roomtext.RoomState(lang, r), roomtext.ToneError
	case len(r.Newcomers) > 0:
		return "", roomtext.NewcomerText(lang, &r.Newcomers[0]), roomtext.ToneNews
	case len(r.Claims) > 0:
		return "", roster.ClaimText(lang, &r.Claims[0]), roomtext.ToneNews
	case typing != "":
		return "", typing, roomtext.ToneNews
	case r.Last == nil:
		return "", lang.Members(r.Members + r.Phones), roomtext.TonePlain
	}
	who, text = Preview(lang, r.Last)
	if r.Kind == chat.Notes || r.Kind == chat.Direct && r.Last.SenderID == r.With.ID {
		who = ""
	}
	return who, text, roomtext.TonePlain
}

// LastDelivery returns the delivery status of a room's last message, if the user wrote it.
func LastDelivery(lang locale.Language, r *chat.Room) Delivery {
	endsWithMessage := r.Last != nil && IsChatMessage(r.Last) && !r.Last.Deleted()
	if !endsWithMessage || !roomtext.MayWrite(r) {
		return DeliveryNone
	}
	var row Row
	MessageRange{Lang: lang, Room: *r}.receipts(&row, r.Last)
	return row.Delivery
}
