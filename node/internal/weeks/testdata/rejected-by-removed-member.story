# A newcomer whom the members have accepted does not heed the rejection by a removed member.
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
ana crash
all wait 3ms
dee link
all wait 4s
all wait 50ms
all wait 4s
all sleep 200h
ana start 0s
dee start 0s
ana link
all wait 1s
all wait 1s
bob start 0s
ana2 invite g1 bob
dee crash
ana crash
all wait 50ms
dee2 start 0s
all wait 50ms
all wait 1s
bob crash
cai start 0s
dee2 invite g1 cai
all sleep 30h
ana2 start -3h
bob start 0s
all wait 4s
all wait 50ms
ana2 remove g1 dee
ana2 remove g1 bob
