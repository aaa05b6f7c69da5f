# A restored device has yet to leave when its owner returns on the other device.
all network 200ms 0.02
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
all wait 4s
all heal
ana say g1 m1
all wait 1s
ana timer g1 1h
ana say g1 m2
all wait 4s
dee/phone say g1 m3
dee link
all wait 1s
dee/phone delete m3
all wait 3ms
all wait 50ms
ana timer g1 24h
all wait 4s
dee reply m3 m4
dee cut
dee2 block ana
dee leave g1
all settle
all sleep 120h
ana start 0s
dee2 start 0s
dee2 backup
all wait 3ms
dee start 0s
all wait 50ms
all rest 1m0s
cai start 0s
ana invite g1 cai
all wait 1s
cai read g1
dee2 restore
dee2 start 0s
ana say g1 m5
ana crash
all wait 4s
bob start 0s
cai invite g1 bob
all wait 1s
all heal
ana start 0s
ana file g1 m6
all settle
all sleep 20m
bob start -3h
cai start 0s
dee start 0s
all wait 3ms
cai reply m6 m7
all wait 50ms
cai say g1 m8
all wait 50ms
cai read g1
bob read g1
dee2 start 0s
all heal
all rest 1m0s
all heal
all wait 50ms
bob file g1 m9
all wait 1s
bob/phone say g1 m10
all wait 50ms
all wait 1s
all settle
all sleep 20m
ana start 0s
bob start +8760h
cai start 0s
dee start 0s
dee quit
all wait 4s
ana read g1
dee start 0s
dee2 start 0s
all wait 1s
bob invite g1 dee
all wait 1s
all rest 1m0s
cai crash
bob direct ana
bob say ana+bob m11
all wait 50ms
bob say g1 m12
dee2 cut
all wait 3ms
ana crash
all wait 50ms
bob leave g1
all wait 4s
dee crash
all wait 4s
dee2 say g1 m13
bob say ana+bob m14
bob timer ana+bob 168h
