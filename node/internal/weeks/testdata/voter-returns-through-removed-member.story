# A device with a seat leaves, and returns through a member who is removed meanwhile. The members share the room with it
# only for that seat, and it learns all the same that they do not accept it.
all network 30ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
box start 0s
ana mailbox g1 stores
ana read g1
ana/phone say g1 m1
cai start 0s
dee invite g1 cai
all wait 1s
cai link
all wait 50ms
bob start 0s
cai invite g1 bob
all rest 1m0s
bob accept
cai2 say g1 m2
all wait 4s
dee cut
dee say g1 m3
all wait 3ms
dee say g1 m4
bob say g1 m5
dee crash
all wait 4s
cai2 accept
all wait 50ms
all sleep 72h
cai start 0s
cai2 start 0s
all settle
cai2 leave g1
all wait 1s
all rest 1m0s
all wait 4s
bob start 0s
all wait 1s
cai2 backup
all wait 4s
bob say g1 m6
bob say g1 m7
bob/phone say g1 m8
bob read g1
all wait 3ms
cai2 restore
cai2 start 0s
all wait 3ms
bob read g1
bob invite g1 cai
bob say g1 m9
all settle
all sleep 20m
ana start 0s
box start 0s
all settle
ana say g1 m10
ana delete m10
all wait 1s
ana say g1 m11
all wait 3ms
all wait 4s
all wait 3ms
ana file g1 m12
box crash
all wait 3ms
ana delete m9
all wait 50ms
box start 0s
ana mailbox g1 settles
all wait 1s
ana delete m9
all wait 4s
ana edit m11
ana remove g1 bob
ana link
dee start 0s
all wait 4s
cai2 start -240h
ana timer g1 24h
all settle
