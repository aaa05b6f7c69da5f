# Two of the three voters of an unanswered direct conversation are restored. That is no stall.
all network 2ms 0
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
cai say g1 m1
all wait 3ms
cai say g1 m2
ana direct cai
ana say ana+cai m3
cai accept
bob start 0s
cai invite g1 bob
all wait 1s
bob cut
dee start 0s
bob invite g1 dee
cai timer ana+cai 1h
all wait 3ms
ana timer ana+cai 20s
all wait 4s
dee say g1 m4
all wait 1s
cai say g1 m5
ana direct dee
ana say ana+dee m6
bob create g4 lamport
ana link
all wait 3ms
cai backup
all settle
all sleep 120h
ana start 0s
ana2 start +8760h
cai start 0s
all settle
cai say g1 m7
ana2 crash
all rest 1m0s
all wait 1s
ana cut
all wait 50ms
cai restore
cai start 0s
all wait 50ms
cai say g1 m8
ana remove g1 cai
all wait 4s
all rest 1m0s
all rest 1m0s
ana reply m5 m9
all wait 1s
ana change-roll g1
all wait 3ms
cai file ana+cai m10
cai unblock
all heal
ana accept
box start 0s
ana mailbox g1 stores
ana crash
box crash
all wait 1s
all settle
all sleep 120h
ana start 0s
box start 0s
cai start +240h
dee start 0s
all settle
ana remove g1 dee
ana say g1 m11
ana file g1 m12
ana timer ana+dee 24h
dee crash
cai say ana+cai m13
cai read ana+cai
ana delete m11
all wait 1s
all wait 3ms
cai backup
cai timer ana+cai 1h
cai mailbox own stores
all wait 3ms
cai crash
ana backup
ana direct bob
ana say ana+bob m14
ana accept
all wait 1s
all sleep 120h
ana start -3h
ana2 start 0s
bob start 0s
box start 0s
cai start 0s
ana2 reply m14 m15
all wait 1s
all rest 1m0s
ana2 invite g1 cai
all wait 4s
bob timer ana+bob 1h
all wait 50ms
cai timer ana+cai 24h
all rest 1m0s
ana restore
ana start 0s
cai restore
cai start 0s
all wait 4s
all heal
cai read g1
cai timer ana+cai 24h
all wait 50ms
bob change-roll g4
ana say ana+bob m16
all wait 1s
bob file g4 m17
all wait 4s
all rest 1m0s
