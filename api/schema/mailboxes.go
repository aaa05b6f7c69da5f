package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrNoMailboxes is returned if the node does not implement [chat.Mailboxes] or [chat.MailboxAdmin].
var ErrNoMailboxes error = chat.Errorf(chat.CodeLater, "The running node does not support mailboxes.").
	WithHint("Update Tertulia on the node's computer, and restart the node.")

// Mailbox converts b to its protobuf form.
func Mailbox(b chat.Mailbox) *pb.Mailbox {
	return &pb.Mailbox{
		Name:    b.Name,
		PeerId:  b.PeerID,
		Online:  b.Online,
		Settles: b.Settles,
		Votes:   b.Votes,
		Full:    string(b.Full),
		Keeper:  b.Keeper,
	}
}

// ChatMailbox is the inverse of Mailbox.
func ChatMailbox(b *pb.Mailbox) chat.Mailbox {
	return chat.Mailbox{
		Name:    b.GetName(),
		PeerID:  b.GetPeerId(),
		Online:  b.GetOnline(),
		Settles: b.GetSettles(),
		Votes:   b.GetVotes(),
		Full:    chat.Fullness(b.GetFull()),
		Keeper:  b.GetKeeper(),
	}
}

// Mailboxes converts bs to protobuf form.
func Mailboxes(bs []chat.Mailbox) []*pb.Mailbox { return each(bs, Mailbox) }

// ChatMailboxes is the inverse of Mailboxes.
func ChatMailboxes(bs []*pb.Mailbox) []chat.Mailbox { return each(bs, ChatMailbox) }

// MailboxLink converts l to its protobuf form.
func MailboxLink(l chat.MailboxLink) *pb.MailboxLink {
	return &pb.MailboxLink{Id: l.ID, Label: l.Label, Link: l.Link, MadeUnixMs: UnixMS(l.Made), Rooms: int64(l.Rooms)}
}

// ChatMailboxLink is the inverse of MailboxLink.
func ChatMailboxLink(l *pb.MailboxLink) chat.MailboxLink {
	return chat.MailboxLink{
		ID:    l.GetId(),
		Label: l.GetLabel(),
		Link:  l.GetLink(),
		Made:  ChatTime(l.GetMadeUnixMs()),
		Rooms: int(l.GetRooms()),
	}
}

// MailboxLinks converts ls to protobuf form.
func MailboxLinks(ls []chat.MailboxLink) []*pb.MailboxLink { return each(ls, MailboxLink) }

// ChatMailboxLinks is the inverse of MailboxLinks.
func ChatMailboxLinks(ls []*pb.MailboxLink) []chat.MailboxLink { return each(ls, ChatMailboxLink) }

// MailboxLimits converts l to its protobuf form.
func MailboxLimits(l chat.MailboxLimits) *pb.MailboxLimits {
	return &pb.MailboxLimits{Bytes: l.Bytes, FileDays: int64(l.FileDays)}
}

// ChatMailboxLimits is the inverse of MailboxLimits.
func ChatMailboxLimits(l *pb.MailboxLimits) chat.MailboxLimits {
	return chat.MailboxLimits{Bytes: l.GetBytes(), FileDays: int(l.GetFileDays())}
}

func mailboxStatus(s *chat.MailboxStatus) *pb.MailboxStatus {
	if s == nil {
		return nil
	}
	return &pb.MailboxStatus{Limits: MailboxLimits(s.Limits), Rooms: each(s.Rooms, keptRoom)}
}

func chatMailboxStatus(s *pb.MailboxStatus) *chat.MailboxStatus {
	if s == nil {
		return nil
	}
	return &chat.MailboxStatus{Limits: ChatMailboxLimits(s.GetLimits()), Rooms: each(s.GetRooms(), chatKeptRoom)}
}

func keptRoom(r chat.KeptRoom) *pb.KeptRoom {
	return &pb.KeptRoom{
		Id:         r.ID,
		Name:       r.Name,
		Link:       r.Link,
		Members:    int64(r.Members),
		Online:     int64(r.Online),
		Entries:    r.Entries,
		EntryBytes: r.EntryBytes,
		Files:      int64(r.Files),
		FileBytes:  r.FileBytes,
		Requests:   int64(r.Requests),
		Limits:     MailboxLimits(r.Limits),
		Full:       string(r.Full),
		Votes:      r.Votes,
	}
}

func chatKeptRoom(r *pb.KeptRoom) chat.KeptRoom {
	return chat.KeptRoom{
		ID:         r.GetId(),
		Name:       r.GetName(),
		Link:       r.GetLink(),
		Members:    int(r.GetMembers()),
		Online:     int(r.GetOnline()),
		Entries:    r.GetEntries(),
		EntryBytes: r.GetEntryBytes(),
		Files:      int(r.GetFiles()),
		FileBytes:  r.GetFileBytes(),
		Requests:   int(r.GetRequests()),
		Limits:     ChatMailboxLimits(r.GetLimits()),
		Full:       chat.Fullness(r.GetFull()),
		Votes:      r.GetVotes(),
	}
}
