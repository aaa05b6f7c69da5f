package node

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/audio"
	"tertulia/internal/testing/testenv"
)

func TestAVoiceMessageKeepsItsDurationAndWaveformWhenReceivedAndForwarded(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		a, b := all[0], all[1]
		noise := make([]byte, 12000)
		_, _ = rand.NewChaCha8([32]byte{}).Read(noise)
		wav := "RIFF\x00\x00\x00\x00WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00\x40\x1f\x00\x00\x40\x1f\x00\x00\x01\x00\x08\x00data\x00\x00\x00\x00" + string(noise)
		file := must(a.AddFile(t.Context(), "hello.wav", strings.NewReader(wav), chat.FileOptions{Voice: true}))(t)
		id := must(a.Send(t.Context(), chat.Draft{Room: lobby, File: file}))(t).ID
		b.until("the message arrives", func() bool {
			_, err := b.Info(t.Context(), lobby, id)
			return err == nil
		})
		var ogg bytes.Buffer
		if err := b.ReadFile(t.Context(), lobby, id, &ogg); err != nil {
			t.Fatal(err)
		}
		waveform := must(must(audio.Convert(&ogg))(t).Waveform())(t)
		again := must(b.Send(t.Context(), chat.Draft{Room: lobby, Forward: chat.Source{Room: lobby, ID: id}}))(t).ID
		for _, f := range []*chat.File{a.shown(id).File, b.shown(id).File, b.shown(again).File} {
			if f.Name != "hello.ogg" || f.Type != "audio/ogg" || f.Duration != 1500*time.Millisecond || f.Waveform != waveform {
				t.Errorf("the file is %+v", f)
			}
		}
		if _, err := a.AddFile(t.Context(), "x.wav", strings.NewReader(wav[:30]), chat.FileOptions{Voice: true}); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("a damaged file gives %v", err)
		}
	})
}

func TestAWaitingVoiceMessageIsDownloadedOnAcceptingAndOnUnblocking(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob"), t.Context()
		ana, bob := nodes[0], nodes[1]
		wav := "RIFF\x00\x00\x00\x00WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00\x40\x1f\x00\x00\x40\x1f\x00\x00\x01\x00\x08\x00data\x00\x00\x00\x00" + string(randomBytes(8000))
		speak := func(room string) {
			file := must(ana.AddFile(ctx, "hello.wav", strings.NewReader(wav), chat.FileOptions{Voice: true}))(t)
			must(ana.Send(ctx, chat.Draft{Room: room, File: file}))(t)
		}
		untilFile := func(room string, state chat.FileState) {
			t.Helper()
			bob.until("the file has the expected state", func() bool {
				page, _ := bob.Page(ctx, chat.PageQuery{Room: room})
				return slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.File != nil && m.File.State == state })
			})
		}
		direct := must(ana.OpenDirect(ctx, "", "", "Bob"))(t).ID
		speak(direct)
		untilFile(direct, chat.FileElsewhere)
		ana.until("the warning has the duration", func() bool {
			return slices.ContainsFunc(must(ana.Status(ctx))(t).Warnings, func(w chat.Warning) bool { return w.Kind == chat.WarnUpload && w.Time == time.Second })
		})
		bob.succeeds(bob.AnswerRequest(ctx, direct, true))
		untilFile(direct, chat.FileHere)

		bob.succeeds(bob.SetBlocked(ctx, lobby, "Ana", true))
		speak(lobby)
		untilFile(lobby, chat.FileElsewhere)
		bob.succeeds(bob.SetBlocked(ctx, lobby, "Ana", false))
		untilFile(lobby, chat.FileHere)
	})
}
