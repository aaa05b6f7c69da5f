package mailing

import (
	"context"
	"slices"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// successorRetry is the least time between two requests for one successor on one connection.
const successorRetry = 10 * time.Minute

// Successors asks the mailboxes of a room to store its successor too (M16). One goroutine owns it.
type Successors struct {
	host  *host.Host
	asked map[roomAt]lastRequest
}

type roomAt struct {
	room    ordering.RoomID
	mailbox ordering.DeviceKey
}

type lastRequest struct {
	session uint64
	at      time.Time
}

// NewSuccessors returns a Successors that has asked no mailbox yet.
func NewSuccessors(h *host.Host) *Successors {
	return &Successors{host: h, asked: make(map[roomAt]lastRequest)}
}

// Announce asks each mailbox of successor that is connected in old, but not in successor. It does not wait for the answers.
func (s *Successors) Announce(old, successor *replica.Room) {
	v := successor.View()
	for _, d := range old.View().Connected {
		if !v.IsMailbox(d) || slices.Contains(v.Connected, d) {
			continue
		}
		key, session := roomAt{successor.ID, d}, s.host.Connections.SessionOf(d)
		if last := s.asked[key]; last.session == session && time.Since(last.at) < successorRetry {
			continue
		}
		s.asked[key] = lastRequest{session: session, at: time.Now()}
		s.host.Go(func(ctx context.Context) {
			if err := s.ask(ctx, d, old.ID, successor); err != nil && ctx.Err() == nil {
				successor.Log.Warn("a mailbox does not store the successor of its room", "err", err)
			}
		})
	}
}

func (s *Successors) ask(ctx context.Context, d ordering.DeviceKey, old ordering.RoomID, successor *replica.Room) error {
	genesis, err := successor.GenesisRun(ctx)
	if err != nil {
		return err
	}
	request := mailbox.SuccessorToKeep{Continues: old, Genesis: genesis.Bytes()}
	err = retryOnce(func() error {
		_, err := mailbox.KeepSuccessor.Ask(ctx, s.host.Net, d, successor.ID, request)
		return err
	})
	if err != nil {
		return err
	}
	return successor.Reintroduce(ctx, d)
}
