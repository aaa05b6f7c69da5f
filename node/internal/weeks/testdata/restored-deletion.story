# A deletion that is written after a restore follows its message to the new id.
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
all settle
bob quit
ana restore
ana start 0s
ana say g1 m3
ana delete m3
