package workspace

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/node/devicebook"
)

// Choice is the kind of the facts about folders in the device book.
const Choice = "folders"

// Keys of the facts about folders. A folder's id is a short hash of its first name, so two devices that create the same name
// have one folder.
const (
	keyName  = Choice + "/name/" // + folder id: its name, or "" once it is deleted
	keyRoom  = Choice + "/room/" // + room ID: the ids of the folders that have the room
	keyOrder = Choice + "/order" // the ids in the order of their tabs
)

const idBytes = 4

// idOf returns the id of one of the folders. It chooses one that is unused if the folder has none.
func idOf(folder chat.Folder, all []chat.Folder) string {
	if b, err := hex.DecodeString(folder.ID); err == nil && len(b) == idBytes {
		return folder.ID
	}
	for sum := sha256.Sum256([]byte(strings.ToLower(folder.Name))); ; sum = sha256.Sum256(sum[:]) {
		id := hex.EncodeToString(sum[:idBytes])
		if !slices.ContainsFunc(all, func(other chat.Folder) bool { return other.ID == id }) {
			return id
		}
	}
}

// factsOf returns the values that describe folders, by key.
func factsOf(folders []chat.Folder) (map[string]string, error) {
	if len(folders) > chat.MaxFolders {
		return nil, chat.Errorf(chat.CodeInvalid, "You can have at most %d folders.", chat.MaxFolders)
	}
	facts := map[string]string{}
	addID := func(key, id string) {
		if !strings.Contains(facts[key], id) {
			facts[key] = strings.TrimSpace(facts[key] + " " + id)
		}
	}
	for _, folder := range folders {
		name := folder.Name
		if name == "" || !utf8.ValidString(name) || utf8.RuneCountInString(name) > chat.MaxNameRunes {
			return nil, chat.Errorf(chat.CodeInvalid, "The name of a folder needs 1 to %d characters.", chat.MaxNameRunes)
		}
		id := idOf(folder, folders)
		facts[keyName+id] = name
		addID(keyOrder, id)
		for _, room := range folder.Rooms {
			if _, isID := devicebook.ID(room); isID {
				addID(keyRoom+room, id)
			}
		}
	}
	return facts, nil
}

// EditFolders records in b how a window has changed its folders from base to edited. What b has never known is recorded too.
func EditFolders(b devicebook.Book, base, edited []chat.Folder, now time.Time) error {
	before, err := factsOf(base)
	if err != nil {
		return err
	}
	after, err := factsOf(edited)
	if err != nil {
		return err
	}
	keys := maps.Clone(before)
	maps.Copy(keys, after)
	for key := range keys {
		if _, isKnown := b[key]; isKnown && before[key] == after[key] {
			continue
		}
		b.Set(key, after[key], now)
		if b[key].Value != after[key] {
			return chat.Errorf(chat.CodeBusy, "Your linked devices cannot share more settings.")
		}
	}
	return nil
}

// Folders returns the folders that b describes.
func Folders(b devicebook.Book) (folders []chat.Folder) {
	roomsOf := map[string][]string{}
	for key, e := range b {
		if room, isRoom := strings.CutPrefix(key, keyRoom); isRoom {
			for id := range strings.FieldsSeq(e.Value) {
				roomsOf[id] = append(roomsOf[id], room)
			}
		}
	}
	for key, e := range b {
		if id, isName := strings.CutPrefix(key, keyName); isName && e.Value != "" {
			slices.Sort(roomsOf[id])
			folders = append(folders, chat.Folder{ID: id, Name: e.Value, Rooms: roomsOf[id]})
		}
	}
	order := strings.Fields(b[keyOrder].Value)
	rank := func(f chat.Folder) int {
		if at := slices.Index(order, f.ID); at >= 0 {
			return at
		}
		return len(order)
	}
	slices.SortFunc(folders, func(x, y chat.Folder) int {
		return cmp.Or(cmp.Compare(rank(x), rank(y)), strings.Compare(x.Name, y.Name))
	})
	return folders[:min(len(folders), chat.MaxFolders)]
}
