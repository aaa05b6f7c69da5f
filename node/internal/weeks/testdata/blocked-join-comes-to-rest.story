# A join that cannot finish, because its admitter is blocked, must back off.
all network 2ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox own settles
all rest 1m0s
ana direct cai
ana say ana+cai m1
cai block ana
cai say g1 m2
all wait 4s
ana timer g1 20s
bob start 0s
cai invite g1 bob
all wait 1s
cai say g1 m3
all wait 3ms
cai say ana+cai m4
bob/phone file g1 m5
all wait 1s
bob file g1 m6
all wait 3ms
cai say ana+cai m7
bob/phone poll g1 m8
all wait 4s
all wait 4s
ana file ana+cai m9
all sleep 3h
ana start 0s
bob start 0s
box start 0s
all settle
bob file g1 m10
all wait 1s
bob file g1 m11
all wait 50ms
bob direct cai
bob say bob+cai m12
all wait 50ms
cai start 0s
all wait 1s
ana edit m1
all wait 3ms
dee start 0s
ana invite g1 dee
all wait 50ms
bob accept
all wait 1s
cai backup
all wait 50ms
cai file g1 m13
ana cut
all wait 50ms
bob reply m11 m14
dee accept
ana say g1 m15
all sleep 120h
box start 0s
cai start 0s
cai delete m7
all wait 50ms
cai delete m3
all wait 3ms
cai direct dee
cai say cai+dee m16
cai say bob+cai m17
cai timer ana+cai 24h
cai cut
cai cut
cai say bob+cai m18
dee start 0s
all wait 4s
dee/phone say g1 m19
dee/phone delete m19
all wait 1s
ana start 0s
all rest 1m0s
all wait 50ms
cai delete m16
ana say g1 m20
all wait 3ms
bob start 0s
all settle
all sleep 200h
ana start 0s
bob start 0s
box start 0s
cai start 0s
all settle
dee start 0s
all wait 1s
cai timer bob+cai 0s
all wait 4s
bob file g1 m21
cai edit m17
ana say ana+cai m22
all wait 4s
cai mailbox own settles
all wait 4s
bob timer bob+cai 24h
ana reply m20 m23
all wait 3ms
dee timer cai+dee 168h
all wait 3ms
box quit
dee backup
cai reply m23 m24
dee block ana
all wait 4s
all rest 1m0s
