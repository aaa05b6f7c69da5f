package phrase

// Texts about joining from a browser and continuing in another, translated in
// ../translations/browsers.LANGUAGE.json.
const (
	JoinPublic = "You can join with this code wherever {{.Address}} can be reached, while that computer is on."

	AnywhereOpen    = "Anyone who has the code can join from anywhere, and read the whole conversation."
	AnywhereAsk     = "Anyone who has the code can ask to join from anywhere. An admin then lets them in."
	AnywhereAdvice  = "Phones reach this computer through the mailbox, so they need the internet. A member’s computer that they connect to must stay on."
	AnywhereScan    = "Scan with the Camera app"
	AnywherePoster  = "No app and no account are needed, only a connection to the internet."
	AnywhereChoose  = "The mailbox’s address works from anywhere. This computer’s own address works only on its network, but needs no internet."
	AnywhereDown    = "The mailbox cannot be reached, so this code does not work now."
	AnywhereOffline = "There is no connection to {{.Address}}. This page keeps trying."
	AnywhereRefused = "This code does not work at this address."
	AnywhereNobody  = "The computer that made this code is off, or has stopped the code. This page keeps trying. Another member’s code may work."
	AnywhereMove    = "Use from anywhere"
	AnywhereAbout   = "This address works only on this Wi-Fi. At {{.Address}}, you stay the same person and can also write from home. The owner of that mailbox supplies the page, and could change it to read and write as you."

	ClaimOffer        = "If you are that person, continue as them, with the same messages and one vote. If not, add your surname or an initial."
	ClaimThatIsMe     = "That is me"
	ClaimSteps        = "Open this conversation in the browser where you are {{.Name}}. Choose “Confirm another browser” in the menu, and type this number within ten minutes:"
	ClaimConfirm      = "Confirm another browser"
	ClaimAbout        = "In your other browser, enter your name and choose “That is me”. That browser will write and vote as you, so never type a number that somebody else gave you."
	ClaimNumber       = "Number that your other browser shows"
	ClaimButton       = "Confirm"
	ClaimConfirmed    = "You can now continue in your other browser."
	ClaimLine         = "{{.Name}} confirmed another browser as their own"
	ClaimLost         = "If you no longer have that browser, show this number to an admin of the conversation, who can confirm it too."
	ClaimAwaitsKey    = "An admin has confirmed that you are {{.Name}}. Your key is on the computer of {{.Members}}. You can continue when that computer and the one that made this code are both online, or by scanning a code from that computer."
	ClaimKeyLost      = "An admin has confirmed that you are {{.Name}}, but no member’s computer stores that person’s key. Ask the admin to remove {{.Name}}, and join as a new person."
	ClaimStartOver    = "Join as a new person"
	ClaimAdminLine    = "{{.By}} confirmed that a new browser belongs to {{.Name}}"
	MergedLine        = "{{.By}} confirmed that {{.Old}} is the same person as {{.Name}}"
	AnywhereHome      = "To find this page again, choose “Add to home screen” in the menu."
	ClaimAsks         = "A new browser asks to continue as {{.Name}}."
	ClaimAnswer       = "Confirm…"
	ClaimAdminConfirm = "Confirm the new browser…"
	ClaimAdminRefuse  = "Refuse the new browser"
	ClaimAdminTitle   = "Is this {{.Name}}?"
	ClaimAdminAbout   = "Ask {{.Name}} for the number on their screen, in person or by phone. That browser will write and vote as {{.Name}}, and everybody sees that you confirmed it."
	ClaimAdminNumber  = "Number that the browser shows"
	MergeAction       = "Same person as…"
	MergeTitle        = "Merge {{.Name}} with another member entry?"
	MergeAbout        = "{{.Name}} is removed from the member list, and only the person that you choose remains. If that person is on a phone, both browsers then write and vote as that person. This cannot be undone."
	MergeInto         = "Entry that remains"
	MergeButton       = "Merge"
	JoinLocal         = "You can join at this address only on this Wi-Fi, while that computer is on."
	AnywhereHostOff   = "The computer of {{.Name}} is off, or has stopped the code. This page keeps trying. Another member’s code may work."
	AnywhereAway      = "No member’s computer can be reached, on the Wi-Fi or through the mailbox. This page keeps trying."
	ClaimOwnLine      = "You confirmed another browser as your own"
	MergeVotes        = "Closed results do not change. In open polls, the vote of {{.Name}} stops counting, so check that the remaining entry has voted. A fixed list of voters still shows {{.Name}}, as not having voted."
	PhonesEndForAll   = "People who joined with this code will need a new code, but keep their identity."
	PageCodeEnds      = "This code expires soon ({{.When}}). To continue after that, ask {{.Name}} for a new one."
	PhonesKeep        = "Make this code permanent"
	PageReturn        = "Return to {{.Room}}"
	PhonesFromHome    = "To write from home and get notifications, phones need a mailbox with a web address."
)

// A lost phone, and a name that resembles another.
const (
	SignOutAction     = "Sign out a lost phone…"
	SignOutTitle      = "Sign out the browsers of {{.Name}}?"
	SignOutAbout      = "Those browsers can no longer read, write, vote or get notifications. {{.Name}} keeps their name, messages and place on the roll. On a new phone, {{.Name}} enters that name and chooses “That is me”, and an admin confirms it."
	SignOutCode       = "Whoever has the phone could still join under another name while the code for phones is valid. To prevent that, have newcomers approved, under Conversation info."
	SignOutButton     = "Sign out"
	SignOutOthers     = "Sign out the other browsers of {{.Name}}"
	SignOutOthersWhy  = "Choose this if a phone is lost. Otherwise the other browsers stay signed in."
	SignedOutLine     = "{{.By}} signed out the browsers of {{.Name}}"
	YouSignedOut      = "You signed out the browsers of {{.Name}}"
	SignInAgain       = "Sign in again"
	ClaimSimilar      = "Somebody here is called {{.Name}}. Is that you?"
	ClaimOfferSimilar = "If so, continue as that person, with the same messages and one vote. If not, choose “Join”."
)

// Every member's computer serves phones.
const (
	SharedPhones        = "Every member’s computer serves phones"
	SharedPhonesAbout   = "Phones keep working and get their notifications while any member’s computer is on."
	SharedPhonesTrust   = "This trusts every member who has a computer. The computer that serves a phone stores its key, so its owner could write and vote as that person. Members also learn where notifications are sent."
	SharedPhonesSuggest = "Recommended for a lasting group. Otherwise phones stop when this computer is off."
	SharedPhonesButton  = "Turn on"
	SharedPhonesOn      = "{{.By}} decided that every member’s computer serves phones"
	SharedPhonesOff     = "{{.By}} decided that only computers with a code serve phones"
	SharedPhonesLapsed  = "The group loses its last admin, so only computers with a code serve phones"
	YouSharedPhonesOn   = "You decided that every member’s computer serves phones"
	YouSharedPhonesOff  = "You decided that only computers with a code serve phones"
)

// A hall without internet.
const (
	AnywhereLocal     = "The mailbox cannot be reached, so this is the code for this Wi-Fi. People who usually connect through the mailbox can scan it too, and keep their identity."
	AnywhereOffer     = "This address works only on this Wi-Fi. Another address lets you write from home too."
	AnywhereLater     = "The mailbox cannot be reached now. Try again later."
	AnywhereNotNow    = "Not now"
	HallScan          = "At a meeting without internet, join its Wi-Fi and scan the code that is shown there."
	HallKnown         = "I already write here from this phone"
	HallContinue      = "Continue as {{.Name}}"
	HallAbout         = "The computer at {{.Address}} on this Wi-Fi will be able to write and vote as you. Continue only if you have just scanned its code."
	HallNobody        = "This browser is not signed in to that conversation at this address. Go back, and enter your name."
	HallAwaitsMailbox = "Results not final: cannot reach mailbox {{.Names}}"
	HallAwaitsMembers = "Results not final without {{.Names}}"
	HallGoOn          = "You can hold the meeting. Results stay provisional for now."
	HallMailboxAbout  = "Results cannot become final, because the mailbox {{.Names}} confirms them and cannot be reached. They become final as soon as this computer is on the internet, for example through a phone’s hotspot. Do not remove the mailbox for this."
	HallMembersAbout  = "Results become final when more of these computers can be reached: {{.Names}}."
	HallProvisional   = "Meanwhile, people can vote, and you can close votes and continue as usual. Every ballot that you see when you close a vote counts. Only ballots still on their way from another computer can be added later. Draw up the minutes once the results are final."
	HallPrepare       = "Prepare a meeting without internet"
	HallPrepareAbout  = "This computer will make results final in place of {{.Name}}, so it needs no internet for that. Until you undo this here, no message is confirmed while this computer is off."
	HallEnd           = "Let {{.Name}} confirm messages again"
	HallEndAbout      = "{{.Name}} will be marked as always on in place of this computer, so messages are confirmed also while this computer is off."
)

// No computer serves a page.
const (
	RemovedUnsent   = "These messages were not sent:"
	SignedOutUnsent = "Messages that this browser had not sent yet are discarded."
	AnywhereAllOff  = "The computers that serve this conversation are off, or have stopped the code. This page keeps trying."
)

// Messages that stay behind in a hall.
const (
	HallUnsent = "Messages that you wrote offline are saved in this browser for {{.Address}}. They are sent when you open the conversation at that address with an internet connection."
)
