# A device that is linked before its owner has fetched a disappearing message does not show that message after it has expired.
all network 2ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
bob mailbox own settles
all wait 3ms
ana read g1
ana timer g1 0s
all wait 50ms
ana file g1 m1
all settle
ana timer g1 24h
all wait 50ms
bob direct ana
bob say ana+bob m2
ana crash
bob delete m2
bob file ana+bob m3
bob say ana+bob m4
bob timer ana+bob 24h
all wait 4s
dee start 0s
bob invite g1 dee
dee link
all wait 1s
all heal
all wait 3ms
all sleep 3h
bob start 0s
box start 0s
dee2 start 0s
all settle
dee2 say g1 m5
dee2 backup
dee2 restore
dee2 start 0s
all wait 50ms
dee2 read g1
all wait 1s
cai start 0s
bob invite g1 cai
all wait 3ms
cai say g1 m6
bob timer ana+bob 20s
all wait 3ms
dee2 file g1 m7
all wait 4s
all settle
all wait 3ms
cai create g3 leader
all wait 4s
bob cut
all wait 1s
bob backup
all wait 1s
cai timer g3 0s
dee2 create g4 leader
all wait 4s
all sleep 20m
bob start 0s
box start 0s
dee start 0s
dee timer g4 0s
all wait 50ms
bob say ana+bob m8
all wait 1s
dee crash
all wait 3ms
bob say g1 m9
bob forward m9 g1 m10
all wait 1s
bob read ana+bob
bob file g1 m11
all wait 1s
bob unblock
bob edit m8
all wait 4s
bob read ana+bob
all wait 50ms
all wait 4s
bob edit m9
bob restore
bob start 0s
bob delete m9
bob quit
all sleep 120h
box start 0s
ana start 0s
all wait 50ms
ana edit m1
all settle
ana timer g1 168h
all wait 4s
ana file ana+bob m12
ana timer g1 24h
ana mailbox g1 stores
ana link
all wait 50ms
ana2 crash
all heal
all wait 1s
ana timer ana+bob 20s
all wait 1s
ana file ana+bob m13
all wait 3ms
ana read g1
all wait 50ms
all wait 3ms
all settle
