package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// maxPortraitsDevice is of how many persons a device can show profile pictures in a room.
const maxPortraitsDevice = 16

// Portrait is a choice of a profile picture. That with the highest version counts.
type Portrait struct {
	Person  ordering.PersonKey
	Version int64
	Picture []byte // nil: the person wants none
}

// KeepPortrait keeps what a person of this node has chosen.
func (s *Store) KeepPortrait(ctx context.Context, p Portrait) error {
	return s.do(ctx, "keep a profile picture", func(t *writer) { t.keepPortrait(0, ordering.DeviceKey{}, &p) })
}

// keepPortrait keeps p, which may be nil, unless the room has a newer one.
func (t *writer) keepPortrait(room int64, by ordering.DeviceKey, p *Portrait) {
	if p == nil {
		return
	}
	t.Exec(`INSERT INTO portraits (room, device, person, version, picture) SELECT ?1, ?2, ?3, ?4, nullif(?5, x'')
		WHERE ?1 = 0 OR (SELECT count(*) FROM portraits WHERE room = ?1 AND device = ?2 AND person <> ?3) < ?6
		ON CONFLICT DO UPDATE SET version = excluded.version, picture = excluded.picture WHERE excluded.version > version`,
		room, by[:], p.Person[:], p.Version, p.Picture, maxPortraitsDevice)
}

// Portrait returns the newest choice of a person. Its version is 0 if there is none.
func (s *Store) Portrait(ctx context.Context, person ordering.PersonKey) (Portrait, error) {
	p, err := query.First(ctx, s.stmts, "profile picture", `SELECT version, picture FROM portraits WHERE person = ? ORDER BY version DESC LIMIT 1`,
		args{person[:]}, func(p *Portrait) []any { return []any{&p.Version, &p.Picture} })
	p.Person = person
	return p, err
}

// Portraits lists the persons that have a picture now, without the pictures.
func (s *Store) Portraits(ctx context.Context) ([]Portrait, error) {
	return query.All(ctx, s.stmts, "profile pictures", `SELECT person, newest
		FROM (SELECT person, max(version) AS newest, length(picture) AS size FROM portraits GROUP BY person) WHERE size > 0 ORDER BY person`,
		nil, func(p *Portrait) []any { return []any{query.Array(p.Person[:]), &p.Version} })
}
