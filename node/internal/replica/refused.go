package replica

import (
	"context"
	"encoding/binary"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/storage"
)

// A device whose join request was refused polls occasionally. An administrator may admit it later, or may have admitted
// it without the knowledge of the member that refused. Members answer these polls without prompting any user.

// Polling intervals after a declined join request.
const (
	minRefusalPoll      = 15 * time.Second   // initial interval, which grows over time
	maxRefusalPoll      = time.Hour          // maximum interval
	RefusalPollDuration = 7 * 24 * time.Hour // polling ends this long after the refusal
)

// RetrySchedule is the schedule on which a refused device polls for admission.
type RetrySchedule struct {
	Since time.Time // time of the refusal, or of a later node start
	Next  time.Time // next poll; zero for none
	Until time.Time
	last  time.Time // the latest poll
}

// mayBeAdmittedLater reports whether this device's join has failed for a reason that an admission can overtake. Only the
// room's goroutine may call it.
func (r *shared) mayBeAdmittedLater() bool {
	reasons := []chat.WaitReason{chat.WaitDeclined, chat.WaitExpired, chat.WaitRevoked, chat.WaitUsedUp, chat.WaitGuestLimit}
	return r.meta.State == string(chat.Failed) && slices.Contains(reasons, chat.WaitReason(r.meta.Reason))
}

// saveRefusal starts the polling schedule and persists the refusal with the time when polling ends.
func (j *joining) saveRefusal(now time.Time) error {
	j.Looks = RetrySchedule{Since: now, Next: now.Add(minRefusalPoll), Until: now.Add(RefusalPollDuration), last: now}
	m := j.state.meta
	until := binary.BigEndian.AppendUint64(nil, uint64(j.Looks.Until.UnixMilli()))
	return j.Host.Store.Commit(context.WithoutCancel(j.state.ctx), &storage.Write{
		Room: j.ID,
		Meta: &m,
		Put:  map[string][]byte{host.SettingLooks + j.ID.String(): until},
	})
}

// loadRefusal restores the polling schedule of a refused device at startup. The first poll is due at once.
func (j *joining) loadRefusal(ctx context.Context, now time.Time) error {
	if !j.state.mayBeAdmittedLater() {
		return nil
	}
	until, err := j.Host.Store.Get(ctx, host.SettingLooks+j.ID.String())
	if len(until) == 8 {
		j.Looks = RetrySchedule{Since: now, Next: now, Until: time.UnixMilli(int64(binary.BigEndian.Uint64(until)))}
	}
	return err
}

// PollAdmission polls the members, if a poll is due, to see whether this refused device has been admitted. A poll is
// also due, even after the schedule has ended, when a peer treats this device as a member.
func (j *joining) PollAdmission(now time.Time) {
	l := &j.Looks
	if !j.state.mayBeAdmittedLater() {
		l.Next = time.Time{}
		return
	}
	if now.After(l.Until) {
		l.Next = time.Time{}
	}
	isScheduled := !l.Next.IsZero() && !now.Before(l.Next)
	isExpected := now.Sub(l.last) >= minRefusalPoll && len(j.Host.Connections.Sharing(j.ID)) > 0
	if !isScheduled && !isExpected {
		return
	}
	l.last = now
	l.Next = now.Add(min(max(now.Sub(l.Since)/4, minRefusalPoll), maxRefusalPoll))
	link := j.state.meta.Invite
	j.Host.Go(func(ctx context.Context) {
		l, _ := invite.Parse(link, now) // an expired invite is good enough for polling
		reply, via, err := j.askOnce(ctx, l, true)
		if err == nil && reply.Refused == "" {
			_, err = j.admitted(ctx, reply, via)
		}
		if err != nil {
			j.Log.Debug("could not look whether an administrator changed their mind", "err", err)
		}
	})
}
