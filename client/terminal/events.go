package terminal

import (
	"errors"
	"fmt"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client"
)

// attached prints which room this is. index is that of the newest final message that was
// printed before.
func (p *Printer) attached(a client.Attached, index uint64) {
	if p.JSON {
		p.json(jsonline.Attached{
			Event:      "attached",
			NodeID:     a.NodeID,
			PeerID:     a.PeerID,
			Room:       a.Room,
			RoomID:     a.RoomID,
			FinalIndex: a.FinalIndex,
			Index:      index,
		})
		return
	}
	text := "in " + a.Room
	if p.pane != nil {
		text += "; /help lists the commands"
	}
	p.status(text)
	if a.FinalIndex < index {
		p.status(fmt.Sprintf(
			"this node has %d of %d final messages; new messages will appear once it has caught up",
			a.FinalIndex, index))
	}
}

func (p *Printer) detached(reason string) {
	if p.JSON {
		p.json(struct {
			Event  string `json:"event"`
			Reason string `json:"reason"`
		}{"detached", reason})
		return
	}
	p.status("not connected: " + reason)
}

// sent, replaced and read print only in JSON mode. Interactive users see delivery ticks instead.

func (p *Printer) sent(s chat.Sent) {
	if p.JSON {
		p.json(jsonline.SentOf(s))
	}
}

func (p *Printer) replaced(id, by, clientID string) {
	if p.JSON {
		p.json(struct {
			Event    string `json:"event"`
			ID       string `json:"id"`
			By       string `json:"by"`
			ClientID string `json:"client_id"`
		}{"replaced", id, by, clientID})
	}
}

func (p *Printer) read(room chat.Room, r chat.Reader) {
	if p.JSON {
		p.json(struct {
			Event    string   `json:"event"`
			Room     string   `json:"room"`
			RoomID   string   `json:"room_id"`
			Reader   string   `json:"reader"`
			ReaderID string   `json:"reader_id"`
			UpTo     uint64   `json:"up_to"`
			Beyond   []string `json:"beyond,omitempty"`
		}{"read", room.Name, room.ID, r.Name, r.ID, r.UpTo, r.Beyond.IDs()})
	}
}

// problem prints an error. clientID names the line that it is about, if there is one.
func (p *Printer) problem(err error, clientID string) {
	message, hint := Words(err)
	if p.JSON {
		p.json(jsonline.Error{
			Event:    "error",
			Code:     string(chat.CodeOf(err)),
			Message:  message,
			Hint:     hint,
			ClientID: clientID,
		})
		return
	}
	p.status(message)
	if hint != "" {
		p.status("hint: " + hint)
	}
}

// Words returns the user-facing message and hint of the *chat.Error in err, without its cause. For other
// errors, the message is err.Error().
func Words(err error) (message, hint string) {
	if told, ok := errors.AsType[*chat.Error](err); ok {
		return told.Message, told.Hint
	}
	return err.Error(), ""
}
