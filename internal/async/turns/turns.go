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
	active   bool           // the task is queued or running
	runAgain bool           // Wake was called while the task was active
	stopped  bool           // Stop was called
	done     sync.WaitGroup // has the count 1 while the task is active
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
		t.runAgain = true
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
	q.startSpareWorker()
}

// startSpareWorker starts a worker for the waiting tasks, unless one is about to run. The Go scheduler runs the worker
// as soon as a processor is free, for example because a task blocks. The caller must hold q.mu.
func (q *Queue) startSpareWorker() {
	if !q.starting && len(q.waiting) > 0 {
		q.starting = true
		go q.work()
	}
}

// work runs tasks until none is waiting.
func (q *Queue) work() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.starting = false
	for len(q.waiting) > 0 {
		t := q.waiting[0]
		q.waiting[0] = nil // so that the slice's array does not keep the task alive
		q.waiting = q.waiting[1:]
		t.runAgain = false // this run covers every Wake so far
		q.startSpareWorker()
		q.mu.Unlock()
		t.run()
		q.mu.Lock()
		t.active = t.runAgain && !t.stopped
		if t.active {
			q.waiting = append(q.waiting, t)
		} else {
			t.done.Done()
		}
	}
}
