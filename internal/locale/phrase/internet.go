package phrase

// The question and the setting for the search in other networks.
const (
	Internet        = "Find people over the internet"
	InternetAbout   = "With this on, you can talk to people who are not on your network. The computers that help to find them see your internet address, but never names or messages."
	InternetDetails = "Tertulia leaves encrypted notes with this computer’s address in the Mainline DHT, a public directory that BitTorrent programs also use. Millions of other people’s computers run it. Only your members and the people whom you invite can read the notes. No files are shared there, and messages go directly between the members."
	InternetYes     = "Turn on"
	InternetNo      = "Leave off"
)

// From where an invite or a link code works.
const (
	WorksAnywhere     = "It works from anywhere, unless a firewall is in the way."
	WorksBySearch     = "It works from most other networks too, if the other side also turns on “Find people over the internet”."
	WorksChecking     = "It should work from other networks too, if the other side also turns on “Find people over the internet”. That is still being checked."
	WorksHere         = "It works only on this network."
	WorksNotOnHotspot = "While you are on this network, it does not work from a mobile hotspot."
	WorksOnComputer   = "It works only on this computer, which is on no network."
)

// SeekingInviter is shown until the first attempt to join has ended.
const SeekingInviter = "Looking for somebody from this conversation…"

// AnotherInvite labels the button for entering an invite while joining is under way.
const AnotherInvite = "Use another invite"

// Who is out of reach.
const (
	ApartMembers     = "Recently online, but out of reach: {{.Names}}."
	ApartGuest       = "Somebody has tried to join, but cannot be reached."
	ApartInviter     = "Nobody who can let you in can be reached."
	ApartMayHaveQuit = "They may have closed Tertulia since."
	ApartMayBeOff    = "Their computers may be off."
)

// Why they are out of reach.
const (
	BarrierLocalLink   = "For now, the invite works only on that computer’s own network."
	BarrierOnlyOff     = "If it is only off, joining continues when it is on again. The invite may also have been revoked, and other members then do not answer."
	BarrierElsewhere   = "The other computer may be off, or on another network."
	BarrierBlocked     = "This network blocks direct connections (UDP), or has no internet."
	BarrierRandomHere  = "This network lets few connections through, like many mobile hotspots."
	BarrierRandomThere = "The other side’s network lets few connections through, like many mobile hotspots."
	BarrierNotFound    = "The other computer may be off, its network or settings may keep it from being found, or the invite is no longer valid."
	BarrierRouters     = "The routers between the two computers are blocking the connection."
	RandomPortsDetails = "Members on a mobile hotspot can reach you here only through a third member, because this network’s router gives each connection a random port."
)

// What helps.
const (
	RemedyBoth      = "“Find people over the internet” is off here. To connect across networks, turn it on in the settings. The other side needs it too."
	RemedyHere      = "Turn on “Find people over the internet” in the settings."
	RemedyInviter   = "Ask that computer’s owner to turn on “Find people over the internet” in the settings. Ask for a new invite only if that setting is already on."
	RemedyMoveHere  = "Try another network."
	RemedyAbove     = "Choose “Turn on” above."
	RemedyAlsoThere = "The person who invited you also had “Find people over the internet” off, and must turn it on too."
	RemedyWiFiHere  = "Try another network, such as a home Wi-Fi instead of a hotspot."
	RemedyWiFiThere = "Ask the other person to try another network, such as a home Wi-Fi instead of a hotspot."
	RemedyWait      = "Keep Tertulia open. If the other side is online, ask for a new invite."
	RemedyDetour    = "It also helps if a member whom both can reach chooses “Keep this conversation going from this computer” under Conversation info, or if the conversation has a mailbox."
	RemedyKeeperOn  = "It also helps if the computer that keeps the conversation going is on and both can reach it, or if the conversation has a mailbox."
	RemedyNewInvite = "Joining then continues by itself, if the other computer is on. Otherwise, a member at another home can choose “Keep this conversation going from this computer”, or an admin can add a mailbox and send a new invite."
	RemedyApproval  = "If newcomers need an admin’s approval, joining through another member’s computer takes a new invite, created while that computer is online."
)

// MailboxAbsentWord is the state of a mailbox that is off or out of reach.
const MailboxAbsentWord = "no contact"
