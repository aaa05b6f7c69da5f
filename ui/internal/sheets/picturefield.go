package sheets

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"io"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// cropSourcePixels is the longest side at which a chosen picture is kept for cropping.
const cropSourcePixels = 6 * chat.MaxPortraitSide

// PictureField is the part of a form that chooses, crops or removes a round picture. It saves nothing itself.
type PictureField struct {
	Root *fyne.Container
	Crop *kit.Crop

	host      *Host
	sheet     *kit.Sheet
	zoom      *widget.Slider
	adjusting *fyne.Container // the slider and its explanation
	remove    *kit.Button
	isRemoved bool
}

// NewPictureField returns a field of the dialog s, which starts with the picture of the person or room id.
func (d *Host) NewPictureField(s *kit.Sheet, id, name string) *PictureField {
	f := &PictureField{host: d, sheet: s}
	f.Crop = kit.NewCrop(func(size float32) []fyne.CanvasObject {
		if f.isRemoved {
			return kit.RoomAvatar("", name, 0, 0, size)
		}
		return kit.RoomAvatar(id, name, 0, 0, size)
	})
	f.zoom = widget.NewSlider(1, kit.MaxCropZoom)
	f.zoom.Step = 0.1
	f.zoom.OnChanged = f.Crop.SetZoom
	f.adjusting = kit.Column(0, f.zoom, kit.Small(kit.Tr(phrase.CropHint)))
	f.adjusting.Hide()
	choose := kit.NewButton(kit.Tr(phrase.PictureChoose), theme.MediaPhotoIcon(), func() { d.ChoosePicture(f.Load) })
	f.remove = kit.NewIconButton(kit.Tr(phrase.Remove), theme.DeleteIcon(), func() { f.set(nil) })
	kit.SetVisible(f.remove, pictures.Portraits.Has(id))
	controls := kit.Column(2, container.NewHBox(choose, f.remove), f.adjusting)
	f.Root = container.NewBorder(nil, nil, kit.Padded(0, 0, 8, 8, container.NewCenter(f.Crop)), nil, controls)
	return f
}

// Load shows the picture in a file.
func (f *PictureField) Load(path string) {
	var chosen *image.RGBA
	f.host.Calls.Do(func(context.Context) (err error) {
		chosen, err = readPicture(path)
		return err
	}, func(err error) {
		switch {
		case pictures.IsNoPicture(err):
			f.sheet.Notice.Info(kit.Tr(phrase.BadPicture), kit.Tr(phrase.PortraitHint))
		case err != nil:
			f.sheet.Notice.Fail(ReadError(err))
		default:
			f.sheet.Notice.Hide()
			f.set(chosen)
		}
	})
}

// set shows a picture for cropping, or removes the picture if p is nil.
func (f *PictureField) set(p *image.RGBA) {
	f.isRemoved = p == nil
	f.Crop.SetPicture(p)
	f.zoom.SetValue(1)
	kit.SetVisible(f.adjusting, p != nil)
	kit.SetVisible(f.remove, p != nil)
	f.Root.Refresh()
	f.sheet.Fit()
}

// Change returns a function that encodes the new picture, or nil if the user has not changed the picture. The function may
// run on any goroutine, and returns no bytes for a removed picture.
func (f *PictureField) Change() func() ([]byte, error) {
	square := f.Crop.Square()
	switch {
	case f.isRemoved:
		return func() ([]byte, error) { return nil, nil }
	case square == nil:
		return nil
	}
	return func() ([]byte, error) {
		var file bytes.Buffer
		encoder := png.Encoder{CompressionLevel: png.NoCompression}
		if err := encoder.Encode(&file, square); err != nil {
			return nil, err
		}
		return picture.Portrait(&file)
	}
}

func readPicture(path string) (*image.RGBA, error) {
	file, err := openFile(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, picture.MaxBytes+1))
	if err != nil {
		return nil, err
	}
	return picture.Decode(data, cropSourcePixels)
}
