package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrNoClaims is the error of a node that does not implement [chat.Claims].
var ErrNoClaims = chat.Errorf(chat.CodeInvalid, "This node cannot confirm browsers or merge people.").
	WithHint("Update Tertulia on the node's computer.")

// ErrNoSignOuts is the error of a node that does not implement chat.SignOuts.
var ErrNoSignOuts = chat.Errorf(chat.CodeInvalid, "This node cannot sign phones out.").
	WithHint("Update Tertulia on the node's computer.")

func claim(c chat.Claim) *pb.Claim {
	return &pb.Claim{Name: c.Name, PersonId: c.PersonID, Through: c.Through}
}

func chatClaim(c *pb.Claim) chat.Claim {
	return chat.Claim{Name: c.GetName(), PersonID: c.GetPersonId(), Through: c.GetThrough()}
}
