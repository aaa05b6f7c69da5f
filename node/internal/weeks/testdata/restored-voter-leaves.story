# If the only voter is restored and leaves, the creator is told to recover the room.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all settle
ana quit
all wait 4s
bob backup
cai start 0s
bob invite g1 cai
bob say g1 m1
all settle
bob restore
bob start 0s
bob leave g1
