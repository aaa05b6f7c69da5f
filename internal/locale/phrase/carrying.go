package phrase

// Texts about the files that a node carries for other members.
const (
	CarryQuota   = "Carry files for others"
	CarryNothing = "Carry no files"
	CarryUsed    = "Files carried for others use {{.Size}}."
	CarryOrphans = "Their senders are no longer members, so there may be no other copy. They stay until you clear them."
	CarryAbout   = "This computer downloads large files in your groups, and passes them on to members who were away. When this space is full, the oldest ones that you have not opened are deleted."
)
