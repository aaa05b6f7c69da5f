package chat

import (
	"reflect"
	"testing"
	"time"
)

// A field that Equal forgot would let a change of it pass unseen.
func TestRoomsAreEqualOnlyWhenEveryFieldIs(t *testing.T) {
	var r Room
	if !r.Equal(&Room{}) {
		t.Fatal("two empty rooms differ")
	}
	differ(t, reflect.ValueOf(&r).Elem(), "Room", func() bool { return !r.Equal(&Room{}) })
}

// differ gives one field after the other a value, and takes it back.
func differ(t *testing.T, v reflect.Value, name string, differs func() bool) {
	t.Helper()
	switch v.Kind() {
	case reflect.Struct:
		if v.Type() != reflect.TypeFor[time.Time]() {
			for i := range v.NumField() {
				differ(t, v.Field(i), name+"."+v.Type().Field(i).Name, differs)
			}
			return
		}
		v.Set(reflect.ValueOf(time.Unix(1, 0)))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(1)
	case reflect.Uint64:
		v.SetUint(1)
	default:
		t.Fatalf("%s is a %s: give it a value here", name, v.Kind())
	}
	if !differs() {
		t.Errorf("%s is another, and the rooms are equal", name)
	}
	v.SetZero()
}

func TestByNewestSortsArchiveAfterRoomWithSameTime(t *testing.T) {
	room := Room{State: Joined, Last: &Message{Time: time.UnixMilli(2)}}
	archive, older := room, room
	archive.State, older.Last = Archived, &Message{Time: time.UnixMilli(1)}
	if ByNewest(room, archive) >= 0 || ByNewest(archive, older) >= 0 {
		t.Error("an archive comes before its room, or after an older one")
	}
}
