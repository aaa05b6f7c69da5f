package schema

import "tertulia/chat"

// ErrNoInternet is the error of a node that does not implement [chat.Internet].
var ErrNoInternet = chat.Errorf(chat.CodeInvalid, "This node cannot find people over the internet.").
	WithHint("Update Tertulia on the node's computer.")
