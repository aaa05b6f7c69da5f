package compose

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/ordering"
)

// SendReserved sends a draft that the node itself has made. Unlike a caller's draft, it may have a reserved client id.
func (s *Sender) SendReserved(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	trusted := *s
	trusted.allowsReserved = true
	outcome := trusted.sendBatch(ctx, []chat.Draft{d})[0]
	return outcome.Sent, outcome.Err
}

// checkClientID returns an error if a line of the given kind cannot be sent with id.
func (s *Sender) checkClientID(kind ordering.Kind, id string) error {
	switch {
	case len(id) > ordering.MaxClientID:
		return chat.Errorf(chat.CodeInvalid, "The client id has %d bytes; at most %d are allowed.",
			len(id), ordering.MaxClientID)
	case !s.allowsReserved && clientid.IsReserved(kind, id):
		return chat.Errorf(chat.CodeInvalid, "The client id %q cannot be used.", id).
			WithHint("Choose an id that does not begin with tertulia/.")
	}
	return nil
}
