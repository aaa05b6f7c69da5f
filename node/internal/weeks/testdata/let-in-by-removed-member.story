# Somebody whom a removed member let in learns that nobody accepts them, and gets in with a new invite.
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
dee start 0s
ana invite g1 dee
all wait 20s
ana quit
cai quit
bob start 0s
dee invite g1 bob
bob say g1 m1
all wait 1s
all sleep 20m
ana start 0s
cai start 0s
all wait 5s
ana remove g1 dee
all wait 5s
