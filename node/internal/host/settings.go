package host

// Keys of the settings in storage. A comment of the form "+ suffix: value" marks a key prefix, and describes
// the rest of the key and the stored value.
const (
	settingNodeID   = "node_id"
	SettingDevice   = "device" // public half of the device key
	SettingInstance = "instance"
	SettingKept     = "instance/" // + room id: the instance that overrides the default in this room
	SettingCopied   = "copied/"   // + room id: the Raft term when this directory was found to be a copy, in decimal
	SettingOriginal = "original"  // the default instance of the directory of which this one is a copy
	SettingHeirOf   = "heir/"     // + room id: the instance of the original of this copied directory
	SettingLeaving  = "leaving/"  // + room id: set while a Leave entry that a restore has undone or delayed must be written
	SettingMachine  = "machine"
	SettingPort     = "port"    // the node's listening port, in decimal
	SettingRelays   = "relays"  // space-separated relays through which the node is reachable
	SettingChecked  = "checked" // time of the last test write by Check
	SettingDevices  = "devices" // the devicebook.Book as JSON
	SettingUsername = "username"
	SettingRenamed  = "renamed"   // the version of the username, in decimal
	SettingClient   = "client/"   // + username: seed of the client key
	SettingVerified = "verified/" // + person key in hex: set once the person is verified
	SettingBlocked  = "blocked/"  // + person key in hex: the name of somebody who is blocked
	SettingRefused  = "refused/"  // + person key in hex: until when their requests are ignored, in Unix milliseconds
	SettingSeal     = "seal/"     // + room id: this replica's latest epoch seal
	SettingRoom     = "room/"     // + room id: chat.RoomSettings as JSON
	SettingSeams    = "seams/"    // + room id: records of healed partitions and of absent members
	SettingAsker    = "asker/"    // + room id: the name of the person awaiting admission
	SettingRemoval  = "removal/"  // + room id: the run that removed this device, if its causal past is missing
	SettingLooks    = "looks/"    // + room id: deadline for polling for admission after a refusal, in Unix milliseconds
	SettingDeleted  = "deleted "  // + room id: set if the room was deleted here; has no slash, so that it survives the deletion
	SettingLimits   = "limits"    // chat.FileLimits as JSON
	SettingGrant    = "grant/"    // + its id: a grant as JSON
	SettingInvite   = "invite/"   // + room id + "/" + invite id: secret of a local invite; the genesis invite has no id
	SettingHeld     = "held/"     // + room id: which of our entries other members have, as an ordering.Vector
	SettingMailed   = "mailed/"   // + room id: like SettingHeld, for mailboxes
	SettingHeldBy   = "held-by/"  // + room id: like SettingHeld, for each device: pairs of a device key and a vector

	SettingWithdrawn      = "withdrawn "       // + room id: set if the user has cancelled the last request to join; survives the deletion
	SettingDeletedMembers = "deleted members " // + room id: digests of the devices of a deleted group, as JSON; survives the deletion

	SettingAttestations = "attestations/"  // + room id: the attestations that this node forwards
	SettingRejection    = "rejection/"     // + room id: the member that does not accept this device's admission, and why
	SettingReordered    = "reordered/"     // + room id: when a recovery last replaced the order here, in Unix milliseconds
	SettingEarlierReads = "earlier-reads/" // + room id: what each person had read before that recovery, as JSON
	SettingIntactChain  = "intact-chain/"  // + room id + "/" + origin tag: set if a recovery has made that instance start over
	SettingAwaited      = "awaited/"       // + room id + "/" + device in hex: the disappearing messages whose files it waits for
	SettingHolders      = "holders/"       // + file id: the keys of the devices that have confirmed a complete copy, concatenated
	SettingCarriers     = "carriers/"      // + file id: the same for the devices that have had only a carried copy
	SettingHoldersSince = "holders_since"  // when recording of file holders began, in Unix milliseconds

	SettingMailbox       = "mailbox"         // set if the node is a mailbox
	SettingMailboxLink   = "mailbox/link/"   // + its id: a link of this mailbox, as JSON
	SettingMailboxLimits = "mailbox/limits"  // chat.MailboxLimits as JSON
	SettingMailboxRoom   = "mailbox/room/"   // + room id: this mailbox's record of the room, as JSON
	SettingMailboxFile   = "mailbox/file/"   // + room id + "/" + file id: a file that members have offered, as JSON
	SettingMailboxMarks  = "mailbox/marks/"  // + room id + "/" + device in hex: the encrypted read marks that it has left
	SettingLetter        = "mailbox/letter/" // + sender and recipient keys in hex: a sync message between linked devices
	SettingLetterDate    = "mailbox/dated/"  // + sender and recipient keys in hex: when that message was stored
	SettingReleased      = "released/"       // + room id + "/" + mailbox in hex: how far deletions have been sent to it, as JSON

	SettingRequest   = "requests/join/" // + room id + "/" + peer id: a newcomer's request that waits at this mailbox, as JSON
	SettingUser      = "requests/user/" // + person key in hex: the id of the link by which a person uses this mailbox
	SettingMailboxes = "mailboxes"      // the user's mailboxes, as JSON
	SettingMailedBy  = "mailboxes/"     // + room id + "/" + peer id: the version of that mailbox's setting applied to the room

	SettingSignedAddrs = "signed_addrs/" // + peer id: the newest addresses that a member or mailbox has signed, as a libp2p envelope
	SettingElsewhere   = "elsewhere/"    // + peer id: set if that member was in another network at its last connection

	SettingInternet = "internet"  // "true" or "false" once the user has decided whether to use the public DHT
	SettingDHTNodes = "dht_nodes" // space-separated addresses of DHT nodes that answered recently

	SettingJoinerName  = "joiner/"       // + room id + "/" + device in hex + "/" + the reporting device in hex: the name that a newcomer gave
	SettingDeviceClaim = "device-claim/" // + room id, "/" and a device key: that key, and the key of a linked device that claimed it

	SettingPagePort   = "phones/port"       // port of the web page for phones, in decimal
	SettingInstallers = "phones/installers" // the folder whose installers the page offers
	SettingAddress    = "phones/address/"   // + its id: an address of the page, as JSON
	SettingVisitor    = "phones/visitor/"   // + address id + "/" + person key in hex: a visitor who used that address, as JSON
	SettingPageOrigin = "phones/origin/"    // + device in hex: the web address of that mailbox
	SettingPhoneKey   = "phones/key/"       // + room id + "/" + person key in hex: the seed of a phone user who has signed in here
	SettingMerge      = "phones/merge/"     // + room id + "/" + person key in hex: the key of the person that it was merged into
	SettingNotice     = "phones/notice/"    // + room id + "/" + device in hex: a member's addresses, requests and answers, as an ordering.Notice

	SettingPush = "phones/push/" // + its id: a Web Push subscription, in the format of the web server
)

// Settings of requests to join.
const (
	SettingRecordedRequest = "requests/line/" // + room id + "/" + device in hex + "/" + invite key in hex: a newcomer's request
	SettingRequestKept     = "requests/kept/" // + room id: set once a member or a mailbox has stored this device's request
)

// Settings of the letters that members carry between linked devices.
const (
	SettingCarriedLetter = "carried-letter/" // + the sender's key in hex + "/" + the line's hash in hex: a sealed letter, until it is read
	SettingKnownFacts    = "known-facts/"    // + device in hex: the facts about which that device needs no letter, as a JSON devicebook.Book
)

// SettingDeleteBy is followed by a room id, and holds the deadline of that room's postponed deletion, in Unix milliseconds.
const SettingDeleteBy = "delete-by/"

// SettingBlockedAt is followed by a person's key in hex. It holds the time at which a linked device blocked that person, in
// Unix milliseconds.
const SettingBlockedAt = "blocked-at/"

// SettingForgottenLink is followed by the key of a device that this device linked before it was restored from an older backup. It holds
// the date of the claim for that device in Unix milliseconds (8 bytes), and that device's consent.
const SettingForgottenLink = "forgotten-link/"

// SettingSpareInvite is followed by a room id. It holds the time, in Unix milliseconds, and the link of an invite that the user
// entered while this device seemed to be a member.
const SettingSpareInvite = "spare-invite/"

// SettingEndedMembership is followed by the id of a deleted room. It holds the hashes of this device's last Admit and Leave.
// The key has no slash, so that it survives the deletion.
const SettingEndedMembership = "ended-membership "

// SettingSaidLeft is followed by the id of a direct conversation, and holds a roomview.Departure.
const SettingSaidLeft = "said-left/"

// SettingTimerClock holds the timerclock.State of disappearing messages, as JSON.
const SettingTimerClock = "timer-clock"

// Settings by which a node notices that its directory was copied, besides SettingMachine.
const (
	settingHardware    = "hardware"     // the result of hardwareID at the last start
	settingHostname    = "hostname"     // a hash of the hostname at the last start
	settingOwnMachines = "own-machines" // an ownMachines as JSON
)

// SettingArchivedElsewhere is followed by a room id. It holds the time at which a linked device last archived or unarchived that
// room, in Unix milliseconds.
const SettingArchivedElsewhere = "archived-elsewhere/"

// SettingFollowed is followed by a room id. It holds the ids of the successors to which the user has followed, concatenated.
const SettingFollowed = "followed/"

// SettingPassedOffer is followed by a room id, "/" and a device key in hex. It holds the offer to continue the room that the
// device with that key has passed on.
const SettingPassedOffer = "passed-offer/"

// SettingDrafts holds the drafts that the person's linked devices share, as a JSON workspace.Drafts.
const SettingDrafts = "shared-drafts"

// SettingForkReported is followed by a room id, "/" and an origin's tag. It holds the time at which this node first reported that
// origin's fork, in Unix milliseconds.
const SettingForkReported = "fork-reported/"
