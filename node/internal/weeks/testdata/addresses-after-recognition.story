# Bob sends Ana the address of Cai before she knows him as a member, and their meeting is short.
all network 200ms 0
ana start 0s
ana create g1 leader
ana say g1 m1
ana title g1
ana pin m1
dee start 0s
ana invite g1 dee
all wait 3s
dee video g1 m2
ana title g1
all compare
dee quit
all wait 3s
all sleep 3h
ana start 0s
ana edit m1
ana edit m1
ana say g1 m3
dee start 0s
all compare
ana edit m3
dee say g1 m4
dee say g1 m5
all compare
dee crash
ana quit
all wait 3s
all sleep 3h
dee start 0s
dee edit m4
dee say g1 m6
cai start 0s
dee invite g1 cai
all wait 3s
all compare
dee quit
all wait 3s
all sleep 3h
dee start 0s
dee say g1 m7
dee edit m7
dee edit m5
dee link
all compare
dee poll g1 m8
dee edit m5
all compare
dee2 quit
all wait 3s
all sleep 30h
cai start 0s
cai/phone say g1 m9
cai poll g1 m10
bob start 0s
cai invite g1 bob
all compare
cai say g1 m11
cai quit
all wait 3s
all sleep 20m
ana start 0s
ana edit m1
ana title g1
ana direct dee
ana say ana+dee m12
bob start 0s
all compare
ana accept
ana accept
ana say ana+dee m13
bob quit
all wait 3s
all sleep 72h
ana start 0s
ana approve g1
ana say g1 m14
ana poll ana+dee m15
ana link
all wait 3s
ana2 edit m13
ana say g1 m16
ana2 edit m12
all compare
ana2 quit
all wait 3s
all sleep 30h
cai start 0s
cai direct ana
cai say ana+cai m17
dee start 0s
all compare
dee reply m12 m18
all compare
cai crash
dee quit
all wait 3s
all sleep 30h
bob start 0s
bob/phone say g1 m19
bob poll g1 m20
bob say g1 m21
dee start 0s
all wait 3s
dee edit m6
bob/phone edit m19
dee edit m5
all compare
all rest 1m
dee quit
all wait 3s
all sleep 20m
dee2 start 0s
dee2 poll g1 m22
bob start 0s
all compare
bob say g1 m23
bob edit m21
all compare
all rest 10m
dee2 crash
bob quit
all wait 3s
all sleep 3h
bob start 0s
bob say g1 m24
bob edit m24
dee2 start 0s
all compare
bob edit m21
dee2 say g1 m25
bob quit
all wait 3s
all sleep 72h
cai start 0s
cai edit m11
cai edit m17
ana2 start 0s
all wait 3s
ana2 accept
ana2 say ana+dee m26
ana2 pin m23
all compare
