package phrase

// Texts about joining from a browser and continuing in another, translated in
// ../translations/browsers.LANGUAGE.json.
const (
	JoinLocal  = "This code works only on this Wi-Fi, while that computer is on."
	JoinPublic = "This code works wherever {{.Address}} can be reached, while that computer is on."

	AnywhereOpen    = "Anyone who has the code can join from anywhere, and read the whole conversation."
	AnywhereAsk     = "Anyone who has the code can ask to join from anywhere. An admin then lets them in."
	AnywhereAdvice  = "Phones reach this computer through the mailbox, so they need the internet. This computer must stay on."
	AnywhereScan    = "Scan with the Camera app"
	AnywherePoster  = "No app and no account are needed, only a connection to the internet."
	AnywhereChoose  = "The mailbox’s address works from anywhere. This computer’s own address works only on its network, but needs no internet."
	AnywhereDown    = "The mailbox cannot be reached, so this code does not work now. You can choose this computer’s address under “Network and installers”."
	AnywhereOffline = "There is no connection to {{.Address}}. This page keeps trying."
	AnywhereRefused = "This code does not work at this address."
	AnywhereNobody  = "The computer behind this code is off, or has stopped the code. This page keeps trying. Another member’s code may work."
	AnywhereMove    = "Use from anywhere"
	AnywhereAbout   = "This address works only on this Wi-Fi. At {{.Address}}, you stay the same person and can also write from home. The owner of that mailbox supplies the page, and could change it to read and write as you."
	AnywhereHint    = "To write from home too, choose “Use from anywhere” in the menu."
	AnywhereHome    = "To find this page again, choose “Add to Home Screen” in your browser’s menu."

	ClaimOffer     = "If you are that person, continue as them, with the same messages and one vote. If not, add your surname or an initial."
	ClaimThatIsMe  = "That is me"
	ClaimSteps     = "Open this conversation in the browser where you are {{.Name}}. Choose “Confirm another browser” in the menu, and type this number within ten minutes:"
	ClaimConfirm   = "Confirm another browser"
	ClaimAbout     = "In your other browser, enter your name and choose “That is me”. That browser will write and vote as you, so never type a number that somebody else gave you."
	ClaimNumber    = "Number that your other browser shows"
	ClaimButton    = "Confirm"
	ClaimConfirmed = "You can now continue in your other browser."
	ClaimLine      = "{{.Name}} confirmed another browser as their own"
	ClaimLost      = "If you no longer have that browser, show this number to an admin of the conversation, who can confirm it too."
	ClaimAwaitsKey = "An admin has confirmed that you are {{.Name}}. You can continue as soon as a computer is on that you have written through before: {{.Members}}."
	ClaimKeyLost   = "An admin has confirmed that you are {{.Name}}, but no member’s computer stores that person’s key. Ask the admin to remove {{.Name}}, and join as a new person."
	ClaimStartOver = "Join as a new person"
	ClaimAdminLine = "{{.By}} confirmed that a new browser belongs to {{.Name}}"
	MergedLine     = "{{.By}} confirmed that {{.Old}} is the same person as {{.Name}}"
)
