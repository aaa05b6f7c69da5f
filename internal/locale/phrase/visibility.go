package phrase

// The visibility of a conversation on the local network.
const (
	VisibleHere       = "visible on this network"
	VisibleFor        = "Visible for"
	VisibleUntil      = "Until {{.When}}, and only on this network."
	VisibleOnlyHere   = "Without a time limit, and only on this network."
	VisibleElsewhere  = "Hidden here, and visible on the network where you turned it on."
	VisibleWithoutEnd = "This conversation is visible on this network without a time limit. It is hidden on other networks. You can hide it under Conversation info."
)
