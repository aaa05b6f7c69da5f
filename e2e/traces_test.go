//go:build e2e

package e2e

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"io/fs"
	"os"
	"strings"

	"lukechampine.com/adiantum"

	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// traces returns the files of a member that have a word, once they are decrypted. It reads every byte, without
// SQLite: free pages, the search index, and old frames of the log and records of the journal.
func (m *member) traces(word string) (files []string) {
	m.t.Helper()
	key, err := datakey.Access{}.Open(m.dir, false)
	if err != nil {
		m.t.Fatal(err)
	}
	dir := os.DirFS(m.dir)
	fs.WalkDir(dir, ".", func(name string, _ fs.DirEntry, _ error) error {
		b, _ := fs.ReadFile(dir, name) // nothing of folders and sockets
		if strings.HasPrefix(name, storage.DatabaseFile) {
			decryptBlocks(key, b)
		} else if name == "tertulia.recent" {
			b = decryptRecords(key, b)
		}
		if bytes.Contains(b, []byte(word)) {
			files = append(files, name)
		}
		return nil
	})
	return files
}

func decryptBlocks(key datakey.Key, b []byte) {
	const block = 4096
	secret, _ := hex.DecodeString(key.Database())
	cipher := adiantum.New(secret)
	for at := 0; at+block <= len(b); at += block {
		cipher.Decrypt(b[at:at+block], binary.LittleEndian.AppendUint64(nil, uint64(at)))
	}
}

func decryptRecords(key datakey.Key, b []byte) (plain []byte) {
	for more := true; more; {
		_, b, more = bytes.Cut(b, []byte("Tert"))
		record, _ := key.Open((&ordering.Decoder{B: b}).Bytes(len(b)))
		plain = append(plain, record...)
	}
	return plain
}
