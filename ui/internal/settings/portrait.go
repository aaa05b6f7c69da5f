package settings

import (
	"cmp"
	"context"
	"os"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat/picture"
	"tertulia/internal/file/userfile"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
)

// PortraitSetting returns a row that chooses the user's profile picture, with the picture and a button that removes it.
// Errors are shown in notice.
func (d *Dialogs) PortraitSetting(notice *kit.Notice) fyne.CanvasObject {
	node, name := d.Node, d.Shown.View.Username
	var remove *kit.Button
	set := func(path string) {
		d.Calls.Do(func(ctx context.Context) error {
			jpeg, err := portraitFrom(path)
			if err != nil {
				return err
			}
			return node.SetPortrait(ctx, name, jpeg)
		}, func(err error) {
			switch {
			case pictures.IsNoPicture(err):
				notice.Info(kit.Tr(phrase.BadPicture), kit.Tr(phrase.PortraitHint))
			case err != nil:
				notice.Fail(sheets.ReadError(err))
			default:
				notice.Hide()
				kit.SetEnabled(remove, path != "")
			}
		})
	}
	remove = kit.NewIconButton(kit.Tr(phrase.Remove), theme.DeleteIcon(), func() { set("") })
	kit.SetEnabled(remove, pictures.Portraits.Own() != "")
	shown := &kit.Paint{Min: fyne.NewSquareSize(kit.SizeAvatar), Place: func(size fyne.Size) []fyne.CanvasObject {
		p := cmp.Or(pictures.Portraits.Of(pictures.Portraits.Own(), kit.SizeAvatar), canvas.NewImageFromResource(theme.NewDisabledResource(theme.AccountIcon())))
		return []fyne.CanvasObject{kit.Put(p, 0, (size.Height-kit.SizeAvatar)/2, kit.SizeAvatar, kit.SizeAvatar)}
	}}
	shown.ExtendBaseWidget(shown)
	row := kit.NewRow(kit.RowWords{Icon: theme.MediaPhotoIcon(), Title: kit.Tr(phrase.Portrait)}, func() { kit.AskFile(d.Win, set) })
	return container.NewBorder(nil, nil, nil, container.NewHBox(shown, remove), row)
}

// portraitFrom converts an image file into a profile picture. It returns nil for an empty path.
func portraitFrom(path string) ([]byte, error) {
	if path == "" {
		return nil, nil
	}
	if err := userfile.NoFolder(path); err != nil {
		return nil, err
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return picture.Portrait(file)
}
