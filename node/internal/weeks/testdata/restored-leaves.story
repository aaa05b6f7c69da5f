# Leaving right after a restore reaches the members, with the last message.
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
ana leave g1
