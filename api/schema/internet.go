package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrNoInternet is the error of a node that does not implement [chat.Internet].
var ErrNoInternet = chat.Errorf(chat.CodeInvalid, "This node cannot find people over the internet.").
	WithHint("Update Tertulia on the node's computer.")

func announcements(a chat.Announcements) *pb.Announcements {
	return &pb.Announcements{Needed: int64(a.Needed), Stored: int64(a.Stored), FewestNodes: int64(a.Fewest)}
}

func chatAnnouncements(a *pb.Announcements) chat.Announcements {
	return chat.Announcements{Needed: int(a.GetNeeded()), Stored: int(a.GetStored()), Fewest: int(a.GetFewestNodes())}
}
