package page

import "tertulia/internal/locale/phrase"

// limitWords are the labels for the limits of a mailbox, and for the limit of "Forget me".
var limitWords = map[string]string{
	"WebFullAddress": phrase.WebFullAddress,
	"WebFullLink":    phrase.WebFullLink,
	"WebFullMailbox": phrase.WebFullMailbox,
	"WebFullRoom":    phrase.WebFullRoom,
	"WebRemembered":  phrase.WebRemembered,
}
