package schema

import (
	"time"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Reader converts r to its protobuf form.
func Reader(r chat.Reader) *pb.Reader {
	return &pb.Reader{Person: person(r.Person), UpTo: r.UpTo, Joined: r.Joined, Beyond: r.Beyond.IDs()}
}

// optionalReader is like Reader, but returns nil for the zero value.
func optionalReader(r chat.Reader) *pb.Reader {
	if r == (chat.Reader{}) {
		return nil
	}
	return Reader(r)
}

// ChatReader is the inverse of Reader.
func ChatReader(r *pb.Reader) chat.Reader {
	return chat.Reader{
		Person: chatPerson(r.GetPerson()),
		UpTo:   r.GetUpTo(),
		Joined: r.GetJoined(),
		Beyond: chat.MessageSetOf(r.GetBeyond()...),
	}
}

// Readers converts rs to protobuf form.
func Readers(rs []chat.Reader) []*pb.Reader { return each(rs, Reader) }

// ChatReaders is the inverse of Readers.
func ChatReaders(rs []*pb.Reader) []chat.Reader { return each(rs, ChatReader) }

func person(p chat.Person) *pb.Person {
	return &pb.Person{
		Name:      p.Name,
		Id:        p.ID,
		Bot:       p.Bot,
		Owner:     p.Owner,
		Verified:  p.Verified,
		Blocked:   p.Blocked,
		Namesake:  string(p.Namesake),
		Tag:       p.Tag,
		Phone:     p.Phone,
		Here:      p.Here,
		Elsewhere: p.Elsewhere,
		Away:      p.Away,
	}
}

func chatPerson(p *pb.Person) chat.Person {
	return chat.Person{
		Name:      p.GetName(),
		ID:        p.GetId(),
		Bot:       p.GetBot(),
		Owner:     p.GetOwner(),
		Verified:  p.GetVerified(),
		Blocked:   p.GetBlocked(),
		Namesake:  chat.Namesake(p.GetNamesake()),
		Tag:       p.GetTag(),
		Phone:     p.GetPhone(),
		Here:      p.GetHere(),
		Elsewhere: p.GetElsewhere(),
		Away:      p.GetAway(),
	}
}

func portrait(p chat.Portrait) *pb.PortraitInfo {
	return &pb.PortraitInfo{Person: p.Person, Version: p.Version, Mine: p.Mine}
}

func chatPortrait(p *pb.PortraitInfo) chat.Portrait {
	return chat.Portrait{Person: p.GetPerson(), Version: p.GetVersion(), Mine: p.GetMine()}
}

// Comparison converts c to its protobuf form.
func Comparison(c chat.Comparison) *pb.CompareResponse {
	return &pb.CompareResponse{Person: person(c.Person), Code: c.Code}
}

// ChatComparison is the inverse of Comparison.
func ChatComparison(c *pb.CompareResponse) chat.Comparison {
	return chat.Comparison{Person: chatPerson(c.GetPerson()), Code: c.GetCode()}
}

// RoomSettings converts s to its protobuf form.
func RoomSettings(s chat.RoomSettings) *pb.RoomSettings {
	return &pb.RoomSettings{
		Notify:            string(s.Notify),
		HideRead:          s.HideRead,
		Nearby:            s.Nearby,
		KeepDays:          int64(s.KeepDays),
		FetchBelow:        s.FetchBelow,
		Pinned:            &s.Pinned,
		Archived:          &s.Archived,
		MarkedUnread:      &s.MarkedUnread,
		MutedUntilUnixMs:  &s.MutedUntil,
		NearbyUntilUnixMs: &s.NearbyUntil,
	}
}

// ChatRoomSettings is the inverse of RoomSettings.
func ChatRoomSettings(s *pb.RoomSettings) chat.RoomSettings {
	return chat.RoomSettings{
		Notify:       chat.Notify(s.GetNotify()),
		HideRead:     s.GetHideRead(),
		Nearby:       s.GetNearby(),
		KeepDays:     int(s.GetKeepDays()),
		FetchBelow:   s.GetFetchBelow(),
		Pinned:       s.GetPinned(),
		Archived:     s.GetArchived(),
		MarkedUnread: s.GetMarkedUnread(),
		MutedUntil:   s.GetMutedUntilUnixMs(),
		NearbyUntil:  s.GetNearbyUntilUnixMs(),
	}
}

func merge(m chat.Merge) *pb.Merge {
	return &pb.Merge{FromUnixMs: UnixMS(m.From), ToUnixMs: UnixMS(m.To), Before: m.Before, Count: int64(m.Count)}
}

func chatMerge(m *pb.Merge) chat.Merge {
	return chat.Merge{
		From:   ChatTime(m.GetFromUnixMs()),
		To:     ChatTime(m.GetToUnixMs()),
		Before: m.GetBefore(),
		Count:  int(m.GetCount()),
	}
}

func link(l chat.Link) *pb.Link {
	return &pb.Link{A: l.A, B: l.B, RttNs: int64(l.RTT), Relayed: l.Relayed}
}

func chatLink(l *pb.Link) chat.Link {
	return chat.Link{A: l.GetA(), B: l.GetB(), RTT: time.Duration(l.GetRttNs()), Relayed: l.GetRelayed()}
}

func turn(t chat.LeaderChange) *pb.Turn {
	return &pb.Turn{
		TimeUnixMs: UnixMS(t.Time),
		Type:       string(t.Type),
		Term:       t.Term,
		Leader:     t.Leader,
		Epoch:      t.Epoch,
		Ordering:   string(t.Order),
		View:       t.View,
		Reason:     t.Reason,
	}
}

func chatTurn(t *pb.Turn) chat.LeaderChange {
	return chat.LeaderChange{
		Time:   ChatTime(t.GetTimeUnixMs()),
		Type:   chat.EventType(t.GetType()),
		Term:   t.GetTerm(),
		Leader: t.GetLeader(),
		Epoch:  t.GetEpoch(),
		Order:  chat.Order(t.GetOrdering()),
		View:   t.GetView(),
		Reason: t.GetReason(),
	}
}

// Confirmations converts cs to protobuf form.
func Confirmations(cs []chat.Confirmation) []*pb.Confirmation {
	return each(cs, func(c chat.Confirmation) *pb.Confirmation {
		return &pb.Confirmation{Message: Message(c.Message), Readers: each(c.Readers, person)}
	})
}

// ChatConfirmations is the inverse of Confirmations.
func ChatConfirmations(cs []*pb.Confirmation) []chat.Confirmation {
	return each(cs, func(c *pb.Confirmation) chat.Confirmation {
		return chat.Confirmation{Message: ChatMessage(c.GetMessage()), Readers: each(c.GetReaders(), chatPerson)}
	})
}

// Info converts i to its protobuf form.
func Info(i chat.Info) *pb.InfoResponse {
	return &pb.InfoResponse{
		Message: Message(i.Message),
		Author:  member(i.Author),
		Parents: each(i.Parents, func(p chat.Parent) *pb.Parent {
			return &pb.Parent{Id: p.ID, Name: p.Name, Text: p.Text}
		}),
		ArrivedUnixMs: UnixMS(i.Arrived),
		Holders:       i.Holders,
		Missing:       i.Missing,
		Readers:       each(i.Readers, person),
		Verified:      i.Signed,
		Seq:           i.Seq,
		Term:          i.Term,
		Earlier: each(i.Earlier, func(v chat.Version) *pb.Version {
			return &pb.Version{Text: v.Text, TimeUnixMs: UnixMS(v.Time)}
		}),
	}
}

// ChatInfo is the inverse of Info.
func ChatInfo(i *pb.InfoResponse) chat.Info {
	return chat.Info{
		Message: ChatMessage(i.GetMessage()),
		Author:  chatMember(i.GetAuthor()),
		Parents: each(i.GetParents(), func(p *pb.Parent) chat.Parent {
			return chat.Parent{ID: p.GetId(), Name: p.GetName(), Text: p.GetText()}
		}),
		Arrived: ChatTime(i.GetArrivedUnixMs()),
		Holders: i.GetHolders(),
		Missing: i.GetMissing(),
		Readers: each(i.GetReaders(), chatPerson),
		Signed:  i.GetVerified(),
		Seq:     i.GetSeq(),
		Term:    i.GetTerm(),
		Earlier: each(i.GetEarlier(), func(v *pb.Version) chat.Version {
			return chat.Version{Text: v.GetText(), Time: ChatTime(v.GetTimeUnixMs())}
		}),
	}
}

// Nearby converts rooms to protobuf form.
func Nearby(rs []chat.Nearby) []*pb.NearbyRoom {
	return each(rs, func(r chat.Nearby) *pb.NearbyRoom {
		return &pb.NearbyRoom{Room: r.Room, RoomId: r.RoomID, By: r.By, Invite: r.Invite, Node: r.Node}
	})
}

// ChatNearby is the inverse of Nearby.
func ChatNearby(rs []*pb.NearbyRoom) []chat.Nearby {
	return each(rs, func(r *pb.NearbyRoom) chat.Nearby {
		return chat.Nearby{
			Room:   r.GetRoom(),
			RoomID: r.GetRoomId(),
			By:     r.GetBy(),
			Invite: r.GetInvite(),
			Node:   r.GetNode(),
		}
	})
}

func newcomer(n chat.Newcomer) *pb.Newcomer {
	return &pb.Newcomer{
		Name:      n.Name,
		NodeId:    n.NodeID,
		PeerId:    n.PeerID,
		InvitedBy: n.InvitedBy,
		Namesake:  string(n.Namesake),
		RemovedBy: n.RemovedBy,
		RefusedBy: n.RefusedBy,
		Phone:     n.Phone,
	}
}

func chatNewcomer(n *pb.Newcomer) chat.Newcomer {
	return chat.Newcomer{
		Name:      n.GetName(),
		NodeID:    n.GetNodeId(),
		PeerID:    n.GetPeerId(),
		InvitedBy: n.GetInvitedBy(),
		Namesake:  chat.Namesake(n.GetNamesake()),
		RemovedBy: n.GetRemovedBy(),
		RefusedBy: n.GetRefusedBy(),
		Phone:     n.GetPhone(),
	}
}

// ErrNoRoomProfiles is the error of a node that does not implement [chat.RoomProfiles].
var ErrNoRoomProfiles = chat.Errorf(chat.CodeInvalid, "This node cannot set a picture or a description.").
	WithHint("Update Tertulia on the node's computer.")
