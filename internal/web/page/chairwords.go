package page

import "tertulia/internal/locale/phrase"

// chairWords are the labels of the chair's panel.
var chairWords = map[string]string{"ChairPanel": phrase.ChairPanel}
