package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Invites converts invites to protobuf form.
func Invites(is []chat.Invite) []*pb.OpenInvite {
	return each(is, func(i chat.Invite) *pb.OpenInvite {
		return &pb.OpenInvite{
			Id:            i.ID,
			By:            i.By,
			ExpiresUnixMs: UnixMS(i.Expires),
			Uses:          int64(i.Uses),
			Used:          int64(i.Used),
			Invite:        i.Link,
			Revocable:     i.Revocable,
		}
	})
}

// ChatInvites is the inverse of Invites.
func ChatInvites(is []*pb.OpenInvite) []chat.Invite {
	return each(is, func(i *pb.OpenInvite) chat.Invite {
		return chat.Invite{
			ID:        i.GetId(),
			By:        i.GetBy(),
			Expires:   ChatTime(i.GetExpiresUnixMs()),
			Uses:      int(i.GetUses()),
			Used:      int(i.GetUsed()),
			Link:      i.GetInvite(),
			Revocable: i.GetRevocable(),
		}
	})
}
