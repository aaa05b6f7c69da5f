package schema

import (
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Search returns the request for a query.
func Search(q *chat.SearchQuery) *pb.SearchRequest {
	return &pb.SearchRequest{
		Text:    q.Text,
		Room:    q.Room,
		Sender:  q.From,
		SinceMs: UnixMS(q.Since),
		UntilMs: UnixMS(q.Until),
		Has:     string(q.Has),
		ReplyTo: q.ReplyTo,
		Before:  q.Before,
		Limit:   int64(q.Limit),
	}
}

// ChatSearch is the inverse of Search.
func ChatSearch(r *pb.SearchRequest) chat.SearchQuery {
	return chat.SearchQuery{
		Text:    r.GetText(),
		Room:    r.GetRoom(),
		From:    r.GetSender(),
		Since:   ChatTime(r.GetSinceMs()),
		Until:   ChatTime(r.GetUntilMs()),
		Has:     chat.Content(r.GetHas()),
		ReplyTo: r.GetReplyTo(),
		Before:  r.GetBefore(),
		Limit:   int(r.GetLimit()),
	}
}
