package settings

import (
	"context"

	"fyne.io/fyne/v2"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// PortraitSetting returns the row that chooses the user's profile picture. Errors are shown in notice.
func (d *Dialogs) PortraitSetting(notice *kit.Notice) fyne.CanvasObject {
	node, name := d.Node, d.Shown.View.Username
	title := kit.Tr(phrase.Portrait)
	return d.PictureRow(title, pictures.Portraits.Own, notice, func(ctx context.Context, jpeg []byte) error {
		return node.SetPortrait(ctx, name, jpeg)
	})
}
