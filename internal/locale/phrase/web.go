package phrase

// What the server of the page says. ../translations/web.LANGUAGE.json translates it.
const (
	WebTooFast     = "You are writing too fast."
	WebTooMuch     = "You have sent too much in the last hour."
	WebTooLarge    = "This file is too large. The limit is {{.Size}}."
	WebManyPages   = "This conversation is open in too many tabs. Close one of them."
	WebUnknown     = "This page cannot do that here."
	WebManyFiles   = "Too many files are on their way."
	WebMoreMembers = "There are {{.Count}} more. Type a name to find them."
)
