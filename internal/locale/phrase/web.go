package phrase

// Texts sent by the web server, translated in ../translations/web.LANGUAGE.json.
const (
	WebTooFast     = "You are writing too fast."
	WebTooMuch     = "You have sent too much in the last hour."
	WebTooLarge    = "This file is too large. The limit is {{.Size}}."
	WebManyPages   = "This conversation is open in too many tabs. Close one of them."
	WebUnknown     = "This action is not available on this page."
	WebDeclined    = "An admin did not let you in. If they change their mind, you join automatically on this page."
	WebNamesake    = "This may not be the {{.Name}} whom you know."
	WebCodeOpen    = "Anyone on this network who scans the code can join, and read the whole conversation."
	WebCodeAsk     = "Anyone on this network who scans the code can ask to join. An admin then lets them in."
	WebCodeCame    = "People who joined with this code: {{.Count}}."
	WebManyFiles   = "Too many files are being transferred."
	WebMoreMembers = "There are {{.Count}} more. Type a name to find them."

	WebFullAddress = "Too many phones on your network are in this conversation. Try mobile data or another Wi-Fi. The page keeps trying."
	WebFullRoom    = "Too many phones are connected to this conversation through its mailbox. The page keeps trying."
	WebFullLink    = "Too many phones are connected to the conversations that share this mailbox link. The page keeps trying."
	WebFullMailbox = "Too many phones are connected to this mailbox. The page keeps trying."
	WebRemembered  = "This browser still remembers you at {{.Address}}. Open the code there, and choose “Forget me” again."
)
