# A message is unread even if it sorts before tentative messages that were read.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
bob cut
ana say g1 m1
bob say g1 m2
bob say g1 m3
bob say g1 m4
bob read g1
all heal
all settle
