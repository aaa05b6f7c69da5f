package phones

import "tertulia/chat"

// ShowStep is ShowRoom as a step of inviting. back shows the step before.
func (d *Dialogs) ShowStep(room chat.Room, back func()) {
	d.ShowRoom(room)
	d.open.OfferBack(back)
}
