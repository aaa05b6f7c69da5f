package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrTooOld is the error of a node that lacks a call of ExtendedService.
var ErrTooOld = chat.Errorf(chat.CodeInvalid, "This node is too old to do that.").
	WithHint("Update Tertulia on the node's computer.")

func offer(o chat.Offer) *pb.Offer {
	return &pb.Offer{Successor: o.Successor, By: o.By, LeftOut: o.LeftOut, Included: o.Included}
}

func chatOffer(o *pb.Offer) chat.Offer {
	return chat.Offer{Successor: o.GetSuccessor(), By: o.GetBy(), LeftOut: o.GetLeftOut(), Included: o.GetIncluded()}
}
