package web

import (
	"context"

	"tertulia/internal/linkpreview"
	"tertulia/internal/view/rowview"
)

// startPreview answers the owner's call "preview" in the background, and cancels the previous one. Guests cannot make this
// call, because the site would see the address of a computer that is not theirs.
func (m *ownerMenus) startPreview(c *call) {
	if m.stopPreview != nil {
		m.stopPreview()
	}
	wanted, stop := context.WithCancel(m.ctx)
	m.stopPreview = stop
	a := answer{ID: c.ID}
	m.session.Do(func(context.Context) error {
		a.Preview, _ = linkpreview.Fetch(wanted, rowview.LinkToPreview(c.Text, "")) // a link without a preview is not worth a notice
		return nil
	}, func(error) { m.send(frame{Answer: &a}) })
}
