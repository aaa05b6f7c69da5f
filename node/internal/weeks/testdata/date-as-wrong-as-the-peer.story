# A computer starts with the wrong date that its only peer had a week earlier, and then with the right one.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
box start 0s
ana mailbox g1 stores
bob leave g1
all wait 4s
ana say g1 m1
all wait 1s
ana timer g1 168h
ana forward m1 g1 m2
ana say g1 m3
ana edit m3
all wait 50ms
all wait 3ms
ana file g1 m4
all wait 3ms
all wait 1s
all settle
all sleep 200h
ana start 0s
box start -240h
ana accept
all wait 3ms
ana timer g1 168h
ana say g1 m5
ana delete m2
bob start 0s
all wait 3ms
all settle
all settle
all wait 1s
all heal
all wait 3ms
ana reply m2 m6
all wait 1s
ana/phone say g1 m7
all wait 4s
all sleep 200h
ana start 0s
box start 0s
ana/phone say g1 m8
all wait 4s
ana poll g1 m9
all wait 3ms
ana reply m7 m10
all wait 50ms
ana/phone edit m8
ana quit
bob start 0s
bob accept
all wait 3ms
bob link
all wait 1s
ana start 0s
ana/phone vote m9
all wait 50ms
box crash
all wait 50ms
all heal
all wait 1s
bob2 cut
all wait 4s
ana say g1 m11
all sleep 20m
bob start 0s
all settle
all wait 3ms
all wait 3ms
bob quit
box start 0s
ana start -240h
ana forward m10 g1 m12
all wait 1s
ana/phone say g1 m13
all heal
ana file g1 m14
all wait 1s
ana timer g1 24h
all wait 50ms
ana delete m11
ana timer g1 20s
ana quit
all wait 50ms
ana start 0s
