package turns

import (
	"testing"
	"testing/synctest"
)

func TestBlockedTasksDelayNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var q Queue
		release, ran := make(chan struct{}), make(chan struct{}, 100)
		defer close(release)
		for range cap(ran) {
			q.NewTask(func() { <-release }).Wake()
			q.NewTask(func() { ran <- struct{}{} }).Wake()
		}
		if synctest.Wait(); len(ran) != cap(ran) {
			t.Errorf("%d of %d tasks have run", len(ran), cap(ran))
		}
	})
}

func TestATaskThatIsWokenWhileItRunsRunsOnceMore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		release, runs := make(chan struct{}), 0
		task := new(Queue).NewTask(func() { runs++; <-release })
		for range 3 {
			task.Wake()
			synctest.Wait()
		}
		if runs != 1 {
			t.Errorf("the task runs %d times at once", runs)
		}
		close(release)
		if synctest.Wait(); runs != 2 {
			t.Errorf("the task has run %d times, want 2", runs)
		}
	})
}

func TestStopWaitsForTheTaskAndEndsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		release, runs, stopped := make(chan struct{}), 0, false
		task := new(Queue).NewTask(func() { runs++; <-release })
		task.Wake()
		synctest.Wait()
		task.Wake()
		go func() { task.Stop(); stopped = true }()
		if synctest.Wait(); stopped {
			t.Error("Stop returns while the task runs")
		}
		close(release)
		task.Wake()
		if synctest.Wait(); !stopped || runs != 1 {
			t.Errorf("stopped: %v, after %d runs", stopped, runs)
		}
	})
}
