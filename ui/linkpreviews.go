package ui

import (
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
)

// Values of Settings.LinkPreviews. Any other value means that the user has not decided yet.
const (
	previewsOn  = "on"
	previewsOff = "off"
)

var linkIcon = kit.PathIcon("link", `M7 7h4v2h-4a3 3 0 0 0 0 6h4v2h-4a5 5 0 0 1 0-10z M17 7a5 5 0 0 1 0 10h-4v-2h4a3 3 0 0 0 0-6h-4v-2z M8 11h8v2h-8z`)

// setUpPreviews connects the link previews of an editor to the settings.
func (w *Window) setUpPreviews(p *composer.Previews) {
	p.Fetch, p.OnDecide = w.config.FetchPreview, w.allowPreviews
	p.Setting = func() (on, decided bool) {
		on = w.settings.LinkPreviews == previewsOn
		return on, on || w.settings.LinkPreviews == previewsOff
	}
}

func (w *Window) allowPreviews(on bool) {
	w.changeSettings(func(s *Settings) {
		s.LinkPreviews = previewsOff
		if on {
			s.LinkPreviews = previewsOn
		}
	})
	w.room.Editor.Previews.Restart()
}

// previewsSetting returns the row that switches link previews.
func (w *Window) previewsSetting() *kit.Row {
	words := func() kit.RowWords {
		return kit.RowWords{
			Icon:  linkIcon,
			Title: kit.Tr(phrase.LinkPreviews),
			Below: kit.Tr(phrase.LinkPreviewsAbout),
			End:   kit.SwitchIcon(w.settings.LinkPreviews == previewsOn),
		}
	}
	var row *kit.Row
	row = kit.NewRow(words(), func() {
		w.allowPreviews(w.settings.LinkPreviews != previewsOn)
		row.Set(words())
	})
	return row
}
