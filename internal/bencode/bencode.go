// Package bencode encodes and decodes the messages of the Mainline DHT.
package bencode

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
)

// maxDepth limits the nesting of lists and dictionaries. The messages of the DHT have three levels.
const maxDepth = 8

var errMalformed = errors.New("bencode: malformed message")

// Dict is a bencoded dictionary (BEP 3). Its values have the types string, int64, []any and Dict.
type Dict map[string]any

// Text returns the string under key, or "" if there is none.
func (d Dict) Text(key string) string {
	s, _ := d[key].(string)
	return s
}

// Encode appends the bencoding of value to b. The value must have one of the types that a Dict holds.
func Encode(b []byte, value any) []byte {
	switch value := value.(type) {
	case string:
		return fmt.Appendf(b, "%d:%s", len(value), value)
	case int64:
		return fmt.Appendf(b, "i%de", value)
	case []any:
		b = append(b, 'l')
		for _, element := range value {
			b = Encode(b, element)
		}
		return append(b, 'e')
	case Dict:
		b = append(b, 'd')
		for _, key := range slices.Sorted(maps.Keys(value)) {
			b = Encode(b, key)
			b = Encode(b, value[key])
		}
		return append(b, 'e')
	}
	panic(fmt.Sprintf("bencode: cannot encode %T", value))
}

// Decode parses a packet that consists of one dictionary. Unlike the common bencode libraries, it checks the
// declared length of a string before allocating, so a short packet cannot claim gigabytes.
func Decode(packet []byte) (Dict, error) {
	d := decoder{rest: packet}
	value, err := d.value(0)
	message, isDict := value.(Dict)
	if err != nil || !isDict || len(d.rest) > 0 {
		return nil, errMalformed
	}
	return message, nil
}

type decoder struct{ rest []byte }

func (d *decoder) value(depth int) (any, error) {
	switch {
	case depth > maxDepth:
		return nil, errMalformed
	case d.skip('i'):
		return d.number('e')
	case d.skip('l'):
		return d.list(depth)
	case d.skip('d'):
		return d.dict(depth)
	}
	return d.text()
}

// skip consumes the next byte if it equals c.
func (d *decoder) skip(c byte) (found bool) {
	d.rest, found = bytes.CutPrefix(d.rest, []byte{c})
	return found
}

// number consumes a decimal number and the byte that ends it.
func (d *decoder) number(end byte) (int64, error) {
	digits, rest, found := bytes.Cut(d.rest, []byte{end})
	if !found {
		return 0, errMalformed
	}
	d.rest = rest
	return strconv.ParseInt(string(digits), 10, 64)
}

func (d *decoder) text() (string, error) {
	length, err := d.number(':')
	if err != nil || length < 0 || length > int64(len(d.rest)) {
		return "", errMalformed
	}
	s := string(d.rest[:length])
	d.rest = d.rest[length:]
	return s, nil
}

func (d *decoder) list(depth int) ([]any, error) {
	var list []any
	for !d.skip('e') {
		element, err := d.value(depth + 1)
		if err != nil {
			return nil, err
		}
		list = append(list, element)
	}
	return list, nil
}

func (d *decoder) dict(depth int) (Dict, error) {
	entries := Dict{}
	for !d.skip('e') {
		key, err := d.text()
		if err != nil {
			return nil, err
		}
		entries[key], err = d.value(depth + 1)
		if err != nil {
			return nil, err
		}
	}
	return entries, nil
}
