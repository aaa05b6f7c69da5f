# Blocking a person takes their messages out of the unread count.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all settle
ana say g1 m1
all settle
bob block ana
all settle
ana say g1 m2
all settle
