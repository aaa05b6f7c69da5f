// Package turns runs many short tasks on few goroutines at a time. Thousands of goroutines that each wait for their
// own work cost more: each has a stack, which is cold when the work comes, and which every garbage collection scans.
package turns

import "sync"

// Queue starts its tasks in order, as fast as processors become free. A task that blocks delays no other. An empty
// queue has no goroutine. The zero value is ready for use.
type Queue struct {
	mu       sync.Mutex
	waiting  []*Task
	starting bool // a worker has been started, and has not run yet
}

// Task is a function that runs whenever it is woken, but never twice at once.
type Task struct {
	queue *Queue
	run   func()

	// These are guarded by queue.mu.
	active, again, stopped bool
	done                   sync.WaitGroup
}

// NewTask returns a task that calls run after each Wake.
func (q *Queue) NewTask(run func()) *Task { return &Task{queue: q, run: run} }

// Wake makes the task run, or run again if it is running. It never blocks.
func (t *Task) Wake() {
	t.queue.mu.Lock()
	defer t.queue.mu.Unlock()
	switch {
	case t.stopped:
	case t.active:
		t.again = true
	default:
		t.active = true
		t.done.Add(1)
		t.queue.add(t)
	}
}

// Stop waits until the task does not run, and makes it ignore later calls of Wake.
func (t *Task) Stop() {
	t.queue.mu.Lock()
	t.stopped = true
	t.queue.mu.Unlock()
	t.done.Wait()
}

// add queues t. The caller must hold q.mu.
func (q *Queue) add(t *Task) {
	q.waiting = append(q.waiting, t)
	q.keepSpare()
}

// keepSpare starts a worker unless one is about to run. The scheduler runs it as soon as a processor is free, which
// is the case if a task blocks. The caller must hold q.mu.
func (q *Queue) keepSpare() {
	if !q.starting && len(q.waiting) > 0 {
		q.starting = true
		go q.work()
	}
}

// work runs tasks until none is waiting.
func (q *Queue) work() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for q.starting = false; len(q.waiting) > 0; {
		t := q.waiting[0]
		q.waiting[0], q.waiting, t.again = nil, q.waiting[1:], false
		q.keepSpare()
		q.mu.Unlock()
		t.run()
		q.mu.Lock()
		t.active = t.again && !t.stopped
		if t.active {
			q.waiting = append(q.waiting, t)
		} else {
			t.done.Done()
		}
	}
}
