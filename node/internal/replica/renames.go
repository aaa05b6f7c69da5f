package replica

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/ordering"
	"tertulia/storage"
)

// Every line has its author's name, so the lines of a device that has not learnt of a rename yet have the old name. This
// file gives a person who writes from several devices the name of their latest rename, and makes this device follow
// the renames of its own person (docs/protocol/changes.md#names).

// renames tracks the lines by which people changed their names.
type renames struct {
	arrived []rename // decrypted, but not committed yet

	// last has each origin's last rename of each person, up to the arrival number upTo. It is read only when needed,
	// because that examines the whole room.
	last    map[ordering.PersonKey][]storage.Row
	upTo    uint64
	current bool // no rename was stored after upTo
}

// rename is a person's new name. version is 0 if the line has none.
type rename struct {
	person  ordering.PersonKey
	name    string
	version int64
	device  ordering.DeviceKey // wrote the line
}

// maxRenameCounter is the highest number that earlier releases put into the client id of a rename. It is no version.
const maxRenameCounter = 1000

// versionIn returns the version in the client id of a rename, or 0 if it has none.
func versionIn(id string) int64 {
	purpose, argument := clientid.Parse(ordering.LineRenamed, id)
	digits, _, _ := strings.Cut(argument, "/")
	version, err := strconv.ParseInt(digits, 10, 63) // 63 bits, so that version+1 cannot overflow
	if purpose != clientid.Renamed || err != nil || version <= maxRenameCounter {
		return 0
	}
	return version
}

// take notes a readable rename.
func (rs *renames) take(e *ordering.Entry, l *storage.Line) {
	rs.arrived = append(rs.arrived, rename{
		person:  e.Client.Key,
		name:    l.Sender,
		version: versionIn(e.Client.ID),
		device:  e.Origin.Device,
	})
}

// renamesOf returns each origin's last rename of a person.
func (ls *lines) renamesOf(ctx context.Context, person ordering.PersonKey) ([]storage.Row, error) {
	rs := &ls.renames
	if rs.last == nil {
		rs.last = make(map[ordering.PersonKey][]storage.Row)
	}
	for !rs.current {
		rows, err := ls.Host.Store.Renames(ctx, ls.ID, rs.upTo)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			others := slices.DeleteFunc(rs.last[row.ClientKey], func(old storage.Row) bool {
				return old.ID.Origin == row.ID.Origin && old.TS < row.TS
			})
			rs.last[row.ClientKey] = append(others, row)
			rs.upTo = row.Arrival
		}
		rs.current = len(rows) < chat.MaxPage
	}
	return slices.Clone(rs.last[person]), nil
}

// latestRename returns the rename that counts for a person, or nil if there is none.
func (ls *lines) latestRename(ctx context.Context, person ordering.PersonKey) (*storage.Row, error) {
	rows, err := ls.renamesOf(ctx, person)
	if err != nil {
		return nil, err
	}
	return ls.Host.Store.Latest(ctx, ls.ID, rows)
}

// recordsOf returns a person's author record for each device that the person has written from.
func (ls *lines) recordsOf(person ordering.PersonKey) (records []storage.Author) {
	for d, authors := range ls.Authors {
		if i := ls.Authors.Find(d, person); i >= 0 {
			records = append(records, authors[i])
		}
	}
	if phone := ls.Phones.Find(person); phone != nil {
		for _, d := range phone.Devices {
			record := phone.Author
			record.Device = d
			records = append(records, record)
		}
	}
	return records
}

// renamedIn returns the people whose names w may change. Call it before the authors are updated.
func (ls *lines) renamedIn(w *storage.Write) (people []ordering.PersonKey) {
	add := func(p ordering.PersonKey) {
		if !slices.Contains(people, p) {
			people = append(people, p)
		}
	}
	for _, r := range ls.renames.arrived {
		add(r.person)
	}
	for _, a := range w.Authors {
		if ls.isRecorded(&a) { // the usual case
			continue
		}
		if slices.ContainsFunc(ls.recordsOf(a.Person), func(known storage.Author) bool { return known.Name != a.Name }) {
			add(a.Person)
		}
	}
	return people
}

// isRecorded reports whether a's person is known under a's name, at a's device or as a phone user.
func (ls *lines) isRecorded(a *storage.Author) bool {
	if i := ls.Authors.Find(a.Device, a.Person); i >= 0 {
		return ls.Authors[a.Device][i].Name == a.Name
	}
	phone := ls.Phones.Find(a.Person)
	return phone != nil && phone.Name == a.Name
}

// settleNames applies the renames of the committed write w. people is the result of renamedIn.
func (ls *lines) settleNames(ctx context.Context, w *storage.Write, people []ordering.PersonKey) error {
	arrived := ls.renames.arrived
	ls.renames.arrived = nil
	switch {
	case len(arrived) == 0:
	case len(w.Opened) > 0: // a line before upTo has become readable
		ls.renames = renames{}
	default:
		ls.renames.current = false
	}
	if err := ls.followOwn(ctx, arrived); err != nil {
		return err
	}
	var corrected []storage.Author
	for _, person := range people {
		records := ls.recordsOf(person)
		isRestored := len(records) == 1 && countChains(ls.state.core.Graph())[records[0].Device] > 1
		mayBeOutOfOrder := isRestored || len(w.Opened) > 0 // a line may be decrypted after later ones
		if len(records) < 2 && !mayBeOutOfOrder {
			continue
		}
		latest, err := ls.latestRename(ctx, person)
		if err != nil {
			return err
		}
		for _, a := range records {
			if latest != nil && a.Name != latest.Line.Sender {
				a.Name = latest.Line.Sender
				a.Namesake = storage.Namesake{Line: latest.ClientID}
				corrected = append(corrected, a)
			}
		}
	}
	if len(corrected) == 0 {
		return nil
	}
	return ls.store(ctx, &storage.Write{Room: ls.ID, Authors: corrected})
}

// followOwn gives the node's own person the newest name that the person chose elsewhere, even if this device never
// connects to the device on which the person chose it. A name that was chosen on an unlinked device is replaced instead.
func (ls *lines) followOwn(ctx context.Context, arrived []rename) error {
	for _, r := range arrived {
		own, ok := ls.People.Profile()
		if !ok || r.person != own.Person || r.version <= ls.People.NameVersion() {
			continue
		}
		if ls.wasUnlinkedBefore(r.device, r.version) {
			r.name, r.version = own.Name, r.version+1
		}
		if err := ls.People.FollowName(ctx, r.name, r.version); err != nil {
			return err
		}
		ls.Siblings.NameChanged()
	}
	return nil
}

// wasUnlinkedBefore reports whether d's owner had removed d when d chose a name or a picture with the given version. Such a
// device still has the person's key, and a member that does not know of the removal takes its lines.
func (ls *lines) wasUnlinkedBefore(d ordering.DeviceKey, version int64) bool {
	unlinkedAtMS, isUnlinked := ls.state.core.Graph().UnlinkedAtMS(d)
	return isUnlinked && unlinkedAtMS < version
}
