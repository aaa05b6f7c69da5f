# A mailbox that has got a vote before the decision about it keeps the room.
all network 30ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
bob say g1 m1
bob say g1 m2
bob create g2 lamport
ana/phone say g1 m3
ana reply m2 m4
bob poll g1 m5
bob crash
ana say g1 m6
all wait 3ms
bob start 0s
all wait 4s
all heal
bob say g1 m7
ana crash
all wait 1s
bob say g1 m8
bob timer g2 168h
bob vote m5
bob file g2 m9
bob reply m6 m10
all settle
all sleep 3h
bob start -3h
bob poll g2 m11
bob/phone vote m5
all wait 50ms
bob forward m9 g1 m12
bob say g1 m13
bob accept
bob file g1 m14
all wait 4s
bob vote m5
all wait 1s
all wait 4s
bob reply m10 m15
bob direct ana
bob say ana+bob m16
all wait 50ms
box start 0s
bob mailbox g2 settles
bob link
bob2 delete m16
all wait 50ms
bob delete m15
bob cut
all wait 50ms
bob vote m11
bob crash
all settle
all sleep 30h
bob2 start 0s
box start 0s
bob2 vote m11
bob2 quit
bob2 start 0s
bob start -240h
bob vote m11
all wait 50ms
box quit
all wait 50ms
bob vote m5
bob2 file ana+bob m17
all wait 3ms
bob2 poll g1 m18
bob2 delete m15
bob delete m15
all wait 50ms
bob2 cut
bob quit
bob2 say ana+bob m19
bob2 delete m19
bob2 create g4 leader
bob2 crash
all wait 1s
all settle
all sleep 30h
bob start 0s
bob say g1 m20
all wait 3ms
bob timer g2 20s
bob/phone vote m5
bob crash
ana start 0s
ana accept
box start 0s
all wait 4s
ana say ana+bob m21
all wait 4s
ana reply m19 m22
all wait 50ms
all heal
ana vote m5
ana forward m20 g1 m23
all wait 3ms
all heal
ana say ana+bob m24
ana create g5 leader
ana mailbox g1 stores
ana file g5 m25
all wait 1s
ana timer ana+bob 24h
all wait 50ms
all settle
