package phrase

// Texts about the reader's own actions and messages, translated in ../translations/own.LANGUAGE.json.
const (
	YouLeft             = "You left"
	YouRenamed          = "You are now called {{.New}}"
	YouChangedPortrait  = "You changed your profile picture"
	YouLinkedDevice     = "You joined with another device"
	YouRemovedDevice    = "You removed one of your devices"
	YouRemoved          = "You removed {{.Name}}"
	YouPromoted         = "You made {{.Name}} an admin"
	YouDemoted          = "You took back {{.Name}}’s admin rights"
	YouRevoked          = "You revoked an invite"
	YouSetTitle         = "You named the conversation “{{.Name}}”"
	YouOrderLed         = "You decided that one computer sorts the messages"
	YouOrderShared      = "You decided that all computers sort the messages together"
	YouAskOn            = "You decided that an admin approves new members"
	YouAskOff           = "You decided that new members need no approval"
	YouClassOn          = "You decided that only admins invite people"
	YouClassOff         = "You decided that all members may invite people"
	YouConfirmedBrowser = "You confirmed that a new browser belongs to {{.Name}}"
	YouMerged           = "You confirmed that {{.Old}} is the same person as {{.Name}}"
	YouResigned         = "You gave up your admin rights"
	YouDeleted          = "You deleted this message."
	YouAsPinner         = "you" // the name in PinnedBy
	InfoSomebody        = "at least one other computer"
)
