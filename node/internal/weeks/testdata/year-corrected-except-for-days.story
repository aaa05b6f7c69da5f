# A date that was a year slow is corrected except for ten days. That is no absence of a year.
all network 200ms 0.02
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 settles
ana block dee
bob start 0s
dee invite g1 bob
all settle
ana cut
all wait 4s
bob direct dee
bob say bob+dee m1
dee reply m1 m2
dee link
all settle
all rest 1m0s
ana/phone say g1 m3
ana timer g1 20s
all wait 3ms
cai start 0s
ana invite g1 cai
ana say g1 m4
all settle
dee file bob+dee m5
all wait 50ms
all settle
all sleep 120h
ana start 0s
box start 0s
cai start 0s
dee start 0s
dee2 start 0s
dee forward m3 bob+dee m6
bob start -8760h
ana timer g1 20s
all wait 4s
box crash
all wait 3ms
dee2 say bob+dee m7
all wait 3ms
all wait 50ms
cai crash
all wait 3ms
dee2 crash
all wait 1s
bob delete m1
ana timer g1 168h
ana poll g1 m8
bob block dee
ana say g1 m9
all wait 4s
bob say bob+dee m10
all wait 3ms
all wait 50ms
all settle
all sleep 120h
ana start 0s
bob start -240h
