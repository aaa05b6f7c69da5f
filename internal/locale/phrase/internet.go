package phrase

// The question and the setting for the search in other networks.
const (
	Internet      = "Find people over the internet"
	InternetAbout = "Tertulia can find people in other networks through the public BitTorrent network. Strangers’ computers there then see this computer’s address, but no names or messages."
	InternetYes   = "Turn on"
	InternetNo    = "Leave off"
)

// From where an invite or a link code works.
const (
	WorksAnywhere   = "It works from anywhere."
	WorksBySearch   = "It works from most other networks too, if the other side also turns on “Find people over the internet”."
	WorksChecking   = "It should work from other networks too, if the other side also turns on “Find people over the internet”. That is still being checked."
	WorksHere       = "It works only on this network."
	WorksHereLikely = "It probably works only on this network."
	WorksOnComputer = "It works only on this computer, which is on no network."
)

// SeekingInviter is shown until the first attempt to join has ended.
const SeekingInviter = "Looking for somebody from this conversation…"

// AnotherInvite labels the button for entering an invite while joining is under way.
const AnotherInvite = "Use another invite"

// Who is out of reach.
const (
	ApartMembers  = "Recently online, but out of reach: {{.Names}}."
	ApartGuest    = "Somebody has tried to join, but cannot be reached."
	ApartInviter  = "Nobody who can let you in can be reached."
	ApartMayBeOff = "Their computers may be off."
)

// Why they are out of reach.
const (
	BarrierLocalLink   = "For now, the invite works only on that computer’s own network."
	BarrierOnlyOff     = "If it is only off, joining continues when it is on again. The invite may also have been revoked, and other members then do not answer."
	BarrierElsewhere   = "The other computer may be off, or on another network."
	BarrierBlocked     = "This network blocks direct connections (UDP), or has no internet."
	BarrierRandomHere  = "This network's router randomises ports, as mobile hotspots often do."
	BarrierRandomThere = "The other side's router randomises ports, as mobile hotspots often do."
	BarrierNotFound    = "The other computer may be off, its network or settings may keep it from being found, or the invite is no longer valid."
	BarrierRouters     = "The routers between the two computers are blocking the connection."
)

// What helps.
const (
	RemedyBoth      = "“Find people over the internet” is off here. To connect across networks, turn it on in the settings. The other side needs it too."
	RemedyHere      = "Turn on “Find people over the internet” in the settings."
	RemedyInviter   = "Ask that computer’s owner to turn on “Find people over the internet” in the settings. The invite remains valid. If the setting is already on, ask for a new invite."
	RemedyMoveHere  = "Try another network."
	RemedyAbove     = "Choose “Turn on” above."
	RemedyAlsoThere = "The person who invited you also had “Find people over the internet” off, and must turn it on too."
	RemedyWiFiHere  = "Try another network, such as a home Wi-Fi instead of a hotspot."
	RemedyWiFiThere = "Ask the other person to try another network, such as a home Wi-Fi instead of a hotspot."
	RemedyWait      = "Keep Tertulia open. If the other side is online, ask for a new invite."
	RemedyDetour    = "The two computers can also connect through a mailbox, or through a member whom both can reach."
	RemedyNewInvite = "Joining then continues by itself, if the other computer is on. Otherwise, an admin can add a mailbox under Conversation info, and then send a new invite."
)

// MailboxAbsentWord is the state of a mailbox that is off or out of reach.
const MailboxAbsentWord = "no contact"
