# Edits, replies and votes that are written after a restore follow their messages to the new ids.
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
ana edit m3
ana reply m3 m4
ana poll g1 m5
ana vote m5
