package weeks

import (
	"os"
	"reflect"
	"slices"
	"unsafe"
)

// This file lets stories share their beginning. The steps between "branch" and "back" are played, and then undone on
// all disks and in the model. Only time does not go back.

// branchPoint is the state of a world in which all devices are off.
type branchPoint struct {
	disks map[*device]string // a copy of each data directory
	model snapshot
}

func (w *world) branch(step) bool {
	w.switchOff(0)
	point := &branchPoint{disks: map[*device]string{}, model: snapshot{seen: set[unsafe.Pointer]{}}}
	for _, d := range w.devices {
		point.disks[d] = w.t.TempDir()
		w.must(os.CopyFS(point.disks[d], os.DirFS(d.dir)))
	}
	point.model.add(reflect.ValueOf(&w.model))
	w.branchPoints = append(w.branchPoints, point)
	return true
}

func (w *world) back(step) bool {
	last := len(w.branchPoints) - 1
	if last < 0 {
		return false
	}
	w.switchOff(0)
	point := w.branchPoints[last]
	w.branchPoints = w.branchPoints[:last]
	for d, disk := range point.disks {
		w.must(os.RemoveAll(d.dir))
		w.must(os.Rename(disk, d.dir))
	}
	for _, undo := range point.model.undo {
		undo()
	}
	return true
}

// straightened returns a story without the branches that it has undone.
func (s story) straightened() story {
	var straight story
	var starts []int
	for _, step := range s {
		switch last := len(starts) - 1; {
		case step.verb == "branch":
			starts = append(starts, len(straight))
		case step.verb != "back":
			straight = append(straight, step)
		case last >= 0:
			straight = straight[:starts[last]]
			starts = starts[:last]
		}
	}
	return slices.Clip(straight)
}

// snapshot can restore values in place, so that the pointers and closures that refer to them stay valid.
type snapshot struct {
	seen set[unsafe.Pointer]
	undo []func()
}

// add saves every map, and every value of this package's types, that can be reached from v.
func (s *snapshot) add(v reflect.Value) {
	kind := v.Kind()
	if kind == reflect.Pointer || kind == reflect.Map {
		if v.IsNil() || s.seen[v.UnsafePointer()] {
			return
		}
		s.seen[v.UnsafePointer()] = true
	}
	switch {
	case kind == reflect.Pointer && isOwnType(v.Type().Elem()):
		saved := reflect.New(v.Type().Elem()).Elem()
		saved.Set(v.Elem())
		s.undo = append(s.undo, func() { v.Elem().Set(saved) })
		s.add(saved)
	case kind == reflect.Struct && isOwnType(v.Type()):
		for _, field := range v.Fields() {
			field := field
			s.add(reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()) // an unexported field is read-only
		}
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Pointer:
		for i := range v.Len() {
			s.add(v.Index(i))
		}
	case kind == reflect.Map:
		s.addMap(v)
	}
}

func (s *snapshot) addMap(m reflect.Value) {
	m = reflect.ValueOf(m.Interface())
	s.undo = append(s.undo, m.Clear)
	for key, value := range m.Seq2() {
		s.undo = append(s.undo, func() { m.SetMapIndex(key, value) })
		s.add(value)
	}
}

func isOwnType(t reflect.Type) bool { return t.PkgPath() == reflect.TypeFor[snapshot]().PkgPath() }
