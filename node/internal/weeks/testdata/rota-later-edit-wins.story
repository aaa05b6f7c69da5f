# An edit from a laptop that was off does not replace a later one.
ana start 0s
ana create g1 leader
ana say g1 m1
ana link
all compare
ana2 quit
all wait 5s
all sleep 3h
ana2 start 0s
ana2 edit m1
all sleep 3h
ana start 0s
ana edit m1
all wait 5s
ana2 start 0s
all compare
