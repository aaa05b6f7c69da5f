package compose

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// mayChange checks that a person may apply d (an edit, deletion, reaction or pin) to the message of, and
// returns the kind of entry to write. A nil message is an error. An administrator's deletion of another
// person's message is written as a decision entry.
func (s *Sender) mayChange(
	ctx context.Context,
	r *replica.Room,
	d *chat.Draft,
	of *storage.Row,
	by ordering.PersonKey,
) (ordering.Kind, error) {
	if of == nil {
		return 0, chat.Errorf(chat.CodeInvalid, "The message id is missing.").WithHint("Specify the message by its id.")
	}
	m := s.history.MessageOf(ctx, r, *of)
	decides := r.View().Room.Admin && host.IsOwner(ctx)
	own := of.ClientKey == by
	switch {
	case !m.Kind.Said():
		return 0, chat.Errorf(chat.CodeInvalid, "Only messages written by people can be changed.")
	case m.Deleted() && !s.usedClientID(ctx, r, by, d.ClientID):
		return 0, chat.Errorf(chat.CodeNotFound, "%s has deleted the message.", m.DeletedBy.Called())
	case d.Kind.Pins() && !s.usedClientID(ctx, r, by, d.ClientID):
		return entrytext.ChangeKinds[d.Kind], s.history.MayPin(ctx, r, d.Kind == chat.KindPinned && !m.Pinned, decides)
	case d.Kind == chat.KindEdited && m.Forwarded != "":
		return 0, chat.Errorf(chat.CodeForbidden, "A forwarded message cannot be edited.")
	case d.Kind == chat.KindEdited && m.Card != "":
		return 0, chat.Errorf(chat.CodeForbidden, "Polls, lists and minutes cannot be edited.").
			WithHint("Close the poll or list and open a new one, or draw up new minutes.")
	case d.Kind == chat.KindEdited && entrytext.IsResult(of):
		return 0, chat.Errorf(chat.CodeForbidden, "The result of a vote cannot be edited.").
			WithHint("Results are counted automatically by every member's computer.")
	case d.Kind == chat.KindEdited && !own:
		return 0, chat.Errorf(chat.CodeForbidden, "Only %s can edit this message.", m.Author())
	case d.Kind == chat.KindDeleted && !own && !decides && r.View().IsContinued():
		return 0, chat.Errorf(chat.CodeForbidden,
			"This message is from before the conversation was continued, and you did not have the right to delete it there.").
			WithHint("You can delete it for yourself.")
	case d.Kind == chat.KindDeleted && !own && !decides:
		return 0, chat.Errorf(chat.CodeForbidden, "Only %s or an administrator can delete this message.", m.Author())
	case d.Kind == chat.KindDeleted && !own:
		return ordering.LineDecision, nil
	}
	return entrytext.ChangeKinds[d.Kind], nil
}

// usedClientID reports whether a person has already used a client ID. The room reports a draft with such an ID as
// a duplicate.
func (s *Sender) usedClientID(ctx context.Context, r *replica.Room, by ordering.PersonKey, id string) bool {
	_, found, _ := s.host.Store.Client(ctx, r.ID, by, id)
	return found
}
