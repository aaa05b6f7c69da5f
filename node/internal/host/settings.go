package host

// Settings kept in storage.
const (
	settingNodeID   = "node_id"
	SettingDevice   = "device" // public half of the device key
	SettingInstance = "instance"
	SettingKept     = "instance/" // + room id: the instance under which this room alone goes on
	SettingCopied   = "copied/"   // + room id: the term of the room when this directory was found to be a copy, in decimal
	SettingMachine  = "machine"
	SettingPort     = "port"    // the node's own, in decimal
	SettingRelays   = "relays"  // through which the node is found, with spaces between
	SettingChecked  = "checked" // when Check last wrote
	SettingDevices  = "devices" // the devicebook.Book as JSON
	SettingUsername = "username"
	SettingClient   = "client/"   // + username: seed of the client key
	SettingVerified = "verified/" // + person key in hex: that its code was compared
	SettingBlocked  = "blocked/"  // + person key in hex: the name of somebody who is blocked
	SettingRefused  = "refused/"  // + person key in hex: until when their requests are ignored, in Unix milliseconds
	SettingSeal     = "seal/"     // + room id: what this replica sealed last
	SettingRoom     = "room/"     // + room id: chat.RoomSettings as JSON
	SettingSeams    = "seams/"    // + room id: merges, and who was away
	SettingAsker    = "asker/"    // + room id: the name of the person who waits to be let in
	SettingRemoval  = "removal/"  // + room id: the run by which this device was removed, where its past is not here
	SettingLooks    = "looks/"    // + room id: until when this device looks whether it was let in after a refusal, in Unix milliseconds
	SettingDeleted  = "deleted "  // + room id: this device has deleted a copy of the room; without a slash, so that it outlasts the room
	SettingLimits   = "limits"    // chat.FileLimits as JSON
	SettingGrant    = "grant/"    // + its id: a grant as JSON
	SettingInvite   = "invite/"   // + room id + "/" + its id: secret of an invite that this node made; without an id, of the genesis invite
	SettingHeld     = "held/"     // + room id: how far other members hold what this device wrote, as an ordering.Vector
	SettingMailed   = "mailed/"   // + room id: the same for mailboxes

	SettingAttestations = "attestations/" // + room id: the attestations that this mailbox forwards
	SettingHolders      = "holders/"      // + file id: the keys of the devices that have confirmed a complete copy, concatenated
	SettingHoldersSince = "holders_since" // when this directory began to record these, in Unix milliseconds

	SettingMailbox       = "mailbox"         // set if the node is one
	SettingMailboxLink   = "mailbox/link/"   // + its id: a link of this mailbox, as JSON
	SettingMailboxLimits = "mailbox/limits"  // chat.MailboxLimits as JSON
	SettingMailboxRoom   = "mailbox/room/"   // + room id: how this mailbox keeps it, as JSON
	SettingMailboxFile   = "mailbox/file/"   // + room id + "/" + file id: a file that members have offered, as JSON
	SettingLetter        = "mailbox/letter/" // + two device keys in hex: what the first has left for the second
	SettingLetterDate    = "mailbox/dated/"  // + the same: when
	SettingReleased      = "released/"       // + room id + "/" + mailbox in hex: up to where it has the releases of deletions, as JSON

	SettingRequest   = "requests/join/" // + room id + "/" + peer id: a newcomer's request that waits at this mailbox, as JSON
	SettingUser      = "requests/user/" // + person key in hex: the id of the link by which a person uses this mailbox
	SettingMailboxes = "mailboxes"      // those of the person, as JSON
	SettingMailedBy  = "mailboxes/"     // + room id + "/" + peer id: which choice of that mailbox is in force in the room

	SettingSignedAddrs = "signed_addrs/" // + peer id: the newest addresses that a mailbox has signed, as a libp2p envelope

	SettingJoinerName = "joiner/" // + room id + "/" + device in hex + "/" + the reporting device in hex: the name that a newcomer gave

	SettingPagePort   = "phones/port"       // of the page, in decimal
	SettingInstallers = "phones/installers" // the folder whose installers the page offers
	SettingAddress    = "phones/address/"   // + its id: an address of the page, as JSON
	SettingVisitor    = "phones/visitor/"   // + that id + "/" + person key in hex: somebody who came by it, as JSON
	SettingNotice     = "phones/notice/"    // + room id + "/" + device in hex: the addresses of another member, as an ordering.Notice
)
