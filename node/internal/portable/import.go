package portable

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"slices"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

var errImporting = chat.Errorf(chat.CodeBusy, "The node is importing another file.").
	WithHint("Wait until that import is finished, then try again.")

// ImportFile imports a history file as a new archive, or merges it into an earlier import of the same
// conversation. It returns the archive and the number of new messages. On error, the archives are unchanged.
func (as *Archives) ImportFile(ctx context.Context, name string, file io.Reader) (*replica.Room, uint64, error) {
	if !as.importing.TryLock() {
		return nil, 0, errImporting
	}
	defer as.importing.Unlock()
	i := &importer{Archives: as, name: name, in: importstream.NewReader(file)}
	r, err := i.run(ctx)
	if err != nil {
		i.abort()
		return nil, 0, err
	}
	return r, i.added, nil
}

// importer merges a file with the archive from an earlier import. It writes nothing as long as the two match.
// From the first difference on it builds a draft, which replaces the archive when complete. Its memory use is
// bounded.
type importer struct {
	*Archives
	in   *importstream.Reader
	name string

	id      ordering.RoomID // id to use if the archive is new
	olds    []*oldArchive   // existing archives that may be the same conversation
	count   uint64          // lines of the result so far
	added   uint64          // how many of those lines are new
	draft   *draft          // nil while the result is a prefix of olds[0]
	loose   []files.ID      // files that were added since the last commit
	reading readTracker
}

func (i *importer) run(ctx context.Context) (*replica.Room, error) {
	var take func(context.Context, *SavedLine) error
	for l, err := range Check(i.in.Lines) {
		if err == nil && l.Entry == nil {
			err = l.CheckLimits(int(l.Index))
		}
		if err != nil {
			return nil, err
		}
		if l.Entry == nil && formOf(&l.Record) == noLine {
			i.reading.note(&l.Line)
			continue
		}
		if take == nil {
			take, err = i.begin(ctx, &l)
			if err != nil {
				return nil, err
			}
		}
		if err := take(ctx, &l); err != nil {
			return nil, err
		}
	}
	if take == nil {
		return nil, chat.Errorf(chat.CodeInvalid, "There are no messages in the file.")
	}
	return i.finish(ctx)
}

// begin uses the file's first line to find earlier imports of the conversation. It returns the function that
// processes each line.
func (i *importer) begin(ctx context.Context, first *SavedLine) (func(context.Context, *SavedLine) error, error) {
	key, take := "", i.follow
	switch {
	case first.Entry != nil:
		key = entrytext.RoomOf(first.Entry).String()
	case first.Conversation != "":
		key = "\x00" + first.Conversation
		if first.Node != importstream.WhatsApp {
			take = i.merge
		}
	}
	i.name = cmp.Or(first.Room, i.name)
	i.id = sha256.Sum256([]byte("tertulia archive v1\x00" + cmp.Or(key, first.ID+first.Sender+first.Message)))
	byKey := key != "" && first.Node != importstream.WhatsApp || first.Entry != nil
	for _, r := range i.rooms.Archives() {
		if byKey && r.ID != i.id {
			continue
		}
		old := &oldArchive{Room: r, store: i.host.Store}
		l, err := old.peek(ctx)
		if err != nil {
			return nil, err
		}
		// Files from WhatsApp and from the predecessor programs have no unique conversation id, so compare
		// the first lines.
		isCandidate := l != nil && !old.signed && l.Conversation == first.Conversation
		if byKey || isCandidate && sameMessage(&l.Record, &first.Record) {
			i.olds = append(i.olds, old)
		}
	}
	return take, nil
}

// sameMessage reports whether the imported record l is the same message as the archived record was. Other
// programs' messages are compared by id, which depends neither on the time zone nor on whether the attachment
// was exported.
func sameMessage(was, l *archive.Record) bool {
	if l.Conversation == "" {
		return SameLine(was, l)
	}
	filesAgree := was.File == l.File || was.File == "" || l.File == ""
	return was.ID == l.ID && filesAgree
}

// follow imports the next line of an append-only history.
func (i *importer) follow(ctx context.Context, l *SavedLine) error {
	defer func() { i.reading.saw(l, i.count) }()
	var same, ended []*oldArchive
	for _, old := range i.olds {
		was, err := old.peek(ctx)
		switch {
		case err != nil:
			return err
		case was == nil:
			ended = append(ended, old)
		case sameMessage(&was.Record, &l.Record):
			same = append(same, old)
		case l.Entry != nil:
			return chat.Errorf(chat.CodeConflict, "Message %d (%s) differs from its copy in the existing archive %s.",
				l.Index, quote(&l.Record), old.View().Meta.Name).
				WithHint("To replace the archive, remove it first: tertulia rooms leave %.12s", old.ID)
		}
	}
	if same != nil {
		for _, old := range same[1:] {
			old.pop()
		}
		i.olds = same
		return i.match(ctx, l)
	}
	err := i.add(ctx, l)
	i.olds = ended
	if ended == nil { // a different conversation with the same beginning
		i.added = i.count
	}
	return err
}

// merge imports the next line of another program's conversation, where each export may lack some messages. A
// new message goes after all archived messages with the same or an earlier time.
func (i *importer) merge(ctx context.Context, l *SavedLine) error {
	if i.olds == nil {
		return i.add(ctx, l)
	}
	old := i.olds[0]
	if was, err := old.peek(ctx); err != nil {
		return err
	} else if was != nil && was.ID == l.ID {
		return i.match(ctx, l)
	}
	id := l.EntryOf(l.ID)
	row, err := i.host.Store.Find(ctx, old.ID, ordering.OriginTag(id.Origin), id.Seq)
	if errors.Is(err, storage.ErrNotFound) {
		if _, err := i.keepWhile(ctx, func(was *oldLine) bool { return was.Timestamp <= l.Timestamp }); err != nil {
			return err
		}
		return i.add(ctx, l)
	}
	if err != nil {
		return err
	}
	was, err := i.keepWhile(ctx, func(was *oldLine) bool { return was.row.Index < row.Index })
	if was == nil || was.row.Index > row.Index { // it is in the result already
		return err
	}
	return i.match(ctx, l)
}

// keepWhile copies lines from the old archive to the result while wanted returns true. It returns the first
// line not copied, or nil at the end.
func (i *importer) keepWhile(ctx context.Context, wanted func(*oldLine) bool) (*oldLine, error) {
	for {
		was, err := i.olds[0].peek(ctx)
		if was == nil || !wanted(was) {
			return was, err
		}
		if err := i.keep(ctx, i.olds[0].pop()); err != nil {
			return nil, err
		}
	}
}

// keep puts a line of the old archive into the result.
func (i *importer) keep(ctx context.Context, was *oldLine) error {
	i.count++
	if i.draft == nil {
		return nil
	}
	return i.draft.copy(ctx, i.olds[0], was)
}

// match handles an imported line that equals the old archive's next line. The old line is kept, unless the
// new one supplies a missing attachment or has become final.
func (i *importer) match(ctx context.Context, l *SavedLine) error {
	was := i.olds[0].pop()
	had := was.row.Line.File
	lacksFile := i.in.File() != nil && (had == nil || !i.cache.Store.Has(files.ID(had.ID)))
	if lacksFile || was.Tentative && !l.Tentative {
		return i.write(ctx, l)
	}
	return i.keep(ctx, was)
}

// add puts a new line into the result.
func (i *importer) add(ctx context.Context, l *SavedLine) error {
	i.added++
	return i.write(ctx, l)
}

// write appends an imported line and its attachment to the result.
func (i *importer) write(ctx context.Context, l *SavedLine) error {
	if err := i.beginDraft(ctx); err != nil {
		return err
	}
	file, err := i.keepFile(ctx, l)
	if err != nil {
		return err
	}
	i.count++
	if err := i.draft.add(ctx, l, file); err != nil {
		return err
	}
	if i.draft.isCommitted() {
		i.loose = nil
	}
	return nil
}

// keepFile stores a line's attachment. It returns nil if there is none.
func (i *importer) keepFile(ctx context.Context, l *SavedLine) (f *ordering.File, err error) {
	content := i.in.File()
	switch {
	case content == nil:
	case l.Entry == nil && l.File != "" && formOf(&l.Record) == message:
		f, err = i.cache.Keep(ctx, l.File, content, chat.FileOptions{})
	case l.payload != nil && l.payload.File != nil:
		f = l.payload.File
		if err = i.cache.Restore(ctx, f, content); errors.Is(err, files.ErrWrong) {
			err = changed(&l.Record, "its file differs from the signed file")
		}
	}
	if f != nil && err == nil {
		i.loose = append(i.loose, files.ID(f.ID))
	}
	return f, err
}

// beginDraft creates the draft if needed, and copies the lines matched so far into it.
func (i *importer) beginDraft(ctx context.Context) error {
	if i.draft != nil {
		return nil
	}
	i.draft = newDraft(i.host.Store, i.id)
	if i.count == 0 {
		return nil
	}
	old := &oldArchive{Room: i.olds[0].Room, store: i.host.Store}
	for range i.count {
		if _, err := old.peek(ctx); err != nil {
			return err
		}
		if err := i.draft.copy(ctx, old, old.pop()); err != nil {
			return err
		}
	}
	return nil
}

// finish turns the result into a visible archive.
func (i *importer) finish(ctx context.Context) (*replica.Room, error) {
	meta, err := i.complete(ctx)
	if err != nil {
		return nil, err
	}
	ctx = context.WithoutCancel(ctx) // the room list must stay consistent with the disk
	if i.draft != nil {
		replaced, err := i.host.Store.Replace(ctx, i.draft.meta.ID, meta)
		if err != nil {
			return nil, err
		}
		if replaced {
			i.eraseLater(i.draft.meta.ID)
		}
	}
	err = i.host.Store.Commit(ctx, &storage.Write{Room: meta.ID, Read: i.reading.receipts()})
	r, failed := Open(ctx, i.env, meta)
	if failed == nil {
		i.rooms.PutArchive(r)
		i.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): chat.BeforeAll}})
	}
	return r, errors.Join(err, failed)
}

// complete commits the rest of the draft and returns the metadata of the resulting archive.
func (i *importer) complete(ctx context.Context) (meta storage.Room, err error) {
	if i.olds == nil {
		meta, err = i.newArchive()
		if err != nil {
			return meta, err
		}
		return meta, i.draft.commit(ctx)
	}
	meta = i.olds[0].View().Meta
	if i.draft == nil && !i.olds[0].misread {
		return meta, nil
	}
	if err := i.beginDraft(ctx); err != nil {
		return meta, err
	}
	if _, err := i.keepWhile(ctx, func(*oldLine) bool { return true }); err != nil {
		return meta, err
	}
	return meta, i.draft.commit(ctx)
}

func (i *importer) newArchive() (storage.Room, error) {
	all, id := i.rooms.Archives(), i.id
	if len(all) >= maxArchives {
		return storage.Room{}, chat.Errorf(chat.CodeBusy,
			"This node has reached its limit of %d archives.", maxArchives).
			WithHint("Remove an archive first: tertulia rooms leave NAME")
	}
	for slices.ContainsFunc(all, func(r *replica.Room) bool { return r.ID == id }) {
		id = sha256.Sum256(id[:])
	}
	return storage.Room{
		ID:    id,
		Name:  shown(i.name, id.String()[:12]),
		State: string(chat.Archived),
		Mode:  ordering.Lamport,
	}, nil
}

// abort deletes the draft and its attachments. If that fails, the next start cleans up.
func (i *importer) abort() {
	if i.draft == nil {
		return
	}
	ctx := context.Background()
	if err := errors.Join(i.discard(ctx, i.draft.meta), i.cache.Drop(ctx, i.loose)); err != nil {
		i.host.Log.Warn("could not delete an archive", "room", i.draft.meta.ID.String(), "err", err)
	}
}
