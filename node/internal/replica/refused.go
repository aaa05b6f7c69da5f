package replica

import (
	"context"
	"encoding/binary"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/storage"
)

// A device that an administrator refused looks now and then whether one let it in after all. The
// members answer without asking anybody.

// Waits of looking again.
const (
	lookSoon   = 15 * time.Second   // between the first looks; later ones are ever rarer
	lookRarely = time.Hour          // between looks, at most
	LookLasts  = 7 * 24 * time.Hour // after the refusal
)

// Looks says when a device that was refused looks again.
type Looks struct {
	Since time.Time // the refusal, or the start of the node after it
	Next  time.Time // zero: never
	Until time.Time
}

// declined reports whether an administrator did not let this device in. The room's goroutine alone
// calls it.
func (r *shared) declined() bool {
	return r.meta.State == string(chat.Failed) && r.meta.Reason == string(chat.WaitDeclined)
}

// saveRefusal stores that an administrator did not let this device in, and until when it looks.
func (j *joining) saveRefusal(now time.Time) error {
	j.Looks = Looks{Since: now, Next: now.Add(lookSoon), Until: now.Add(LookLasts)}
	m := j.meta
	until := binary.BigEndian.AppendUint64(nil, uint64(j.Looks.Until.UnixMilli()))
	return j.Host.Store.Commit(context.WithoutCancel(j.ctx), &storage.Write{Room: j.ID, Meta: &m, Put: map[string][]byte{host.SettingLooks + j.ID.String(): until}})
}

// loadRefusal is for the start of a node. If it was refused before, it looks at once.
func (j *joining) loadRefusal(ctx context.Context, now time.Time) error {
	if !j.declined() {
		return nil
	}
	until, err := j.Host.Store.Get(ctx, host.SettingLooks+j.ID.String())
	if len(until) == 8 {
		j.Looks = Looks{Since: now, Next: now, Until: time.UnixMilli(int64(binary.BigEndian.Uint64(until)))}
	}
	return err
}

// LookAgain looks whether this device is a member by now, when that is due.
func (j *joining) LookAgain(now time.Time) {
	l := &j.Looks
	if !j.declined() || now.After(l.Until) {
		l.Next = time.Time{}
	}
	if l.Next.IsZero() || now.Before(l.Next) {
		return
	}
	l.Next = now.Add(min(max(now.Sub(l.Since)/4, lookSoon), lookRarely))
	link := j.meta.Invite
	j.Host.Go(func(ctx context.Context) {
		l, _ := invite.Parse(link, now) // an expired one serves as well
		reply, via, err := j.askOnce(ctx, l, true)
		if err == nil && reply.Refused == "" {
			_, err = j.admitted(ctx, reply, via)
		}
		if err != nil {
			j.Log.Debug("could not look whether an administrator changed their mind", "err", err)
		}
	})
}
