# A guest of a removed member links a second computer before any other member has confirmed the guest.
all network 2ms 0
ana start 0s
ana create g1 lamport
ana read g1
ana say g1 m1
ana/phone poll g1 m2
bob start 0s
ana invite g1 bob
all compare
ana describe g1
ana say g1 m3
all compare
all rest 10m
bob quit
all wait 3s
all sleep 30h
ana start 0s
ana edit m3
ana vote m2
ana edit m1
bob start 0s
all wait 3s
ana say g1 m4
bob say g1 m5
all compare
bob quit
all wait 3s
all sleep 72h
bob start 0s
bob say g1 m6
bob vote m2
dee start 0s
bob invite g1 dee
all compare
bob read g1
dee poll g1 m7
all compare
dee quit
all wait 3s
all sleep 3h
bob start 0s
bob/phone reply m5 m8
bob edit m6
dee start 0s
all compare
bob/phone say g1 m9
dee accept
all compare
dee crash
dee quit
all wait 3s
all sleep 3h
bob start 0s
bob reply m5 m10
bob accept
bob/phone edit m8
cai start 0s
bob invite g1 cai
all compare
bob/phone edit m9
all compare
bob quit
all wait 3s
all sleep 20m
ana start 0s
ana read g1
ana remove g1 bob
ana convene g1
all wait 4s
ana/phone ballot g1
all wait 4s
ana adjourn g1
bob start 0s
all wait 3s
ana edit m1
ana vote m7
all compare
bob quit
all wait 3s
all sleep 3h
dee start 0s
dee/phone say g1 m11
dee vote m2
dee read g1
bob start 0s
dee invite g1 bob
all wait 3s
bob say g1 m12
dee poll g1 m13
all compare
all rest 10m
dee quit
all wait 3s
all sleep 72h
cai start 0s
cai say g1 m14
ana start 0s
all compare
cai read g1
cai vote m13
cai accept
all compare
cai quit
all wait 3s
all sleep 20m
bob start 0s
bob read g1
bob file g1 m15
bob edit m12
dee start 0s
all wait 3s
bob read g1
all compare
all rest 10m
dee quit
all wait 3s
all sleep 3h
dee start 0s
dee accept
dee link
all compare
