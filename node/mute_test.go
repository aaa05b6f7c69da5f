package node

import (
	"testing"
	"time"

	"tertulia/chat"
)

func TestTimedMuteSurvivesRestartAndRestoresPreviousNotifyLevel(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		for _, before := range []chat.Notify{chat.NotifyMentions, chat.NotifyAll} {
			muted := chat.RoomSettings{Notify: chat.NotifyNone, MutedUntil: time.Now().Add(time.Hour).UnixMilli()}
			ana.succeeds(ana.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Notify: before}))
			ana.succeeds(ana.SetRoomSettings(t.Context(), lobby, muted))
			ana.stop()
			ana = ana.again()
			if got := ana.state(lobby).Settings; got != muted {
				t.Errorf("after a restart, the settings are %+v", got)
			}
			muted.MutedUntil = time.Now().Add(50 * time.Millisecond).UnixMilli()
			ana.succeeds(ana.SetRoomSettings(t.Context(), lobby, muted))
			ana.until("the mute has ended", func() bool { return ana.state(lobby).Settings == chat.RoomSettings{Notify: before} })
		}
	})
}
