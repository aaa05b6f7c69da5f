# A vote with a date in the future does not hide a later meeting from the minutes.
ana start 0s
ana create g1 lamport
ana quit
ana start +8760h
ana convene g1
ana adjourn g1
ana link
all sleep 30h
ana start 0s
ana convene g1
ana adjourn g1
all sleep 72h
