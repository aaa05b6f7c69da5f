# A file with a timer that is sent after a restore arrives, and no other message gets its timer.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all settle
bob quit
all wait 4s
ana backup
bob start 0s
ana say g1 m1
ana say g1 m2
ana say g1 m8
ana say g1 m9
all settle
bob quit
ana restore
ana start 0s
ana timer g1 1h
ana file g1 m3
