# Peers whose dates are wrong in different ways do not outvote a right one, and delay no timer that is already running.
all network 2ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
ana timer g1 1h
all wait 50ms
ana say g1 m1
all wait 4s
ana forward m1 g1 m2
all wait 4s
dee quit
all wait 50ms
ana say g1 m3
all wait 4s
ana/phone say g1 m4
dee start -3h
ana edit m3
all wait 50ms
dee say g1 m5
all wait 3ms
dee forward m3 g1 m6
dee delete m6
ana read g1
all wait 3ms
box start 0s
ana mailbox g1 stores
ana reply m3 m7
cai start 0s
ana invite g1 cai
all settle
all sleep 30h
ana start -8760h
box start +3h
cai start 0s
dee start 0s
ana remove g1 cai
all wait 1s
ana convene g1
all wait 50ms
ana ballot g1
dee ballot g1
ana say g1 m8
dee edit m5
all wait 50ms
dee mailbox own stores
all settle
all wait 3ms
bob start 0s
ana invite g1 bob
ana forward m5 g1 m9
all heal
bob say g1 m10
ana ballot g1
bob/phone ballot g1
dee ballot g1
all wait 3ms
ana adjourn g1
all sleep 20m
ana start 0s
bob start 0s
box start +3h
cai start 0s
ana crash
bob say g1 m11
all wait 4s
all settle
all wait 4s
bob say g1 m12
all wait 1s
bob reply m12 m13
all heal
all wait 3ms
cai mailbox own settles
all wait 50ms
bob mailbox own stores
all wait 4s
all sleep 3h
ana start 0s
box start 0s
all settle
all heal
ana read g1
all wait 50ms
ana change-roll g1
ana delete m12
ana delete m12
all settle
all wait 1s
ana say g1 m14
all wait 3ms
ana/phone edit m4
cai start 0s
ana invite g1 cai
all wait 1s
cai forward m14 g1 m15
all wait 3ms
cai mailbox own stores
ana edit m8
cai read g1
ana/phone edit m4
cai/phone say g1 m16
all wait 50ms
all settle
