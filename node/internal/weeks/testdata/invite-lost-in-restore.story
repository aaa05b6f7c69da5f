# A linked device asks again if its invite was lost with a restored disk.
all network 2ms 0
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 settles
ana backup
all wait 3ms
dee/phone poll g1 m1
ana say g1 m2
dee quit
ana remove g1 dee
all wait 1s
ana vote m1
ana read g1
all wait 3ms
ana edit m2
ana timer g1 24h
bob start 0s
ana invite g1 bob
all wait 1s
all wait 3ms
ana vote m1
ana say g1 m3
bob cut
all wait 3ms
ana timer g1 1h
all wait 3ms
ana timer g1 0s
cai start 0s
bob invite g1 cai
all settle
all sleep 120h
ana start 0s
bob start +240h
box start 0s
cai start 0s
dee start 0s
all settle
ana say g1 m4
all wait 1s
all wait 3ms
ana block cai
ana cut
all wait 50ms
cai poll g1 m5
all settle
all wait 3ms
cai vote m5
all heal
cai poll g1 m6
ana delete m3
all wait 3ms
dee unblock
cai direct ana
cai say ana+cai m7
cai edit m7
bob read g1
ana restore
ana start 0s
all wait 3ms
all sleep 120h
ana start 0s
bob start 0s
box start 0s
ana say ana+cai m8
all wait 4s
ana poll ana+cai m9
ana say g1 m10
ana quit
all wait 4s
bob crash
all wait 50ms
bob start +3h
box quit
all wait 4s
bob say g1 m11
bob say g1 m12
bob direct ana
bob say ana+bob m13
bob direct cai
bob say bob+cai m14
all wait 3ms
dee start 0s
bob invite g1 dee
all settle
bob backup
dee crash
all wait 4s
bob read ana+bob
bob link
bob read ana+bob
all sleep 3h
ana start 0s
bob2 start 0s
box start 0s
cai start 0s
all settle
ana block bob
bob2 timer bob+cai 0s
bob2 crash
ana read ana+bob
all wait 1s
cai read ana+cai
cai edit m7
ana say ana+cai m15
cai vote m9
box quit
all wait 1s
ana vote m6
all wait 50ms
bob restore
bob start 0s
cai edit m7
cai block dee
all wait 4s
ana say g1 m16
bob/phone vote m1
ana reply m12 m17
bob backup
all settle
