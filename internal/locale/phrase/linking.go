package phrase

// Linking two computers on one network, and the progress of the new one.
const (
	DeviceIncomplete   = "This computer is still loading conversations. What only the other device has, such as the rest of your notes, can no longer arrive after the removal."
	DeviceGroups       = "conversations so far: {{.Have}} of {{.Want}}"
	DeviceNearby       = "On the same network you need not copy the code: both computers show a number to compare."
	DeviceFound        = "{{.Name}}, on this network"
	DeviceCompare      = "Compare"
	DeviceCompareTitle = "Does your other computer show {{.Number}}?"
	DeviceCompareOld   = "“{{.Name}}” can then read and write as you. If your new computer shows another number, this request is somebody else’s."
	DeviceCompareNew   = "This computer then becomes a linked device of {{.Name}}. If your other computer shows another number, this offer is somebody else’s."
	DeviceSame         = "Same number"
	DeviceConfirmThere = "Now confirm on your other computer too."
	DeviceConfirmed    = "You have confirmed {{.Number}}. Confirm it on the new computer too."
)
