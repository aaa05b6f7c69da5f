# False suspicions on a link that loses packets do not keep each other going.
all network 30ms 0.02
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
dee accept
all settle
ana direct dee
ana say ana+dee m1
ana file ana+dee m2
dee reply m2 m3
dee file ana+dee m4
ana reply m1 m5
ana read g1
all wait 3ms
dee reply m2 m6
all wait 3ms
dee say ana+dee m7
all wait 3ms
dee say ana+dee m8
all sleep 200h
ana start 0s
dee start 0s
all settle
dee link
ana say ana+dee m9
dee say g1 m10
all wait 50ms
ana file g1 m11
all wait 1s
ana unblock
all wait 4s
ana timer g1 0s
dee delete m6
all wait 4s
all wait 3ms
all rest 1m0s
ana say g1 m12
dee2 reply m12 m13
all wait 4s
dee2 timer ana+dee 0s
all wait 50ms
dee say ana+dee m14
ana/phone say g1 m15
all wait 3ms
dee say ana+dee m16
ana timer ana+dee 24h
all settle
all sleep 3h
ana start 0s
dee start 0s
all settle
dee poll g1 m17
dee2 start 0s
dee2 poll g1 m18
bob start 0s
dee2 invite g1 bob
dee2 direct bob
dee2 say bob+dee m19
dee2 read bob+dee
all wait 4s
bob backup
all wait 4s
cai start 0s
dee2 invite g1 cai
all wait 3ms
all rest 1m0s
bob file g1 m20
all wait 50ms
dee2 say g1 m21
dee say ana+dee m22
dee say ana+dee m23
all settle
all wait 3ms
dee accept
all wait 50ms
all rest 1m0s
all wait 50ms
all wait 4s
all settle
all sleep 120h
ana start 0s
cai start 0s
dee start 0s
dee2 start 0s
all settle
dee delete m23
cai read g1
all wait 50ms
cai crash
all wait 50ms
all wait 3ms
dee2 reply m22 m24
box start 0s
dee mailbox own stores
all wait 1s
all rest 1m0s
