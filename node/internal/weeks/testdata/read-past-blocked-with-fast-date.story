# A reader with a fast date reads her own later line, past a blocked person's message.
all network 200ms 0.02
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
cai say g1 m1
ana read g1
ana block cai
cai block ana
ana cut
all wait 50ms
cai say g1 m2
all wait 4s
cai accept
all wait 50ms
ana convene g1
all wait 50ms
ana ballot g1
cai/phone ballot g1
all wait 4s
ana adjourn g1
all wait 1s
box start 0s
cai mailbox own settles
all wait 1s
ana reply m2 m3
all settle
all wait 50ms
ana read g1
all settle
all sleep 72h
ana start 0s
all settle
ana change-roll g1
ana crash
cai start 0s
cai/phone reply m3 m4
bob start 0s
cai invite g1 bob
ana start 0s
all settle
bob say g1 m5
all settle
dee start 0s
cai invite g1 dee
all wait 4s
bob say g1 m6
dee cut
bob/phone say g1 m7
ana/phone say g1 m8
dee crash
all settle
all sleep 20m
box start 0s
dee start 0s
dee cut
all wait 1s
dee unblock
dee accept
dee say g1 m9
dee say g1 m10
all wait 50ms
dee say g1 m11
dee edit m11
dee read g1
dee say g1 m12
all wait 3ms
dee backup
all rest 1m0s
all wait 50ms
all settle
dee accept
all sleep 200h
ana start +240h
bob start 0s
box start 0s
cai start 0s
dee start 0s
all rest 1m0s
bob accept
ana mailbox g1 stores
ana read g1
ana edit m3
cai forward m11 g1 m13
ana block dee
all wait 4s
