package page

import "tertulia/internal/locale/phrase"

// previewWords are the labels for making link previews.
var previewWords = map[string]string{
	"LinkPreviewRemove": phrase.LinkPreviewRemove,
	"LinkPreviewsAsk":   phrase.LinkPreviewsAsk,
	"LinkPreviewsNo":    phrase.LinkPreviewsNo,
	"LinkPreviewsStop":  phrase.LinkPreviewsStop,
	"LinkPreviewsYes":   phrase.LinkPreviewsYes,
}
