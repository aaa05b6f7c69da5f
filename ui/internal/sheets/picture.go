package sheets

import (
	"context"
	"os"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat/picture"
	"tertulia/internal/file/userfile"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// PictureRow returns a row that chooses the picture of a person, and passes it to save as a JPEG. While there is a
// picture, the row shows it, with a button that removes it. id returns the picture's owner if that has one.
// Errors are shown in notice.
func (d *Host) PictureRow(
	title string,
	id func() string,
	notice *kit.Notice,
	save func(ctx context.Context, jpeg []byte) error,
) fyne.CanvasObject {
	var end, root *fyne.Container
	set := func(path string) {
		d.Calls.Do(func(ctx context.Context) error {
			jpeg, err := portraitFrom(path)
			if err != nil {
				return err
			}
			return save(ctx, jpeg)
		}, func(err error) {
			switch {
			case pictures.IsNoPicture(err):
				notice.Info(kit.Tr(phrase.BadPicture), kit.Tr(phrase.PortraitHint))
			case err != nil:
				notice.Fail(ReadError(err))
			default:
				notice.Hide()
				kit.SetVisible(end, path != "")
				root.Refresh()
			}
		})
	}
	shown := &kit.Paint{Min: fyne.NewSquareSize(kit.SizeAvatar), Place: func(size fyne.Size) []fyne.CanvasObject {
		if p := pictures.Portraits.Of(id(), kit.SizeAvatar); p != nil {
			return []fyne.CanvasObject{kit.Put(p, 0, (size.Height-kit.SizeAvatar)/2, kit.SizeAvatar, kit.SizeAvatar)}
		}
		return nil
	}}
	shown.ExtendBaseWidget(shown)
	end = container.NewHBox(shown, kit.NewIconButton(kit.Tr(phrase.Remove), theme.DeleteIcon(), func() { set("") }))
	kit.SetVisible(end, pictures.Portraits.Has(id()))
	root = container.NewBorder(nil, nil, nil, end, kit.NewRow(kit.RowWords{
		Icon:  theme.MediaPhotoIcon(),
		Title: title,
	}, func() {
		d.ChoosePicture(set)
	}))
	return root
}

// portraitFrom converts an image file into a profile picture. It returns nil for an empty path.
func portraitFrom(path string) ([]byte, error) {
	if path == "" {
		return nil, nil
	}
	file, err := openFile(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return picture.Portrait(file)
}

// openFile opens a file that the user has chosen, and refuses a folder.
func openFile(path string) (*os.File, error) {
	if err := userfile.NoFolder(path); err != nil {
		return nil, err
	}
	return os.Open(path)
}
