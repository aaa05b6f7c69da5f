// Package longlock provides a mutex for operations that wait for a room or for the network while they hold it.
//
// A goroutine that waits for a sync.Mutex stops the virtual time of testing/synctest. If the holder waits for a timer,
// the test then hangs. Waiting for a channel has no such effect.
package longlock

import "sync"

// Mutex is like [sync.Mutex], but is built on a channel. The zero value is unlocked.
type Mutex struct {
	once sync.Once     // creates held
	held chan struct{} // has room for one value, and is full while the mutex is locked
}

// Lock waits until the mutex is free, and takes it.
func (m *Mutex) Lock() {
	m.once.Do(m.init)
	m.held <- struct{}{}
}

// TryLock takes the mutex if it is free, and reports whether it did.
func (m *Mutex) TryLock() bool {
	m.once.Do(m.init)
	select {
	case m.held <- struct{}{}:
		return true
	default:
		return false
	}
}

func (m *Mutex) init() { m.held = make(chan struct{}, 1) }

// Unlock frees the mutex. It panics if the mutex is not locked.
func (m *Mutex) Unlock() {
	select {
	case <-m.held:
	default:
		panic("longlock: unlock of an unlocked mutex")
	}
}
