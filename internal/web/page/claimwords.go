package page

import "tertulia/internal/locale/phrase"

// claimWords are the labels for continuing in another browser.
var claimWords = map[string]string{
	"ClaimAbout":        phrase.ClaimAbout,
	"ClaimAnswer":       phrase.ClaimAnswer,
	"ClaimButton":       phrase.ClaimButton,
	"ClaimConfirm":      phrase.ClaimConfirm,
	"ClaimConfirmed":    phrase.ClaimConfirmed,
	"ClaimLost":         phrase.ClaimLost,
	"ClaimNumber":       phrase.ClaimNumber,
	"RemovedUnsent":     phrase.RemovedUnsent,
	"SignedOutUnsent":   phrase.SignedOutUnsent,
	"AnywhereAllOff":    phrase.AnywhereAllOff,
	"AnywhereLater":     phrase.AnywhereLater,
	"AnywhereNotNow":    phrase.AnywhereNotNow,
	"AnywhereOffer":     phrase.AnywhereOffer,
	"ClaimOfferSimilar": phrase.ClaimOfferSimilar,
	"HallAbout":         phrase.HallAbout,
	"HallContinue":      phrase.HallContinue,
	"HallKnown":         phrase.HallKnown,
	"HallNobody":        phrase.HallNobody,
	"HallUnsent":        phrase.HallUnsent,
	"HallScan":          phrase.HallScan,
	"SharedPhones":      phrase.SharedPhones,
	"SignInAgain":       phrase.SignInAgain,
	"ClaimOffer":        phrase.ClaimOffer,
	"ClaimStartOver":    phrase.ClaimStartOver,
	"PhonesKeep":        phrase.PhonesKeep,
	"PageReturn":        phrase.PageReturn,
	"ClaimSteps":        phrase.ClaimSteps,
	"ClaimThatIsMe":     phrase.ClaimThatIsMe,
}
