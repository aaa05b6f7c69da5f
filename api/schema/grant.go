package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Grant converts a grant to its protobuf form.
func Grant(g chat.Grant) *pb.OpenGrant {
	return &pb.OpenGrant{
		Id:            g.ID,
		Kind:          string(g.Kind),
		Username:      g.Username,
		Room:          g.Room,
		Owner:         g.Owner,
		ExpiresUnixMs: UnixMS(g.Expires),
		UsedUnixMs:    UnixMS(g.Used),
	}
}

// ChatGrant is the inverse of Grant.
func ChatGrant(g *pb.OpenGrant) chat.Grant {
	return chat.Grant{
		ID:       g.GetId(),
		Kind:     chat.GrantKind(g.GetKind()),
		Username: g.GetUsername(),
		Room:     g.GetRoom(),
		Owner:    g.GetOwner(),
		Expires:  ChatTime(g.GetExpiresUnixMs()),
		Used:     ChatTime(g.GetUsedUnixMs()),
	}
}

// Grants converts grants to protobuf form.
func Grants(gs []chat.Grant) []*pb.OpenGrant { return each(gs, Grant) }

// ChatGrants is the inverse of Grants.
func ChatGrants(gs []*pb.OpenGrant) []chat.Grant { return each(gs, ChatGrant) }
