package api

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// A history page is filled with pageFinals final messages at a time, until it has chat.MaxPage messages or
// pageTextBytes of text. Tentative messages are read chat.MaxPage at a time.
const (
	pageFinals    = 100
	pageTextBytes = 128 << 10
)

// pageToken says where the next page of a history begins.
type pageToken struct {
	index uint64 // index of the last final message sent
	tail  string // position of the last tentative message sent; "" = none yet
}

func (t pageToken) encode() []byte { return []byte(fmt.Sprintf("%d/%s", t.index, t.tail)) }

func parsePageToken(b []byte) (pageToken, error) {
	index, tail, ok := strings.Cut(string(b), "/")
	i, err := strconv.ParseUint(index, 10, 64)
	if !ok || err != nil {
		return pageToken{}, chat.Errorf(chat.CodeInvalid, "The page token was not issued by this node.").
			WithHint("Start again without a page token.")
	}
	return pageToken{i, tail}, nil
}

// history returns one page of History: final messages and, if asked for, the
// tentative ones after them.
//
// A message may become final while the pages are read. The first tentative page
// therefore begins with the final messages that are new since; only a message that
// becomes final between two tentative pages can be missing.
func history(ctx context.Context, n Node, req *pb.HistoryRequest) (*pb.HistoryResponse, error) {
	room := roomRef(req.GetRoom())
	at := pageToken{index: max(req.GetFrom(), 1) - 1}
	last := uint64(math.MaxUint64)
	if limit := req.GetLimit(); limit > 0 && limit < last-at.index {
		last = at.index + limit
	}
	if token := req.GetPageToken(); len(token) > 0 {
		var err error
		at, err = parsePageToken(token)
		if err != nil {
			return nil, err
		}
	}
	resp := &pb.HistoryResponse{}
	textBytes := 0
	// finals appends up to limit final messages and reports whether more may follow.
	finals := func(limit uint64) (more bool, err error) {
		limit = min(limit, last-at.index)
		messages, err := n.Finals(ctx, room, at.index, int(limit))
		for _, m := range messages {
			resp.Messages = append(resp.Messages, schema.Message(m))
			at.index = m.Index
			textBytes += len(m.Text)
		}
		return uint64(len(messages)) == limit && at.index < last, err
	}
	hasSpace := func() bool { return len(resp.Messages) < chat.MaxPage && textBytes < pageTextBytes }
	if at.tail == "" && at.index < last {
		more, err := finals(pageFinals)
		for more && err == nil && hasSpace() {
			more, err = finals(pageFinals)
		}
		if more || err != nil {
			resp.NextPageToken = at.encode()
			return resp, err
		}
	}
	if !req.GetTentative() {
		return resp, nil
	}
	page, err := n.Page(ctx, chat.PageQuery{
		Room:  room,
		After: cmp.Or(at.tail, chat.BeforeTentative),
		Limit: chat.MaxPage,
	})
	if err != nil {
		return nil, err
	}
	if at.tail == "" && at.index < last {
		if more, err := finals(chat.MaxPage); more || err != nil {
			resp.NextPageToken = at.encode()
			return resp, err
		}
	}
	for _, m := range page.Messages {
		at.tail = m.Position
		sameID := func(sent *pb.Message) bool { return sent.GetId() == m.ID }
		if !slices.ContainsFunc(resp.Messages, sameID) {
			resp.Messages = append(resp.Messages, schema.Message(m))
		}
	}
	if page.Newer && len(page.Messages) > 0 {
		resp.NextPageToken = at.encode()
	}
	return resp, nil
}
