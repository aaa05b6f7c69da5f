# A member who had left holds a message only in its control log, and returns after the message's edit was erased.
all network 30ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox own stores
ana timer g1 24h
all wait 4s
ana quit
bob block ana
all wait 3ms
all wait 1s
all wait 50ms
bob say g1 m1
bob leave g1
all wait 3ms
bob link
all wait 1s
all wait 50ms
all wait 1s
all wait 3ms
bob accept
all wait 50ms
all settle
all sleep 30h
ana start 0s
bob start 0s
box start 0s
ana say g1 m2
all wait 50ms
all wait 50ms
ana say g1 m3
bob mailbox own stores
bob quit
ana edit m3
all wait 3ms
ana link
ana2 edit m3
ana2/phone say g1 m4
all wait 1s
ana2 say g1 m5
all wait 3ms
ana2 timer g1 1h
all wait 1s
ana say g1 m6
ana say g1 m7
ana delete m6
ana2 say g1 m8
all wait 50ms
ana timer g1 1h
bob start 0s
all settle
all sleep 72h
box start 0s
ana start 0s
ana file g1 m9
cai start 0s
ana invite g1 cai
ana read g1
ana accept
cai link
cai2 accept
all wait 3ms
ana timer g1 1h
ana direct cai
ana say ana+cai m10
all wait 3ms
ana timer ana+cai 1h
ana read g1
all wait 50ms
cai accept
dee start 0s
cai invite g1 dee
ana say g1 m11
bob start 0s
ana invite g1 bob
all wait 1s
all settle
