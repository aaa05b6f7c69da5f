package page

import "tertulia/internal/locale/phrase"

// barWords are the labels of the bars between the header and the messages.
var barWords = map[string]string{"NextBar": phrase.NextBar, "TentativeAbout": phrase.TentativeAbout}
