// Package schema converts between the types of package chat and the API's protobuf messages. Server and
// client share these functions, so values survive the round trip unchanged, except that times are truncated
// to milliseconds.
package schema

import (
	"slices"
	"time"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/locale/words"
)

// Message converts m to its protobuf form.
func Message(m chat.Message) *pb.Message {
	sent := &pb.Message{
		Id:              m.ID,
		Room:            m.Room,
		RoomId:          m.RoomID,
		Kind:            string(m.Kind),
		Origin:          m.Origin,
		Sender:          m.Sender,
		SenderId:        m.SenderID,
		Text:            m.Text,
		ReplyTo:         m.ReplyTo,
		State:           string(m.State),
		Index:           m.Index,
		OrderHash:       m.Hash,
		Epoch:           m.Epoch,
		LeaderId:        m.Leader,
		Late:            m.Late,
		LamportTs:       m.Lamport,
		TimeUnixMs:      UnixMS(m.Time),
		ClientId:        m.ClientID,
		Mine:            m.Mine,
		Unreadable:      m.Unreadable,
		Position:        []byte(m.Position),
		Arrival:         m.Arrival,
		Received:        int64(m.Received),
		Mailed:          m.Mailed,
		Change:          change(m.Change),
		Bot:             m.Bot,
		Verified:        m.Verified,
		Blocked:         m.Blocked,
		LeftBehind:      m.LeftBehind,
		Implied:         m.Implied,
		Namesake:        string(m.Namesake),
		Tag:             m.Tag,
		Edited:          m.Edited,
		EditedUnixMs:    UnixMS(m.EditedAt),
		EditUndelivered: m.EditUndelivered,
		EditOnlyMailed:  m.EditOnlyMailed,
		LackEdit:        m.LackEdit,
		EarlierReaders:  each(m.EarlierReaders, person),
		Pinned:          m.Pinned,
		Hidden:          m.Hidden,
		Reactions: each(m.Reactions, func(r chat.Reaction) *pb.Reaction {
			return &pb.Reaction{Emoji: r.Emoji, By: each(r.By, person), Mine: r.Mine}
		}),
		ForwardedFrom:       m.Forwarded,
		Album:               m.Album,
		LinkPreview:         LinkPreview(m.LinkPreview),
		Replies:             int64(m.Replies),
		DisappearsUnixMs:    UnixMS(m.Disappears),
		TimerSeconds:        TimerSeconds(m.Timer),
		Disappeared:         m.Disappeared,
		OriginalDisappeared: m.OriginalDisappeared,
		Card:                string(m.Card),
	}
	if f := m.File; f != nil {
		sent.File = &pb.File{
			Name:       f.Name,
			Type:       f.Type,
			Size:       f.Size,
			Id:         f.ID,
			State:      string(f.State),
			Here:       f.Here,
			Failure:    string(f.Failure),
			Arriving:   f.Arriving,
			Unfetched:  f.Unfetched,
			Width:      int64(f.Width),
			Height:     int64(f.Height),
			Blur:       f.Blur,
			DurationMs: f.Duration.Milliseconds(),
			Waveform:   []byte(f.Waveform),
		}
	}
	if m.Result != nil {
		sent.Result = card(*m.Result)
	}
	if m.Deleted() {
		sent.DeletedBy = person(m.DeletedBy)
	}
	if m.Pinned {
		sent.PinnedBy = person(m.PinnedBy)
	}
	return sent
}

// ChatMessage is the inverse of Message.
func ChatMessage(m *pb.Message) chat.Message {
	var file *chat.File
	if f := m.GetFile(); f != nil {
		file = &chat.File{
			Name:      f.GetName(),
			Type:      f.GetType(),
			Size:      f.GetSize(),
			ID:        f.GetId(),
			State:     chat.FileState(f.GetState()),
			Here:      f.GetHere(),
			Failure:   chat.FileFailure(f.GetFailure()),
			Arriving:  f.GetArriving(),
			Unfetched: f.GetUnfetched(),
			Width:     int(f.GetWidth()),
			Height:    int(f.GetHeight()),
			Blur:      f.GetBlur(),
			Duration:  time.Duration(f.GetDurationMs()) * time.Millisecond,
			Waveform:  string(f.GetWaveform()),
		}
	}
	return chat.Message{
		File:       file,
		ID:         m.GetId(),
		Room:       m.GetRoom(),
		RoomID:     m.GetRoomId(),
		Kind:       kindOf(m.GetKind()),
		Origin:     m.GetOrigin(),
		Sender:     m.GetSender(),
		SenderID:   m.GetSenderId(),
		Text:       m.GetText(),
		ReplyTo:    m.GetReplyTo(),
		State:      chat.State(m.GetState()),
		Index:      m.GetIndex(),
		Hash:       m.GetOrderHash(),
		Epoch:      m.GetEpoch(),
		Leader:     m.GetLeaderId(),
		Late:       m.GetLate(),
		Lamport:    m.GetLamportTs(),
		Time:       ChatTime(m.GetTimeUnixMs()),
		ClientID:   m.GetClientId(),
		Mine:       m.GetMine(),
		Unreadable: m.GetUnreadable(),
		Position:   string(m.GetPosition()),
		Arrival:    m.GetArrival(),
		Received:   int(m.GetReceived()),
		Mailed:     m.GetMailed(),
		Change: chat.Change{
			Who:       m.GetChange().GetWho(),
			Old:       m.GetChange().GetOld(),
			New:       m.GetChange().GetNew(),
			By:        m.GetChange().GetBy(),
			Overruled: m.GetChange().GetOverruled(),
			At:        m.GetChange().GetAt(),
			OwnDevice: m.GetChange().GetOwnDevice(),
			Phone:     m.GetChange().GetPhone(),
			Moved:     m.GetChange().GetMoved(),
			Lapsed:    m.GetChange().GetLapsed(),
		},
		Bot:             m.GetBot(),
		Verified:        m.GetVerified(),
		Blocked:         m.GetBlocked(),
		LeftBehind:      m.GetLeftBehind(),
		Implied:         m.GetImplied(),
		Namesake:        chat.Namesake(m.GetNamesake()),
		Tag:             m.GetTag(),
		Edited:          m.GetEdited(),
		EditedAt:        ChatTime(m.GetEditedUnixMs()),
		EditUndelivered: m.GetEditUndelivered(),
		EditOnlyMailed:  m.GetEditOnlyMailed(),
		LackEdit:        m.GetLackEdit(),
		EarlierReaders:  each(m.GetEarlierReaders(), chatPerson),
		Pinned:          m.GetPinned(),
		PinnedBy:        chatPerson(m.GetPinnedBy()),
		Forwarded:       m.GetForwardedFrom(),
		Album:           m.GetAlbum(),
		Card:            chat.CardType(m.GetCard()),
		Result:          chatResult(m.GetResult()),
		Hidden:          m.GetHidden(),
		DeletedBy:       chatPerson(m.GetDeletedBy()),
		Reactions: each(m.GetReactions(), func(r *pb.Reaction) chat.Reaction {
			return chat.Reaction{Emoji: r.GetEmoji(), By: each(r.GetBy(), chatPerson), Mine: r.GetMine()}
		}),
		LinkPreview: ChatLinkPreview(m.GetLinkPreview()),
		Replies:     int(m.GetReplies()),

		Disappears:          ChatTime(m.GetDisappearsUnixMs()),
		Timer:               time.Duration(m.GetTimerSeconds()) * time.Second,
		Disappeared:         m.GetDisappeared(),
		OriginalDisappeared: m.GetOriginalDisappeared(),
	}
}

// Messages converts ms to protobuf form.
func Messages(ms []chat.Message) []*pb.Message { return each(ms, Message) }

// ChatMessages is the inverse of Messages.
func ChatMessages(ms []*pb.Message) []chat.Message { return each(ms, ChatMessage) }

// Room converts r to its protobuf form.
func Room(r chat.Room) *pb.RoomInfo {
	info := &pb.RoomInfo{
		Id:         r.ID,
		Name:       r.Name,
		Ordering:   string(r.Order),
		State:      string(r.State),
		Progress:   &pb.Progress{Have: r.Progress.Have, Want: r.Progress.Want},
		Members:    int64(r.Members),
		Online:     int64(r.Online),
		Phones:     int64(r.Phones),
		PhonesHere: int64(r.PhonesHere),
		SeenMs:     UnixMS(r.Seen),
		Unread:     int64(r.Unread),
		Mentioned:  r.Mentioned,
		Mentions:   r.Mentions,
		Total:      r.Total,
		FinalIndex: r.FinalIndex,

		UndeliveredFiles:  int64(r.UndeliveredFiles),
		UndeliveredChange: r.UndeliveredChange,
		KeeperDelivers:    r.KeeperDelivers,
		VisibleHere:       r.VisibleHere,
		ReadElsewhere:     optionalReader(r.ReadElsewhere),
		DisappearSeconds:  TimerSeconds(r.Timer),
		Description:       r.Description,

		Waiting:      waiting(r.Waiting),
		FirstUnread:  r.FirstUnread,
		Readers:      Readers(r.Readers),
		Typing:       each(r.Typing, person),
		Settings:     RoomSettings(r.Settings),
		Merges:       each(r.Merges, merge),
		Admin:        r.Admin,
		LoneAdmin:    r.LoneAdmin,
		OnlyCopy:     r.OnlyCopy,
		LeaveReturns: r.LeaveReturns,
		KeptHere:     r.KeptHere,
		Rules:        each(r.Rules, func(r chat.Rule) string { return string(r) }),
		Newcomers:    each(r.Newcomers, newcomer),
		Claims:       each(r.Claims, claim),
		Refused:      each(r.Refused, newcomer),
		Forked:       r.Forked,
		Kind:         string(r.Kind),
		Outsiders:    r.Outsiders,
		Mailboxes:    Mailboxes(r.Mailboxes),
		Settlers:     r.Settlers,

		Offers:       each(r.Offers, offer),
		Continues:    r.Continues,
		EarlierTotal: r.EarlierTotal,
		Successor:    r.Successor,
	}
	if r.State == chat.Joining || r.State == chat.Failed {
		info.Reason = words.Waiting(r.ID, r.Waiting)
	}
	if slices.Contains(waitsForMembers, r.Waiting.Reason) {
		info.WaitsFor = r.Waiting.Members
	}
	if r.With.ID != "" {
		info.With = person(r.With)
	}
	if r.Last != nil {
		info.Last = Message(*r.Last)
	}
	return info
}

// waitsForMembers lists the wait reasons for which chat.Waiting.Members names the members being waited for.
var waitsForMembers = []chat.WaitReason{
	chat.WaitNobody,
	chat.WaitReturn,
	chat.WaitAnswer,
	chat.WaitConsent,
	chat.WaitCreator,
	chat.WaitApproval,
}

// ChatRoom is the inverse of Room.
func ChatRoom(r *pb.RoomInfo) chat.Room {
	room := chat.Room{
		ID:         r.GetId(),
		Name:       r.GetName(),
		Order:      chat.Order(r.GetOrdering()),
		State:      chat.RoomState(r.GetState()),
		Progress:   chat.Progress{Have: r.GetProgress().GetHave(), Want: r.GetProgress().GetWant()},
		Members:    int(r.GetMembers()),
		Online:     int(r.GetOnline()),
		Phones:     int(r.GetPhones()),
		PhonesHere: int(r.GetPhonesHere()),
		Seen:       ChatTime(r.GetSeenMs()),
		Unread:     int(r.GetUnread()),
		Mentioned:  r.GetMentioned(),
		Mentions:   r.GetMentions(),
		Total:      r.GetTotal(),
		FinalIndex: r.GetFinalIndex(),

		UndeliveredFiles:  int(r.GetUndeliveredFiles()),
		UndeliveredChange: r.GetUndeliveredChange(),
		KeeperDelivers:    r.GetKeeperDelivers(),
		VisibleHere:       r.GetVisibleHere(),
		ReadElsewhere:     ChatReader(r.GetReadElsewhere()),
		Timer:             time.Duration(r.GetDisappearSeconds()) * time.Second,
		Description:       r.GetDescription(),

		Waiting:      chatWaiting(r.GetWaiting()),
		FirstUnread:  r.GetFirstUnread(),
		Readers:      ChatReaders(r.GetReaders()),
		Typing:       each(r.GetTyping(), chatPerson),
		Settings:     ChatRoomSettings(r.GetSettings()),
		Merges:       each(r.GetMerges(), chatMerge),
		Admin:        r.GetAdmin(),
		LoneAdmin:    r.GetLoneAdmin(),
		OnlyCopy:     r.GetOnlyCopy(),
		LeaveReturns: r.GetLeaveReturns(),
		KeptHere:     r.GetKeptHere(),
		Rules:        each(r.GetRules(), func(r string) chat.Rule { return chat.Rule(r) }),
		Newcomers:    each(r.GetNewcomers(), chatNewcomer),
		Claims:       each(r.GetClaims(), chatClaim),
		Refused:      each(r.GetRefused(), chatNewcomer),
		Forked:       r.GetForked(),
		Kind:         chat.RoomKind(r.GetKind()),
		With:         chatPerson(r.GetWith()),
		Outsiders:    r.GetOutsiders(),
		Mailboxes:    ChatMailboxes(r.GetMailboxes()),
		Settlers:     r.GetSettlers(),

		Offers:       each(r.GetOffers(), chatOffer),
		Continues:    r.GetContinues(),
		EarlierTotal: r.GetEarlierTotal(),
		Successor:    r.GetSuccessor(),
	}
	if r.GetLast() != nil {
		last := ChatMessage(r.GetLast())
		room.Last = &last
	}
	return room
}

// Rooms converts rs to protobuf form.
func Rooms(rs []chat.Room) []*pb.RoomInfo { return each(rs, Room) }

// ChatRooms is the inverse of Rooms.
func ChatRooms(rs []*pb.RoomInfo) []chat.Room { return each(rs, ChatRoom) }

// Members converts ms to protobuf form.
func Members(ms []chat.Member) []*pb.Member {
	return each(ms, member)
}

func member(m chat.Member) *pb.Member {
	return &pb.Member{
		Name:        m.Name,
		PeerId:      m.PeerID,
		Fingerprint: m.Fingerprint,
		Creator:     m.Creator,
		Admin:       uint32(m.Admin),
		Self:        m.Self,
		State:       string(m.State),
		Title:       m.Title,
		People:      each(m.People, person),
		LetInBy:     m.LetInBy,
		LinkedTo:    m.LinkedTo,
		SeenMs:      UnixMS(m.Seen),
		Settles:     m.Settles,
		Leaving:     m.Leaving,
	}
}

// ChatMembers is the inverse of Members.
func ChatMembers(ms []*pb.Member) []chat.Member {
	return each(ms, chatMember)
}

func chatMember(m *pb.Member) chat.Member {
	return chat.Member{
		Name:        m.GetName(),
		PeerID:      m.GetPeerId(),
		Fingerprint: m.GetFingerprint(),
		Creator:     m.GetCreator(),
		Admin:       int(m.GetAdmin()),
		Self:        m.GetSelf(),
		State:       chat.PeerState(m.GetState()),
		Title:       m.GetTitle(),
		People:      each(m.GetPeople(), chatPerson),
		LetInBy:     m.GetLetInBy(),
		LinkedTo:    m.GetLinkedTo(),
		Seen:        ChatTime(m.GetSeenMs()),
		Settles:     m.GetSettles(),
		Leaving:     m.GetLeaving(),
	}
}

// View converts v to its protobuf form.
func View(v chat.View) *pb.ViewResponse {
	return &pb.ViewResponse{
		NodeId:    v.NodeID,
		PeerId:    v.PeerID,
		Username:  v.Username,
		Portraits: each(v.Portraits, portrait),
		Rooms:     Rooms(v.Rooms),
		Peers:     each(v.Peers, peer),
		Online:    int64(v.Online),
		Healthy:   v.Healthy,
		Blocked:   each(v.Blocked, person),
		Warnings:  each(v.Warnings, warning),
		Network:   words.Network(v),

		Internet:        string(v.Internet),
		SuggestInternet: v.SuggestInternet,
	}
}

// ChatView is the inverse of View.
func ChatView(v *pb.ViewResponse) chat.View {
	return chat.View{
		NodeID:    v.GetNodeId(),
		PeerID:    v.GetPeerId(),
		Username:  v.GetUsername(),
		Portraits: each(v.GetPortraits(), chatPortrait),
		Rooms:     ChatRooms(v.GetRooms()),
		Peers:     each(v.GetPeers(), chatPeer),
		Online:    int(v.GetOnline()),
		Healthy:   v.GetHealthy(),
		Blocked:   each(v.GetBlocked(), chatPerson),
		Warnings:  each(v.GetWarnings(), chatWarning),

		Internet:        chat.InternetState(v.GetInternet()),
		SuggestInternet: v.GetSuggestInternet(),
	}
}

// Changes converts c to its protobuf form.
func Changes(c chat.Changes) *pb.ChangesResponse {
	return &pb.ChangesResponse{All: c.All, Node: c.Node, Rooms: c.Rooms}
}

// ChatChanges is the inverse of Changes.
func ChatChanges(c *pb.ChangesResponse) chat.Changes {
	return chat.Changes{All: c.GetAll(), Node: c.GetNode(), Rooms: c.GetRooms()}
}

// Status converts s to its protobuf form.
func Status(s chat.Status) *pb.StatusResponse {
	return &pb.StatusResponse{
		NodeId:   s.NodeID,
		PeerId:   s.PeerID,
		Version:  s.Version,
		UptimeMs: s.Uptime.Milliseconds(),
		Addrs:    s.Addrs,
		Peers:    each(s.Peers, peer),
		Rooms:    each(s.Rooms, roomStatus),
		Refused:  s.Refused,
		Disk:     s.Disk,
		Relay: &pb.Relaying{
			Places:      int64(s.Relay.Places),
			Connections: int64(s.Relay.Connections),
			Bytes:       s.Relay.Bytes,
		},
		Used:          s.Used,
		Free:          s.Free,
		Unconverted:   int64(s.Unconverted),
		Outside:       string(s.Outside),
		Internet:      string(s.Internet),
		Announcements: announcements(s.Announcements),
		Warnings:      each(s.Warnings, warning),
		Mailbox:       mailboxStatus(s.Mailbox),
	}
}

// ChatStatus is the inverse of Status.
func ChatStatus(s *pb.StatusResponse) chat.Status {
	return chat.Status{
		NodeID:        s.GetNodeId(),
		PeerID:        s.GetPeerId(),
		Version:       s.GetVersion(),
		Uptime:        time.Duration(s.GetUptimeMs()) * time.Millisecond,
		Addrs:         s.GetAddrs(),
		Peers:         each(s.GetPeers(), chatPeer),
		Rooms:         each(s.GetRooms(), chatRoomStatus),
		Refused:       s.GetRefused(),
		Disk:          s.GetDisk(),
		Used:          s.GetUsed(),
		Free:          s.GetFree(),
		Unconverted:   int(s.GetUnconverted()),
		Outside:       chat.Outside(s.GetOutside()),
		Internet:      chat.InternetState(s.GetInternet()),
		Announcements: chatAnnouncements(s.GetAnnouncements()),
		Warnings:      each(s.GetWarnings(), chatWarning),
		Mailbox:       chatMailboxStatus(s.GetMailbox()),
		Relay: chat.Relaying{
			Places:      int(s.GetRelay().GetPlaces()),
			Connections: int(s.GetRelay().GetConnections()),
			Bytes:       s.GetRelay().GetBytes(),
		},
	}
}

func warning(w chat.Warning) *pb.Warning {
	return &pb.Warning{
		Kind:      string(w.Kind),
		Room:      w.Room,
		RoomId:    w.RoomID,
		Members:   w.Members,
		Bytes:     w.Bytes,
		Index:     w.Index,
		TimeMs:    w.Time.Milliseconds(),
		Enough:    int64(w.Enough),
		Creator:   w.Creator,
		Port:      int64(w.Port),
		OwnPort:   int64(w.OwnPort),
		File:      w.File,
		OnlyFiles: w.OnlyFiles,
		Removed:   w.Removed,
		Former:    w.Former,
		Admin:     w.Admin,
		Member:    w.Member,
		PeerId:    w.PeerID,
		DnsName:   w.DNSName,
		Shortage:  string(w.Shortage),
		Cause:     w.Cause,
		Detail:    w.Detail,
		Hint:      w.Hint,
		Barrier:   string(w.Barrier),
		Affects:   w.Affects,
		HasKeeper: w.HasKeeper,
		Count:     int64(w.Count),
	}
}

func chatWarning(w *pb.Warning) chat.Warning {
	return chat.Warning{
		Kind:      chat.WarningKind(w.GetKind()),
		Room:      w.GetRoom(),
		RoomID:    w.GetRoomId(),
		Members:   w.GetMembers(),
		Bytes:     w.GetBytes(),
		Index:     w.GetIndex(),
		Time:      time.Duration(w.GetTimeMs()) * time.Millisecond,
		Enough:    int(w.GetEnough()),
		Creator:   w.GetCreator(),
		Port:      int(w.GetPort()),
		OwnPort:   int(w.GetOwnPort()),
		File:      w.GetFile(),
		OnlyFiles: w.GetOnlyFiles(),
		Removed:   w.GetRemoved(),
		Former:    w.GetFormer(),
		Admin:     w.GetAdmin(),
		Member:    w.GetMember(),
		PeerID:    w.GetPeerId(),
		DNSName:   w.GetDnsName(),
		Shortage:  chat.Shortage(w.GetShortage()),
		Cause:     w.GetCause(),
		Detail:    w.GetDetail(),
		Hint:      w.GetHint(),
		Barrier:   chat.Barrier(w.GetBarrier()),
		Affects:   w.GetAffects(),
		HasKeeper: w.GetHasKeeper(),
		Count:     int(w.GetCount()),
	}
}

// Event converts e to its protobuf form.
func Event(e chat.Event) *pb.EventsResponse {
	return &pb.EventsResponse{
		Type:     string(e.Type),
		NodeId:   e.NodeID,
		Title:    e.Title,
		State:    e.State,
		Room:     e.Room,
		RoomId:   e.RoomID,
		Waiting:  waiting(e.Waiting),
		Reason:   words.ForPrograms(words.Waiting(e.RoomID, e.Waiting)),
		Term:     e.Term,
		Leader:   e.Leader,
		Epoch:    e.Epoch,
		Ordering: string(e.Order),
		View:     e.View,

		RemovedBy: e.RemovedBy,
		PersonId:  e.PersonID,
	}
}

// ChatEvent is the inverse of Event.
func ChatEvent(e *pb.EventsResponse) chat.Event {
	return chat.Event{
		Type:    chat.EventType(e.GetType()),
		NodeID:  e.GetNodeId(),
		Title:   e.GetTitle(),
		State:   e.GetState(),
		Room:    e.GetRoom(),
		RoomID:  e.GetRoomId(),
		Waiting: chatWaiting(e.GetWaiting()),
		Term:    e.GetTerm(),
		Leader:  e.GetLeader(),
		Epoch:   e.GetEpoch(),
		Order:   chat.Order(e.GetOrdering()),
		View:    e.GetView(),

		RemovedBy: e.GetRemovedBy(),
		PersonID:  e.GetPersonId(),
	}
}

func peer(p chat.Peer) *pb.Peer {
	return &pb.Peer{
		Name:    p.Name,
		PeerId:  p.PeerID,
		State:   string(p.State),
		RttNs:   int64(p.RTT),
		Addr:    p.Addr,
		Relayed: p.Relayed,
		Title:   p.Title,
		Near:    p.Near,
		Via:     p.Via,
		HeardBy: p.HeardBy,
	}
}

func chatPeer(p *pb.Peer) chat.Peer {
	return chat.Peer{
		Name:    p.GetName(),
		PeerID:  p.GetPeerId(),
		State:   chat.PeerState(p.GetState()),
		RTT:     time.Duration(p.GetRttNs()),
		Addr:    p.GetAddr(),
		Relayed: p.GetRelayed(),
		Title:   p.GetTitle(),
		Near:    p.GetNear(),
		Via:     p.GetVia(),
		HeardBy: p.GetHeardBy(),
	}
}

func roomStatus(r chat.RoomStatus) *pb.RoomStatus {
	return &pb.RoomStatus{
		Name:       r.Name,
		Id:         r.ID,
		Ordering:   string(r.Order),
		State:      string(r.State),
		Epoch:      r.Epoch,
		View:       r.View,
		Leader:     r.Leader,
		Leads:      r.Leads,
		Term:       r.Term,
		Voters:     r.Voters,
		FinalIndex: r.FinalIndex,
		OrderHash:  r.OrderHash,
		Tentative:  r.Tentative,
		WaitingFor: r.WaitingFor,
		Clocks:     r.Clocks,
		Replicas: each(r.Replicas, func(r chat.Replica) *pb.Replica {
			return &pb.Replica{NodeId: r.NodeID, FinalIndex: r.FinalIndex, OrderHash: r.OrderHash, Diverged: r.Diverged}
		}),
		TailHash: r.TailHash,
		Parked:   int64(r.Parked),
		Diverged: r.Diverged,
		Forked:   r.Forked,
		Titles:   r.Titles,
		Links:    each(r.Links, link),
		Turns:    each(r.Turns, turn),
	}
}

func chatRoomStatus(r *pb.RoomStatus) chat.RoomStatus {
	return chat.RoomStatus{
		Name:       r.GetName(),
		ID:         r.GetId(),
		Order:      chat.Order(r.GetOrdering()),
		State:      chat.RoomState(r.GetState()),
		Epoch:      r.GetEpoch(),
		View:       r.GetView(),
		Leader:     r.GetLeader(),
		Leads:      r.GetLeads(),
		Term:       r.GetTerm(),
		Voters:     r.GetVoters(),
		FinalIndex: r.GetFinalIndex(),
		OrderHash:  r.GetOrderHash(),
		Tentative:  r.GetTentative(),
		WaitingFor: r.GetWaitingFor(),
		Clocks:     r.GetClocks(),
		Replicas: each(r.GetReplicas(), func(r *pb.Replica) chat.Replica {
			return chat.Replica{
				NodeID:     r.GetNodeId(),
				FinalIndex: r.GetFinalIndex(),
				OrderHash:  r.GetOrderHash(),
				Diverged:   r.GetDiverged(),
			}
		}),
		TailHash: r.GetTailHash(),
		Parked:   int(r.GetParked()),
		Diverged: r.GetDiverged(),
		Forked:   r.GetForked(),
		Titles:   r.GetTitles(),
		Links:    each(r.GetLinks(), chatLink),
		Turns:    each(r.GetTurns(), chatTurn),
	}
}

// change converts c to its protobuf form, or returns nil for the zero Change.
func change(c chat.Change) *pb.Change {
	if c == (chat.Change{}) {
		return nil
	}
	return &pb.Change{
		Who:       c.Who,
		Old:       c.Old,
		New:       c.New,
		By:        c.By,
		Overruled: c.Overruled,
		At:        c.At,
		OwnDevice: c.OwnDevice,
		Phone:     c.Phone,
		Moved:     c.Moved,
		Lapsed:    c.Lapsed,
	}
}

func waiting(w chat.Waiting) *pb.Waiting {
	if w.Reason == "" {
		return nil
	}
	return &pb.Waiting{
		Reason:     string(w.Reason),
		Members:    w.Members,
		Index:      w.Index,
		Enough:     int64(w.Enough),
		Away:       w.Away,
		Unlinked:   w.Unlinked,
		Restored:   w.Restored,
		Recorded:   w.Recorded,
		Removed:    w.Removed,
		Former:     w.Former,
		Unfollowed: w.Unfollowed,
		Together:   w.Together,
	}
}

func chatWaiting(w *pb.Waiting) chat.Waiting {
	return chat.Waiting{
		Reason:     chat.WaitReason(w.GetReason()),
		Members:    w.GetMembers(),
		Index:      w.GetIndex(),
		Enough:     int(w.GetEnough()),
		Away:       w.GetAway(),
		Unlinked:   w.GetUnlinked(),
		Restored:   w.GetRestored(),
		Recorded:   w.GetRecorded(),
		Removed:    w.GetRemoved(),
		Former:     w.GetFormer(),
		Unfollowed: w.GetUnfollowed(),
		Together:   w.GetTogether(),
	}
}

// each applies turn to every element of list. It returns nil for an empty list, as protobuf decoding does.
func each[A, B any](list []A, turn func(A) B) []B {
	if len(list) == 0 {
		return nil
	}
	turned := make([]B, len(list))
	for i, a := range list {
		turned[i] = turn(a)
	}
	return turned
}

// UnixMS returns t in Unix milliseconds, or 0 for the zero time.
func UnixMS(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

// ChatTime is the inverse of UnixMS.
func ChatTime(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms).UTC()
}

// kindOf parses a message kind. Unrecognised kinds, which a newer node may send, become KindUnknown.
func kindOf(name string) chat.Kind {
	switch k := chat.Kind(name); k {
	case chat.KindText, chat.KindJoined, chat.KindLeft, chat.KindRenamed, chat.KindRemoved,
		chat.KindOrdering, chat.KindTitle, chat.KindPromoted, chat.KindDemoted, chat.KindRevoked,
		chat.KindRule, chat.KindPortrait, chat.KindNotice, chat.KindUnknown,
		chat.KindMailboxAdded, chat.KindMailboxRemoved, chat.KindSettles, chat.KindUnsettled,
		chat.KindSamePerson, chat.KindSignedOut, chat.KindTimer,
		chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted,
		chat.KindPinned, chat.KindUnpinned, chat.KindMove:
		return k
	}
	return chat.KindUnknown
}
