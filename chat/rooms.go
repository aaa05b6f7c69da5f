package chat

import (
	"cmp"
	"math"
	"reflect"
	"slices"
)

// ByNewest is a comparison function that sorts rooms by their last message, newest first. Rooms without
// messages come before all others. An archive comes after the room it was exported from.
func ByNewest(a, b Room) int {
	newest := func(r *Room) int64 {
		if r.Last == nil {
			return math.MaxInt64
		}
		return r.Last.Time.UnixMilli()
	}
	return cmp.Or(cmp.Compare(newest(&b), newest(&a)), rank(&a)-rank(&b))
}

// rank is the tiebreaker that sorts archives after other rooms.
func rank(r *Room) int {
	if r.State == Archived {
		return 1
	}
	return 0
}

// HasTentative reports whether a message of the room is not final.
func (r *Room) HasTentative() bool { return r.Last != nil && r.Last.State == Tentative }

// Equal reports whether r and o have the same contents.
func (r *Room) Equal(o *Room) bool {
	return r.ID == o.ID &&
		r.Name == o.Name &&
		r.Order == o.Order &&
		r.State == o.State &&
		r.Progress == o.Progress &&
		r.Members == o.Members &&
		r.Online == o.Online &&
		r.Phones == o.Phones &&
		r.PhonesHere == o.PhonesHere &&
		r.Unread == o.Unread &&
		r.Mentioned == o.Mentioned &&
		r.Total == o.Total &&
		r.UndeliveredFiles == o.UndeliveredFiles &&
		r.UndeliveredChange == o.UndeliveredChange &&
		r.VisibleHere == o.VisibleHere &&
		r.FinalIndex == o.FinalIndex &&
		r.FirstUnread == o.FirstUnread &&
		r.Settings == o.Settings &&
		slices.Equal(r.Mentions, o.Mentions) &&
		reflect.DeepEqual(r.Last, o.Last) &&
		r.Kind == o.Kind &&
		r.With == o.With &&
		r.Seen.Equal(o.Seen) &&
		slices.Equal(r.Outsiders, o.Outsiders) &&
		r.Waiting.Reason == o.Waiting.Reason &&
		r.Waiting.Index == o.Waiting.Index &&
		r.Waiting.Enough == o.Waiting.Enough &&
		r.Waiting.Away == o.Waiting.Away &&
		r.Waiting.Unlinked == o.Waiting.Unlinked &&
		r.Waiting.Restored == o.Waiting.Restored &&
		r.Waiting.Recorded == o.Waiting.Recorded &&
		r.Waiting.Together == o.Waiting.Together &&
		r.Waiting.Unfollowed == o.Waiting.Unfollowed &&
		r.Waiting.Removed == o.Waiting.Removed &&
		slices.Equal(r.Waiting.Members, o.Waiting.Members) &&
		slices.Equal(r.Waiting.Former, o.Waiting.Former) &&
		r.Description == o.Description &&
		r.Timer == o.Timer &&
		r.Admin == o.Admin &&
		r.LoneAdmin == o.LoneAdmin &&
		r.OnlyCopy == o.OnlyCopy &&
		r.LeaveReturns == o.LeaveReturns &&
		r.KeptHere == o.KeptHere &&
		r.KeeperDelivers == o.KeeperDelivers &&
		slices.Equal(r.Rules, o.Rules) &&
		slices.Equal(r.Newcomers, o.Newcomers) &&
		slices.Equal(r.Refused, o.Refused) &&
		slices.Equal(r.Forked, o.Forked) &&
		r.ReadElsewhere == o.ReadElsewhere &&
		sameReaders(r.Readers, o.Readers) &&
		slices.Equal(r.Claims, o.Claims) &&
		slices.Equal(r.Typing, o.Typing) &&
		slices.Equal(r.Merges, o.Merges) &&
		slices.Equal(r.Mailboxes, o.Mailboxes) &&
		slices.Equal(r.Settlers, o.Settlers) &&
		sameOffers(r.Offers, o.Offers) &&
		slices.Equal(r.Continues, o.Continues) &&
		r.EarlierTotal == o.EarlierTotal &&
		r.Successor == o.Successor
}

// sameReaders is like slices.Equal, but fast if a and b are the same slice. A room can have thousands of readers.
func sameReaders(a, b []Reader) bool {
	if len(a) != len(b) {
		return false
	}
	return len(a) == 0 || &a[0] == &b[0] || slices.Equal(a, b)
}
