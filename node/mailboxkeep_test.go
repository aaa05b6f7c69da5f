package node

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
	"tertulia/storage/files"
)

// mailboxOfTwo starts two members of the lobby, and a mailbox that they use.
func mailboxOfTwo(t *testing.T, settle bool) (ana, bob, box *rig, link string) {
	t.Helper()
	all := party(t, "n1", "n2")
	box, link = postOffice(t, "box")
	all[0].uses(link, settle, all[1])
	return all[0], all[1], box, link
}

// rowSaying returns the line of the lobby that has a text.
func (r *rig) rowSaying(text string) storage.Row {
	rows := must(r.store.Since(r.t.Context(), r.inner().ID, 0, chat.MaxPage))(r.t)
	return rows[slices.IndexFunc(rows, func(row storage.Row) bool { return row.Line.Text == text })]
}

// hasBody reports whether the ciphertext of a line is among the entries or in the control log of the only room.
func (r *rig) hasBody(id ordering.EntryID) bool {
	e, _, err := r.store.Entry(r.t.Context(), r.kept().ID, id)
	found := err == nil && !e.Erased
	saved, _, err := r.store.Control(r.t.Context(), r.kept().ID)
	for _, record := range must(saved, err)(r.t).Log {
		command, _ := ordering.DecodeCommand(record.Data)
		if batch, ok := command.(*ordering.Batch); ok {
			for _, run := range batch.Runs {
				found = found || slices.ContainsFunc(run.Entries, func(e *ordering.Entry) bool { return e.ID() == id && !e.Erased })
			}
		}
	}
	return found
}

func (r *rig) untilFull(full chat.Fullness) {
	r.t.Helper()
	r.until("its mailbox is full for: "+string(full), func() bool { return r.state(lobby).Mailboxes[0].Full == full })
}

func (r *rig) limitsTo(bytes int64) {
	must(0, r.SetMailboxLimits(r.t.Context(), "", chat.MailboxLimits{Bytes: bytes}))(r.t)
}

// restartedLater restarts a mailbox as if a time in its records with a prefix were some days older.
func (r *rig) restartedLater(prefix, field string, days int) *rig {
	for key, b := range must(r.store.Settings(r.t.Context(), prefix))(r.t) {
		var record map[string]any
		must(0, json.Unmarshal(b, &record))(r.t)
		record[field] = time.Now().AddDate(0, 0, -days).Add(-2 * time.Hour)
		must(0, r.store.Put(r.t.Context(), key, must(json.Marshal(record))(r.t)))(r.t)
	}
	r.stop()
	return r.again()
}

func TestMailboxKeepsFileUntilRetentionPeriodEnds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, box, link := mailboxOfTwo(t, false)
		bob.stop()
		data := randomBytes(3 << 20)
		sent := ana.sends("big.bin", data, "a file")
		ana.untilRead("a file", isMailed)
		id := ana.rowSaying("a file").Line.File.ID
		if k := box.keeps()[0]; !box.cache.Store.Has(files.ID(id)) || k.Files != 1 || k.FileBytes < 3<<20 {
			t.Fatalf("the message is mailed, and the mailbox keeps %+v", k)
		}
		if rooms := must(box.Space(t.Context()))(t).Rooms; rooms[0].Files != box.keeps()[0].FileBytes {
			t.Errorf("the rooms of the mailbox take %+v", rooms)
		}

		other := ana.create("other").ID
		must(ana.AddMailbox(t.Context(), chat.MailboxOptions{Room: other, Link: link}))(t)
		must(0, handler{box.Node}.ServeFile(t.Context(), ana.device(), wire.FileRequest{Room: ana.rooms.All()[1].ID, File: id}, func(wire.Frame) error {
			return errors.New("the file is served in a room that has not named it")
		}))(t)
		ana.stop()

		box = box.restartedLater(host.SettingMailboxFile, "Offered", chat.DefaultMailboxFileDays-1)
		bob = bob.again()
		bob.untilRead("a file", func(chat.Message) bool { return true })
		bob.receives(sent.ID, data)
		bob.stop()
		must(0, box.SetMailboxLimits(t.Context(), lobby, chat.MailboxLimits{FileDays: 2}))(t)
		box.until("the file is gone", func() bool { return !box.cache.Store.Has(files.ID(id)) && box.keeps()[0].FileBytes == 0 })
	})
}

func TestMemberUploadsOfflineAuthorsFileToMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, box, _ := mailboxOfTwo(t, false)
		box.stop()
		data := randomBytes(1000)
		bob.receives(bob.untilShown(ana.sends("small.bin", data, "a file").ID).ID, data)
		ana.stop()
		box = box.again()
		box.until("it has the file", func() bool { return box.cache.Store.Has(files.ID(bob.rowSaying("a file").Line.File.ID)) })
	})
}

func TestMailboxErasesMessagesDeletedWhileItWasOffline(t *testing.T) {
	t.Parallel()
	for name, settle := range map[string]bool{"without a majority": false, "settling": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, bob, box, _ := mailboxOfTwo(t, settle)
				bob.stop()
				secret := ana.sends("secret.bin", randomBytes(1000), "secret")
				ana.untilRead("secret", isMailed)
				ana.does(chat.KindEdited, secret.ID, "still secret")
				ana.say("kept")
				ana.untilRead("kept", isMailed)
				first, second, kept := ana.rowSaying("secret"), ana.rowSaying("still secret"), ana.rowSaying("kept")
				box.stop()
				ana.does(chat.KindDeleted, secret.ID, "")
				ana.say("later")
				ana.stop()

				box, ana = box.again(), ana.again()
				ana.untilRead("later", isMailed)
				box.until("the ciphertexts and the file are gone", func() bool {
					return !box.hasBody(first.ID) && !box.hasBody(second.ID) && !box.cache.Store.Has(files.ID(first.Line.File.ID))
				})
				ana.stop()
				bob = bob.again()
				bob.untilRead("kept", func(chat.Message) bool { return true })
				bob.untilRead("later", func(chat.Message) bool { return true })
				if !box.hasBody(kept.ID) || bob.decrypts("secret") || !new(bob.untilShown(secret.ID)).Deleted() {
					t.Error("too much or too little is erased")
				}
			})
		})
	}
}

func TestMailboxKeepsFileUntilLastMessageReferencingItIsDeleted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, box, _ := mailboxOfTwo(t, false)
		file := must(bob.AddFile(t.Context(), "twice.bin", bytes.NewReader(randomBytes(1000)), chat.FileOptions{}))(t)
		var ids []string
		for _, text := range []string{"first", "second"} {
			ids = append(ids, must(bob.Send(t.Context(), chat.Draft{Room: lobby, Text: text, File: file}))(t).ID)
		}
		ana.untilRead("second", isFinal)
		first, second := ana.rowSaying("first"), ana.rowSaying("second")
		offer := []mailbox.Offer{{Entry: mailbox.EntryID(second.ID), File: second.Line.File.ID[:], Size: 1000}}
		bob.until("the mailbox knows of both", func() bool {
			return must(mailbox.OfferFiles.Ask(t.Context(), bob.host.Net, box.device(), bob.inner().ID, offer))(t).Fates[0] == mailbox.Whole
		})
		ana.does(chat.KindDeleted, ids[0], "")
		box.until("the first is erased", func() bool { return !box.hasBody(first.ID) })
		must(mailbox.Erase.Ask(t.Context(), bob.host.Net, box.device(), bob.inner().ID, []mailbox.Release{{Entry: mailbox.EntryID(second.ID), Signature: make([]byte, 64)}}))(t)
		if !box.hasBody(second.ID) || !box.cache.Store.Has(files.ID(second.Line.File.ID)) {
			t.Fatal("the second message has lost its text or its file")
		}
		ana.does(chat.KindDeleted, ids[1], "")
		box.until("the file is gone", func() bool { return !box.cache.Store.Has(files.ID(second.Line.File.ID)) })

		stranger := start(t, loopback(t, "n3"))
		stranger.host.Net.Remember(box.device(), box.Addrs())
		if _, err := mailbox.OfferFiles.Ask(t.Context(), stranger.host.Net, box.device(), bob.inner().ID, offer); !errors.Is(err, mailbox.UnknownRoom) {
			t.Errorf("a stranger's offer: %v", err)
		}
		if _, err := mailbox.OfferFiles.Ask(t.Context(), bob.host.Net, box.device(), bob.inner().ID, []mailbox.Offer{{File: []byte{1}}}); !errors.Is(err, mailbox.Malformed) {
			t.Errorf("an offer with a short id: %v", err)
		}
	})
}

func TestMailboxReportsFullAndResumesWhenQuotaIsRaised(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, box, _ := mailboxOfTwo(t, false)
		box.limitsTo(1 << 20)
		ana.sends("big.bin", randomBytes(950<<10), "a file")
		ana.say("a text")
		ana.untilRead("a text", isMailed)
		ana.untilFull(chat.FullForFiles)
		ana.untilRead("a file", func(m chat.Message) bool { return !m.Mailed })

		box.limitsTo(1)
		bob.untilFull(chat.FullForAll)
		ana.say("too much")
		bob.untilRead("too much", isFinal)
		box.stop()
		box = box.again()
		ana.until("the mailbox is back", func() bool { return ana.state(lobby).Mailboxes[0].Online })
		if box.hasBody(ana.rowSaying("too much").ID) || !box.hasBody(ana.rowSaying("a text").ID) || box.keeps()[0].Full != chat.FullForAll {
			t.Errorf("the full mailbox has taken or lost an entry: %+v", box.keeps())
		}
		box.limitsTo(10 << 20)
		ana.untilRead("too much", isMailed)
		ana.untilRead("a file", isMailed)
		bob.untilFull("")
	})
}

func TestMailboxReportsFullWhenFreeDiskSpaceIsLow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var free atomic.Uint64
		free.Store(1 << 30)
		cfg := loopback(t, "box")
		cfg.Mailbox, cfg.diskFits = true, func(bytes uint64) bool { return bytes <= free.Load() }
		ana, box := party(t, "n1")[0], start(t, cfg)
		ana.uses(must(box.MailboxLink(t.Context()))(t), false)
		for _, step := range []struct {
			free uint64
			full chat.Fullness
		}{{100 << 20, chat.FullForFiles}, {1 << 20, chat.FullForAll}, {1 << 30, ""}} {
			free.Store(step.free)
			if step.full == chat.FullForFiles { // from then on, it watches the disk by itself
				box.host.Notify(chat.Changes{})
			}
			ana.untilFull(step.full)
			if step.full != "" && (ana.untilWarned(chat.WarnMailboxFull).Shortage != chat.ShortOfDisk || box.untilWarned(chat.WarnMailboxFull).Shortage != chat.ShortOfDisk) {
				t.Errorf("with %d bytes free, a warning does not name the disk", step.free)
			}
		}
	})
}

func TestARemovedMailboxDropsTheRoomAndCanBeAddedAgain(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ settle, full bool }{"plain": {}, "full": {full: true}, "settling": {settle: true}, "settling and full": {true, true}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, bob, box, link := mailboxOfTwo(t, c.settle)
				ana.sends("small.bin", randomBytes(1000), "a file")
				ana.untilRead("a file", isMailed)
				id := files.ID(ana.rowSaying("a file").Line.File.ID)
				if c.full {
					box.limitsTo(1)
					ana.untilFull(chat.FullForAll)
					ana.say("too much")
				}
				must(0, ana.RemoveMailbox(t.Context(), lobby, "box"))(t)
				box.until("it keeps nothing", func() bool { return len(box.keeps()) == 0 && !box.cache.Store.Has(id) })
				bob.say("without it")
				ana.untilRead("without it", isFinal)

				box.limitsTo(1 << 20)
				ana.uses(link, c.settle, bob)
				ana.say("with it again")
				ana.untilRead("with it again", func(m chat.Message) bool { return m.Mailed && isFinal(m) })
				box.until("it has the file again", func() bool { return box.cache.Store.Has(id) })
			})
		})
	}
}

func TestAMailboxDropsARoomThatAllHaveLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		must(0, ana.LeaveRoom(t.Context(), lobby))(t)
		box.until("it keeps nothing", func() bool { return len(box.keeps()) == 0 })
	})
}

func TestMailboxDropsRoomThatHasNotAddedItWithinADay(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		ana.untilRead(ana.untilShown(ana.say("named").ID).Text, isMailed)
		ana.create("other")
		other := ana.rooms.All()[1]
		keep := mailbox.RoomToKeep{Secret: must(invite.ParseMailbox(link))(t).Secret, Genesis: must(other.GenesisRun(t.Context()))(t).Bytes()}
		must(mailbox.KeepRoom.Ask(t.Context(), ana.host.Net, box.device(), other.ID, keep))(t)
		box = box.restartedLater(host.SettingMailboxRoom, "Since", 1)
		box.until("it keeps only the lobby", func() bool { k := box.keeps(); return len(k) == 1 && k[0].Name == lobby })
	})
}

func TestMailboxKeepsAnOldRoomWhileItFetchesTheRoomAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		box, link := postOffice(t, "box")
		ana.uses(link, false)
		ana.untilRead(ana.untilShown(ana.say("named").ID).Text, isMailed)
		time.Sleep(time.Second)
		ana.stop()
		meta := box.kept().View().Meta
		genesis := must(box.kept().GenesisRun(t.Context()))(t)
		entries := []storage.Entry{{Entry: genesis.First(), Run: 1, Sig: genesis.Sig}}
		box.succeeds(box.host.Store.SetAside(t.Context(), &storage.Write{Room: meta.ID, Meta: &meta, Entries: entries}))

		box = box.restartedLater(host.SettingMailboxRoom, "Since", 2)
		time.Sleep(time.Minute)
		if len(box.keeps()) != 1 {
			t.Error("the mailbox has dropped the room")
		}
	})
}
