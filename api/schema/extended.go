package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrTooOld is the error of a node that lacks a call of ExtendedService.
var ErrTooOld = chat.Errorf(chat.CodeInvalid, "This node is too old to do that.").
	WithHint("Update Tertulia on the node's computer.")

func offer(o chat.Offer) *pb.Offer {
	return &pb.Offer{
		Successor:       o.Successor,
		By:              o.By,
		LeftOut:         o.LeftOut,
		Included:        o.Included,
		Relayed:         o.Relayed,
		Removed:         o.Removed,
		Unlinks:         o.Unlinks,
		Disputed:        o.Disputed,
		FollowOn:        o.FollowOn,
		LostSinceUnixMs: UnixMS(o.LostSince),
	}
}

func chatOffer(o *pb.Offer) chat.Offer {
	return chat.Offer{
		Successor: o.GetSuccessor(),
		By:        o.GetBy(),
		LeftOut:   o.GetLeftOut(),
		Included:  o.GetIncluded(),
		Relayed:   o.GetRelayed(),
		Removed:   o.GetRemoved(),
		Unlinks:   o.GetUnlinks(),
		Disputed:  o.GetDisputed(),
		FollowOn:  o.GetFollowOn(),
		LostSince: ChatTime(o.GetLostSinceUnixMs()),
	}
}

// Workspace converts w to its message.
func Workspace(w chat.Workspace) *pb.Workspace {
	out := &pb.Workspace{Drafts: w.Drafts}
	for _, f := range w.Folders {
		out.Folders = append(out.Folders, &pb.RoomFolder{Id: f.ID, Name: f.Name, Rooms: f.Rooms})
	}
	return out
}

// ChatWorkspace is the inverse of [Workspace].
func ChatWorkspace(w *pb.Workspace) chat.Workspace {
	out := chat.Workspace{Drafts: w.GetDrafts()}
	for _, f := range w.GetFolders() {
		out.Folders = append(out.Folders, chat.Folder{ID: f.GetId(), Name: f.GetName(), Rooms: f.GetRooms()})
	}
	return out
}

// LinkCandidate converts c to its message.
func LinkCandidate(c chat.LinkCandidate) *pb.LinkCandidate {
	return &pb.LinkCandidate{PeerId: c.PeerID, Name: c.Name, Number: c.Number, IsNew: c.IsNew}
}

// ChatLinkCandidate is the inverse of [LinkCandidate].
func ChatLinkCandidate(c *pb.LinkCandidate) chat.LinkCandidate {
	return chat.LinkCandidate{PeerID: c.GetPeerId(), Name: c.GetName(), Number: c.GetNumber(), IsNew: c.GetIsNew()}
}

// Keeping converts k to its message.
func Keeping(k *chat.Keeping) *pb.Keeping {
	return &pb.Keeping{
		On:           k.On,
		Settles:      k.Settles,
		HoldsDirect:  k.HoldsDirect,
		FileBytes:    k.FileBytes,
		Scope:        string(k.Reach.Scope),
		Internet:     string(k.Reach.Internet),
		Others:       k.Others,
		SettlesLater: k.SettlesLater,
		Awaited:      k.Awaited,
		MailboxPort:  int32(k.MailboxPort),
	}
}

// ChatKeeping is the inverse of [Keeping].
func ChatKeeping(k *pb.Keeping) chat.Keeping {
	return chat.Keeping{
		On:           k.GetOn(),
		Settles:      k.GetSettles(),
		HoldsDirect:  k.GetHoldsDirect(),
		FileBytes:    k.GetFileBytes(),
		Reach:        chat.LinkReach{Scope: chat.LinkScope(k.GetScope()), Internet: chat.InternetState(k.GetInternet())},
		Others:       k.GetOthers(),
		SettlesLater: k.GetSettlesLater(),
		Awaited:      k.GetAwaited(),
		MailboxPort:  int(k.GetMailboxPort()),
	}
}
