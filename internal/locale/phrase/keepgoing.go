package phrase

// A computer that stays on, and keeps a group going.
const (
	KeepGoing            = "Keep this conversation going from this computer"
	KeepGoingAbout       = "Choose this on a computer that stays on. Members then get each other’s messages and files even if they are never online together, and invites work while their senders are away."
	KeepStaysOpen        = "Tertulia will start when you log in. Leave it running, and keep the computer from sleeping."
	KeepRunning          = "Leave Tertulia running on that computer, and keep it from sleeping."
	KeepNoAutostart      = "Tertulia could not be set to start when you log in. Start it yourself after each restart."
	KeepSettle           = "Also confirm the order of messages here"
	KeepSettles          = "It confirms the order of messages."
	KeepSettlesLater     = "It will confirm the order of messages once most of the computers that do so now have been online together."
	KeepDirectPort       = "If this computer has a firewall, allow port {{.Port}} for them."
	KeepFiles            = "It keeps the newest files, up to {{.Size}} for all conversations together."
	KeepNoFiles          = "It keeps no files for others, because your storage settings forbid that."
	KeepDirect           = "It also holds the direct messages between members, with their files, in up to 2 GB. It cannot read them, but sees who writes to whom."
	KeepNoDirect         = "To hold the direct messages between members too, and to confirm the order, you must be an admin."
	KeepDirectLater      = "It does not hold the direct messages between members yet, and keeps trying."
	KeepOthers           = "Already kept going by {{.Names}}."
	KeepOff              = "Turn off"
	KeepOffAbout         = "Direct messages that wait here are deleted. Their senders still have them, and deliver them when they meet the recipients. Tertulia still starts when you log in, until you change that in the settings."
	ReachedFromHomes     = "Other homes can reach this computer."
	ReachedBySearch      = "Other homes can reach this computer, if they also turn on “Find people over the internet”."
	ReachedChecking      = "Tertulia is checking whether other homes can reach this computer. Open this again in a minute to see the result."
	ReachedNotByHotspot  = "Members on a mobile hotspot cannot, because this network lets few connections through."
	ReachedOnlyHere      = "Other homes cannot reach this computer."
	KeeperMailboxLine    = "A computer that keeps one of your groups going ({{.Name}}) now holds these messages for whoever is away. It cannot read them"
	KeeperMailboxEndLine = "{{.Name}} no longer holds these messages"
)
