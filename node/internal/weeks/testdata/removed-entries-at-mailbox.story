# A mailbox has entries of a removed member that no member accepts, so the digests differ for good.
all network 200ms 0.02
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
box start 0s
ana mailbox g1 stores
box crash
all wait 3ms
all wait 1s
ana cut
all wait 1s
cai direct ana
cai say ana+cai m1
all wait 4s
cai edit m1
cai accept
all wait 50ms
ana timer g1 20s
ana read g1
cai say ana+cai m2
all rest 1m0s
all wait 50ms
ana reply m2 m3
cai read g1
ana quit
all wait 1s
cai crash
box start 0s
ana start 0s
all settle
all sleep 3h
box start 0s
cai start 0s
cai read ana+cai
all wait 4s
cai say ana+cai m4
cai quit
cai start 0s
all wait 1s
ana start 0s
cai mailbox own stores
all wait 50ms
box crash
cai say g1 m5
box start 0s
all wait 1s
ana say ana+cai m6
cai poll ana+cai m7
all wait 50ms
ana reply m5 m8
ana accept
cai link
all settle
all sleep 72h
box start 0s
cai start 0s
cai2 start -240h
cai say ana+cai m9
cai2 accept
cai2 say ana+cai m10
cai2 block ana
all wait 1s
cai crash
cai2 unblock
cai2 timer ana+cai 168h
all wait 4s
cai2 vote m7
ana start 0s
cai start 0s
ana edit m8
all wait 50ms
all rest 1m0s
all wait 3ms
cai2 accept
all wait 3ms
ana vote m7
all wait 1s
ana vote m7
cai2 timer ana+cai 20s
cai2 timer ana+cai 24h
all wait 50ms
cai2 vote m7
all wait 1s
all sleep 200h
ana start 0s
box start 0s
cai start 0s
cai poll g1 m11
ana vote m7
cai mailbox own settles
all wait 50ms
ana accept
all wait 50ms
cai delete m11
all wait 4s
ana remove g1 cai
all wait 50ms
ana change-roll g1
ana delete m6
all wait 4s
cai delete m10
cai say ana+cai m12
cai timer ana+cai 24h
cai crash
all wait 4s
ana timer ana+cai 1h
all rest 1m0s
