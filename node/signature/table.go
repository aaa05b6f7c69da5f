package signature

import (
	"filippo.io/edwards25519"
	"filippo.io/edwards25519/field"
)

// The code in this file is not constant-time. That is safe because its inputs are public.

// point has the extended coordinates of RFC 8032, 5.1.4.
type point struct{ x, y, z, t field.Element }

func identity() (p point) {
	p.y.One()
	p.z.One()
	return p
}

// addend is a point with z = 1, prepared so that adding it takes seven multiplications instead of nine.
type addend struct{ sum, difference, product field.Element } // y+x, y-x, 2dxy

// add adds q or -q. The formula holds for all points of the curve, so z is never 0.
func (p *point) add(q *addend, negated bool) {
	sum, difference := &q.sum, &q.difference
	var a, b, c, d, e, h, less, more field.Element
	f, g := &less, &more
	if negated {
		sum, difference = difference, sum
		f, g = g, f
	}
	a.Multiply(a.Subtract(&p.y, &p.x), difference)
	b.Multiply(b.Add(&p.y, &p.x), sum)
	c.Multiply(&p.t, &q.product)
	d.Add(&p.z, &p.z)
	e.Subtract(&b, &a)
	h.Add(&b, &a)
	less.Subtract(&d, &c)
	more.Add(&d, &c)
	p.x.Multiply(&e, f)
	p.y.Multiply(g, &h)
	p.z.Multiply(f, g)
	p.t.Multiply(&e, &h)
}

// normalize divides x and y of all points by their z, using a single inversion. Afterwards z and t are
// invalid.
func normalize(points []point) {
	var all, inverse field.Element
	all.One()
	for i := range points {
		points[i].t = all
		all.Multiply(&all, &points[i].z)
	}
	all.Invert(&all)
	for i := len(points) - 1; i >= 0; i-- {
		p := &points[i]
		inverse.Multiply(&all, &p.t)
		all.Multiply(&all, &p.z)
		p.x.Multiply(&p.x, &inverse)
		p.y.Multiply(&p.y, &inverse)
	}
}

// encoding returns the 32-byte encoding of p, which must be normalized.
func (p *point) encoding() [32]byte {
	b := [32]byte(p.y.Bytes())
	b[31] |= byte(p.x.IsNegative() << 7)
	return b
}

// table has multiples of a point P: rows[i][j] is [(j+1) << (i*bits)]P.
type table struct {
	bits int
	rows [][]addend
}

func newTable(p *edwards25519.Point, bits int) *table {
	const scalarBits = 253 + 1 // and a carry
	t := &table{bits, make([][]addend, (scalarBits+bits-1)/bits)}
	twiceD := new(field.Element).One() // d is -121665/121666
	twiceD.Mult32(twiceD, 121666).Invert(twiceD).Mult32(twiceD, 2*121665).Negate(twiceD)
	row := make([]point, 1<<(bits-1))
	for i := range t.rows {
		multiple := edwards25519.NewIdentityPoint()
		for j := range row {
			x, y, z, _ := multiple.Add(multiple, p).ExtendedCoordinates()
			row[j] = point{x: *x, y: *y, z: *z}
		}
		normalize(row)
		t.rows[i] = make([]addend, len(row))
		p = multiple.Add(multiple, multiple)
		for j := range row {
			q := &t.rows[i][j]
			x, y := &row[j].x, &row[j].y
			q.sum.Add(y, x)
			q.difference.Subtract(y, x)
			q.product.Multiply(x, y).Multiply(&q.product, twiceD)
		}
	}
	return t
}

// addTimes adds [s]P to sum.
func (t *table) addTimes(sum *point, s *edwards25519.Scalar) {
	var b [33]byte
	copy(b[:], s.Bytes())
	var chosen [256/keyBits + 1]addend // load all addends first, so that the cache misses overlap
	var negated [len(chosen)]bool
	n, carry := 0, 0
	for i, row := range t.rows {
		at := i * t.bits
		digit := (int(b[at/8])|int(b[at/8+1])<<8)>>(at%8)&(1<<t.bits-1) + carry
		carry = 0
		if digit > len(row) {
			digit, carry = 1<<t.bits-digit, 1
		}
		if digit != 0 {
			chosen[n], negated[n] = row[digit-1], carry == 1
			n++
		}
	}
	for i := range n {
		sum.add(&chosen[i], negated[i])
	}
}
