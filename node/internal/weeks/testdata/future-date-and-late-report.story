# A newcomer is not shown an expired message with a future date, although a returning member has only just reported it.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
box start 0s
ana timer g1 1h
all wait 50ms
all settle
bob start 0s
cai invite g1 bob
dee start 0s
cai invite g1 dee
all sleep 72h
cai start 0s
dee start 0s
all wait 3ms
dee say g1 m4
all wait 1s
dee leave g1
all sleep 3h
cai start +240h
ana start 0s
all settle
cai/phone say g1 m9
all wait 3ms
all settle
all sleep 200h
bob start 0s
box start 0s
cai start 0s
all settle
dee start 0s
all wait 4s
cai invite g1 dee
all wait 4s
