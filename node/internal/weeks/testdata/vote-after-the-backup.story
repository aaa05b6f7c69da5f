# The old instance of a restored device got the only vote after the backup, from a member that the backup knows without a seat.
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
ana crash
all wait 4s
cai start 0s
dee invite g1 cai
ana start 0s
all wait 1s
bob start 0s
dee invite g1 bob
all wait 3ms
all wait 1s
bob backup
all sleep 3h
cai start 0s
bob restore
