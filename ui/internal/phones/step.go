package phones

import "tertulia/chat"

// ShowStep is like ShowRoom, with a Back button that calls back to return to the invite dialog.
func (d *Dialogs) ShowStep(room chat.Room, back func()) {
	d.ShowRoom(room)
	d.open.OfferBack(back)
}
