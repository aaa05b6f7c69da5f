// Package longlock provides a mutex for operations that wait for a room or for the network while they hold it.
//
// A goroutine that waits for a sync.Mutex stops the virtual time of testing/synctest. If the holder waits for a timer,
// the test then hangs. Waiting for a channel has no such effect.
package longlock

import "sync"

// Mutex is like [sync.Mutex], but is built on a channel. The zero value is unlocked.
type Mutex struct {
	once sync.Once
	held chan struct{}
}

// Lock waits until the mutex is free, and takes it.
func (m *Mutex) Lock() {
	m.once.Do(func() { m.held = make(chan struct{}, 1) })
	m.held <- struct{}{}
}

// Unlock frees the mutex. It panics if the mutex is not locked.
func (m *Mutex) Unlock() {
	select {
	case <-m.held:
	default:
		panic("longlock: unlock of an unlocked mutex")
	}
}
