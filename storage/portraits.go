package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// maxPortraitsDevice limits for how many people one device can supply profile pictures in a room.
const maxPortraitsDevice = 16

// Portrait is one version of a person's profile picture. The highest version wins.
type Portrait struct {
	Person  ordering.PersonKey
	Version int64
	Picture []byte // nil if the person chose to have no picture
}

// KeepPortrait stores the profile picture of a local user.
func (s *Store) KeepPortrait(ctx context.Context, p Portrait) error {
	return s.do(ctx, "keep a profile picture", func(t *writer) { t.storePortrait(0, ordering.DeviceKey{}, &p) })
}

// storePortrait stores p, unless it is nil or a newer version is stored for the room and device.
func (t *writer) storePortrait(room int64, by ordering.DeviceKey, p *Portrait) {
	if p == nil {
		return
	}
	t.Exec(`INSERT INTO portraits (room, device, person, version, picture) SELECT ?1, ?2, ?3, ?4, nullif(?5, x'')
		WHERE ?1 = 0 OR (SELECT count(*) FROM portraits WHERE room = ?1 AND device = ?2 AND person <> ?3) < ?6
		ON CONFLICT DO UPDATE SET version = excluded.version, picture = excluded.picture
		WHERE excluded.version > version`,
		room, by[:], p.Person[:], p.Version, p.Picture, maxPortraitsDevice)
}

// Portrait returns a person's newest profile picture. Its Version is 0 if there is none.
func (s *Store) Portrait(ctx context.Context, person ordering.PersonKey) (Portrait, error) {
	const text = `SELECT version, picture FROM portraits WHERE person = ? ORDER BY version DESC LIMIT 1`
	columns := func(p *Portrait) []any { return []any{&p.Version, &p.Picture} }
	p, err := query.First(ctx, s.stmts, "profile picture", text, args{person[:]}, columns)
	p.Person = person
	return p, err
}

// Portraits lists the people who currently have a picture. The Picture fields are left nil.
func (s *Store) Portraits(ctx context.Context) ([]Portrait, error) {
	const text = `SELECT person, newest
		FROM (SELECT person, max(version) AS newest, length(picture) AS size FROM portraits GROUP BY person)
		WHERE size > 0 ORDER BY person`
	columns := func(p *Portrait) []any { return []any{query.Array(p.Person[:]), &p.Version} }
	return query.All(ctx, s.stmts, "profile pictures", text, nil, columns)
}
