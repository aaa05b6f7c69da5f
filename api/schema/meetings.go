package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

func rollEntry(e chat.RollEntry) *pb.RollEntry {
	return &pb.RollEntry{
		Name:    e.Name,
		Weight:  int64(e.Weight),
		Person:  optionalPerson(e.Person),
		Present: e.Present,
		Proxy:   e.Proxy,
	}
}

func chatRollEntry(e *pb.RollEntry) chat.RollEntry {
	return chat.RollEntry{
		Name:    e.GetName(),
		Weight:  chat.Weight(e.GetWeight()),
		Person:  chatPerson(e.GetPerson()),
		Present: e.GetPresent(),
		Proxy:   e.GetProxy(),
	}
}

func roll(r *chat.Roll) *pb.Roll {
	if r == nil {
		return nil
	}
	return &pb.Roll{
		Entries:    each(r.Entries, rollEntry),
		Total:      int64(r.Total),
		Attending:  int64(r.Attending),
		Quorum:     int64(r.Quorum),
		QuorumRule: r.QuorumRule,
		Weighted:   r.Weighted,
		Holder:     r.Holder,
		Excluded:   int64(r.Excluded),
	}
}

func chatRoll(r *pb.Roll) *chat.Roll {
	if r == nil {
		return nil
	}
	return &chat.Roll{
		Entries:    each(r.GetEntries(), chatRollEntry),
		Total:      chat.Weight(r.GetTotal()),
		Attending:  chat.Weight(r.GetAttending()),
		Quorum:     chat.Weight(r.GetQuorum()),
		QuorumRule: r.GetQuorumRule(),
		Weighted:   r.GetWeighted(),
		Holder:     r.GetHolder(),
		Excluded:   chat.Weight(r.GetExcluded()),
	}
}

func ballot(b chat.Ballot) *pb.Ballot {
	return &pb.Ballot{
		ProxyFor:  b.For,
		Weight:    int64(b.Weight),
		Choices:   numbers[int64](b.Choices),
		Abstained: b.Abstained,
		ByChair:   b.ByChair,
	}
}

func chatBallot(b *pb.Ballot) chat.Ballot {
	return chat.Ballot{
		For:       b.GetProxyFor(),
		Weight:    chat.Weight(b.GetWeight()),
		Choices:   numbers[int](b.GetChoices()),
		Abstained: b.GetAbstained(),
		ByChair:   b.GetByChair(),
	}
}

func tally(t *chat.Tally) *pb.Tally {
	if t == nil {
		return nil
	}
	return &pb.Tally{
		Cast:           int64(t.Cast),
		Amends:         t.Amends,
		Amended:        t.Amended,
		Elected:        numbers[int64](t.Elected),
		Tied:           numbers[int64](t.Tied),
		Entered:        t.Entered,
		VoidReason:     t.VoidReason,
		VoidedBy:       optionalPerson(t.VoidedBy),
		Ballots:        each(t.Ballots, ballot),
		Deviceless:     each(t.Deviceless, ballot),
		ByChair:        int64(t.ByChair),
		Original:       t.Original,
		Mover:          t.Mover,
		Seconder:       t.Seconder,
		Majority:       string(t.Majority),
		Blank:          int64(t.Blank),
		ViewerExcluded: t.ViewerExcluded,
		Enterable:      each(t.Enterable, ballot),
		EnteredFor:     t.EnteredFor,
		Tellers: each(t.Tellers, func(x chat.Teller) *pb.Teller {
			return &pb.Teller{Person: person(x.Person), Confirmed: x.Confirmed, Own: x.Own}
		}),
	}
}

func chatTally(t *pb.Tally) *chat.Tally {
	if t == nil {
		return nil
	}
	return &chat.Tally{
		Cast:           chat.Weight(t.GetCast()),
		Amends:         t.GetAmends(),
		Amended:        t.GetAmended(),
		Elected:        numbers[int](t.GetElected()),
		Tied:           numbers[int](t.GetTied()),
		Entered:        t.GetEntered(),
		VoidReason:     t.GetVoidReason(),
		VoidedBy:       chatPerson(t.GetVoidedBy()),
		Ballots:        each(t.GetBallots(), chatBallot),
		Deviceless:     each(t.GetDeviceless(), chatBallot),
		ByChair:        int(t.GetByChair()),
		Original:       t.GetOriginal(),
		Mover:          t.GetMover(),
		Seconder:       t.GetSeconder(),
		Majority:       chat.Majority(t.GetMajority()),
		Blank:          chat.Weight(t.GetBlank()),
		ViewerExcluded: t.GetViewerExcluded(),
		Enterable:      each(t.GetEnterable(), chatBallot),
		EnteredFor:     t.GetEnteredFor(),
		Tellers: each(t.GetTellers(), func(x *pb.Teller) chat.Teller {
			return chat.Teller{Person: chatPerson(x.GetPerson()), Confirmed: x.GetConfirmed(), Own: x.GetOwn()}
		}),
	}
}
