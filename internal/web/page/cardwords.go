package page

import "tertulia/internal/locale/phrase"

// cardWords are the labels for the cards of a formal meeting.
var cardWords = map[string]string{
	"BallotNext":       phrase.BallotNext,
	"BallotDetails":    phrase.BallotDetails,
	"MajorityPresent":  phrase.MajorityPresent,
	"WebTooLarge":      phrase.WebTooLarge,
	"ElectionChosen":   phrase.ElectionChosen,
	"MeetChair":        phrase.MeetChair,
	"MeetConversation": phrase.MeetConversation,
	"MeetMenu":         phrase.MeetMenu,
	"MeetPlace":        phrase.MeetPlace,
	"MeetSecretary":    phrase.MeetSecretary,
	"VotingSent":       phrase.VotingSent,
	"VotingTitle":      phrase.VotingTitle,
	"VotingUnsent":     phrase.VotingUnsent,
}
