package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// ErrNoCards is returned if the node does not implement [chat.Cards].
var ErrNoCards error = chat.Errorf(chat.CodeLater, "The running node does not support polls.").
	WithHint("Update Tertulia on the node's computer, and restart the node.")

// CardSpec converts s, which may be nil, to its protobuf form.
func CardSpec(s *chat.CardSpec) *pb.CardSpec {
	if s == nil {
		return nil
	}
	return &pb.CardSpec{
		Type:         string(s.Type),
		Title:        s.Title,
		UntilUnixMs:  UnixMS(s.Until),
		Language:     s.Language,
		HideNames:    s.HideNames,
		Options:      s.Options,
		Several:      s.Several,
		HideCounts:   s.HideCounts,
		Answer:       numbers[int64](s.Answer),
		Majority:     string(s.Majority),
		Voters:       s.Voters,
		Quorum:       int64(s.Quorum),
		First:        s.First,
		Last:         s.Last,
		Entries:      each(s.Entries, rollEntry),
		QuorumRule:   s.QuorumRule,
		Text:         s.Text,
		Draft:        s.Draft,
		Seats:        int64(s.Seats),
		Tellers:      s.Tellers,
		Place:        s.Place,
		ChairName:    s.ChairName,
		Secretary:    s.Secretary,
		Conversation: s.Conversation,
		ByHands:      s.ByHands,
		Excluded:     s.Excluded,
	}
}

// ChatCardSpec is the inverse of CardSpec.
func ChatCardSpec(s *pb.CardSpec) *chat.CardSpec {
	if s == nil {
		return nil
	}
	return new(chatCardSpec(s))
}

func chatCardSpec(s *pb.CardSpec) chat.CardSpec {
	return chat.CardSpec{
		Type:         chat.CardType(s.GetType()),
		Title:        s.GetTitle(),
		Until:        ChatTime(s.GetUntilUnixMs()),
		Language:     s.GetLanguage(),
		HideNames:    s.GetHideNames(),
		Options:      s.GetOptions(),
		Several:      s.GetSeveral(),
		HideCounts:   s.GetHideCounts(),
		Answer:       numbers[int](s.GetAnswer()),
		Majority:     chat.Majority(s.GetMajority()),
		Voters:       s.GetVoters(),
		Quorum:       int(s.GetQuorum()),
		First:        s.GetFirst(),
		Last:         s.GetLast(),
		Entries:      each(s.GetEntries(), chatRollEntry),
		QuorumRule:   s.GetQuorumRule(),
		Text:         s.GetText(),
		Draft:        s.GetDraft(),
		Seats:        int(s.GetSeats()),
		Tellers:      s.GetTellers(),
		Place:        s.GetPlace(),
		ChairName:    s.GetChairName(),
		Secretary:    s.GetSecretary(),
		Conversation: s.GetConversation(),
		ByHands:      s.GetByHands(),
		Excluded:     s.GetExcluded(),
	}
}

// Move converts m, which may be nil, to its protobuf form.
func Move(m *chat.Move) *pb.Move {
	if m == nil {
		return nil
	}
	return &pb.Move{
		Do:       string(m.Do),
		Choices:  numbers[int64](m.Choices),
		Item:     m.Item,
		Text:     m.Text,
		Seconds:  int64(m.Seconds),
		ProxyFor: m.For,
		Abstain:  m.Abstain,
		Roll:     each(m.Roll, rollEntry),
		Totals:   numbers[int64](m.Totals),
		Cast:     int64(m.Cast),
		Mover:    m.Mover,
		Seconder: m.Seconder,
		Seats:    int64(m.Seats),
		Majority: string(m.Majority),
		Replace:  m.Replace,
	}
}

// ChatMove is the inverse of Move.
func ChatMove(m *pb.Move) *chat.Move {
	if m == nil {
		return nil
	}
	return &chat.Move{
		Do:       chat.Action(m.GetDo()),
		Choices:  numbers[int](m.GetChoices()),
		Item:     m.GetItem(),
		Text:     m.GetText(),
		Seconds:  int(m.GetSeconds()),
		For:      m.GetProxyFor(),
		Abstain:  m.GetAbstain(),
		Roll:     each(m.GetRoll(), chatRollEntry),
		Totals:   numbers[chat.Weight](m.GetTotals()),
		Cast:     chat.Weight(m.GetCast()),
		Mover:    m.GetMover(),
		Seconder: m.GetSeconder(),
		Seats:    int(m.GetSeats()),
		Majority: chat.Majority(m.GetMajority()),
		Replace:  m.GetReplace(),
	}
}

// Cards converts cards to protobuf form.
func Cards(cards []chat.Card) []*pb.Card { return each(cards, card) }

// ChatCards is the inverse of Cards.
func ChatCards(cards []*pb.Card) []chat.Card { return each(cards, chatCard) }

func card(c chat.Card) *pb.Card {
	return &pb.Card{
		Id:               c.ID,
		RoomId:           c.RoomID,
		Spec:             CardSpec(&c.CardSpec),
		Author:           optionalPerson(c.Author),
		TimeUnixMs:       UnixMS(c.Time),
		Unofficial:       c.Unofficial,
		Voted:            int64(c.Voted),
		Quiz:             c.Quiz,
		Closed:           c.Closed,
		ClosedBy:         optionalPerson(c.ClosedBy),
		State:            string(c.State),
		Index:            c.Index,
		Overdue:          c.Overdue,
		AwaitedMailboxes: c.AwaitedMailboxes,
		AwaitedMembers:   c.AwaitedMembers,
		Abandoned:        c.Abandoned,
		Chair:            c.Chair,
		Barred:           c.Barred,
		Late:             c.Late,
		LateVoters:       int64(c.LateVoters),
		LeftBehindVoters: int64(c.LeftBehindVoters),
		OwnVote:          c.OwnVote,
		Listed:           int64(c.Listed),
		Missing:          each(c.Missing, person),
		Verdict:          string(c.Verdict),
		Seconds:          int64(c.Seconds),
		Topic:            c.Topic,
		Roll:             roll(c.Roll),
		Tally:            tally(c.Tally),
		Shown:            c.Shown,
		ClosedAtUnixMs:   UnixMS(c.ClosedAt),
		ReplacedBy:       c.ReplacedBy,
		Items: each(c.Items, func(i chat.CardItem) *pb.CardItem {
			return &pb.CardItem{
				Id:          i.ID,
				Text:        i.Text,
				By:          optionalPerson(i.By),
				TimeUnixMs:  UnixMS(i.Time),
				Count:       int64(i.Count),
				People:      each(i.People, person),
				Chosen:      i.Chosen,
				Own:         i.Own,
				Now:         i.Now,
				Done:        i.Done,
				Weight:      int64(i.Weight),
				Number:      int64(i.Number),
				Parent:      i.Parent,
				Card:        i.Card,
				Verdict:     string(i.Verdict),
				Point:       string(i.Point),
				Note:        i.Note,
				Mover:       i.Mover,
				Seconder:    i.Seconder,
				Seats:       int64(i.Seats),
				Proposed:    i.Proposed,
				Provisional: i.Provisional,
				Majority:    string(i.Majority),
				NotedUnixMs: UnixMS(i.NotedAt),
			}
		}),
	}
}

func chatCard(c *pb.Card) chat.Card {
	return chat.Card{
		ID:               c.GetId(),
		RoomID:           c.GetRoomId(),
		CardSpec:         chatCardSpec(c.GetSpec()),
		Author:           chatPerson(c.GetAuthor()),
		Time:             ChatTime(c.GetTimeUnixMs()),
		Unofficial:       c.GetUnofficial(),
		Voted:            int(c.GetVoted()),
		Quiz:             c.GetQuiz(),
		Closed:           c.GetClosed(),
		ClosedBy:         chatPerson(c.GetClosedBy()),
		State:            chat.State(c.GetState()),
		Index:            c.GetIndex(),
		Overdue:          c.GetOverdue(),
		AwaitedMailboxes: c.GetAwaitedMailboxes(),
		AwaitedMembers:   c.GetAwaitedMembers(),
		Abandoned:        c.GetAbandoned(),
		Chair:            c.GetChair(),
		Barred:           c.GetBarred(),
		Late:             c.GetLate(),
		LateVoters:       int(c.GetLateVoters()),
		LeftBehindVoters: int(c.GetLeftBehindVoters()),
		OwnVote:          c.GetOwnVote(),
		Listed:           int(c.GetListed()),
		Missing:          each(c.GetMissing(), chatPerson),
		Verdict:          chat.Verdict(c.GetVerdict()),
		Seconds:          int(c.GetSeconds()),
		Topic:            c.GetTopic(),
		Roll:             chatRoll(c.GetRoll()),
		Tally:            chatTally(c.GetTally()),
		Shown:            c.GetShown(),
		ClosedAt:         ChatTime(c.GetClosedAtUnixMs()),
		ReplacedBy:       c.GetReplacedBy(),
		Items: each(c.GetItems(), func(i *pb.CardItem) chat.CardItem {
			return chat.CardItem{
				ID:       i.GetId(),
				Text:     i.GetText(),
				By:       chatPerson(i.GetBy()),
				Time:     ChatTime(i.GetTimeUnixMs()),
				Count:    int(i.GetCount()),
				People:   each(i.GetPeople(), chatPerson),
				Chosen:   i.GetChosen(),
				Own:      i.GetOwn(),
				Now:      i.GetNow(),
				Done:     i.GetDone(),
				Weight:   chat.Weight(i.GetWeight()),
				Number:   int(i.GetNumber()),
				Parent:   i.GetParent(),
				Card:     i.GetCard(),
				Verdict:  chat.Verdict(i.GetVerdict()),
				Point:    chat.PointType(i.GetPoint()),
				Note:     i.GetNote(),
				Mover:    i.GetMover(),
				Seconder: i.GetSeconder(),
				Seats:    int(i.GetSeats()),
				Proposed: i.GetProposed(),

				Provisional: i.GetProvisional(),
				Majority:    chat.Majority(i.GetMajority()),
				NotedAt:     ChatTime(i.GetNotedUnixMs()),
			}
		}),
	}
}

func chatResult(c *pb.Card) *chat.Card {
	if c == nil {
		return nil
	}
	return new(chatCard(c))
}

// optionalPerson converts p to its protobuf form, or returns nil for the zero Person.
func optionalPerson(p chat.Person) *pb.Person {
	if p == (chat.Person{}) {
		return nil
	}
	return person(p)
}

func numbers[B, A int | ~int64](list []A) []B { return each(list, func(a A) B { return B(a) }) }
